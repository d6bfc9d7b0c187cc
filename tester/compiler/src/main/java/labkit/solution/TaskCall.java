package labkit.solution;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A call that hands a task to an executor or future, which would swallow the task's exceptions.
 *
 * @param wrapperMethod the method of {@code labkit.cluster.WatchedTasks} that wraps the task
 * @param laterArguments the types of the arguments above the task on the operand stack
 */
record TaskCall(String wrapperMethod, ClassDesc taskType, List<ClassDesc> laterArguments) {

  static final ClassDesc WATCHED_TASKS = ClassDesc.of("labkit.cluster.WatchedTasks");

  private static final ClassDesc COLLECTION = ClassDesc.of("java.util.Collection");
  private static final ClassDesc EXCEPTION_HANDLER =
      ClassDesc.of("java.lang.Thread").nested("UncaughtExceptionHandler");

  private static final String CONCURRENT = "java.util.concurrent";

  // execute() is not listed, because a task that throws there kills its thread, which already fails
  // the test. A scheduler's execute() wraps the task in a future, and is handled separately.
  private static final Set<String> SWALLOWING_METHODS = Set.of("submit", "schedule");
  private static final Set<String> SCHEDULERS =
      Set.of("ScheduledExecutorService", "ScheduledThreadPoolExecutor");
  private static final Set<String> PERIODIC_METHODS =
      Set.of("scheduleAtFixedRate", "scheduleWithFixedDelay");
  private static final Set<String> HANDLER_SETTERS =
      Set.of("setUncaughtExceptionHandler", "uncaughtExceptionHandler");

  private static final Set<ClassDesc> TASK_TYPES =
      Set.of(
          EXCEPTION_HANDLER,
          COLLECTION,
          ClassDesc.of("java.lang.Runnable"),
          ClassDesc.of("java.util.concurrent.Callable"),
          ClassDesc.of("java.util.function.BiConsumer"),
          ClassDesc.of("java.util.function.BiFunction"),
          ClassDesc.of("java.util.function.Consumer"),
          ClassDesc.of("java.util.function.Function"),
          ClassDesc.of("java.util.function.Supplier"));

  static Optional<TaskCall> of(CodeElement element) {
    return element instanceof InvokeInstruction call
        ? of(call.owner().asSymbol(), call.name().stringValue(), call.typeSymbol())
        : Optional.empty();
  }

  /** Recognizes such a call in a method reference. */
  static Optional<TaskCall> of(DirectMethodHandleDesc called) {
    return switch (called.kind()) {
      case STATIC, VIRTUAL, INTERFACE_VIRTUAL ->
          of(
              called.owner(),
              called.methodName(),
              MethodTypeDesc.ofDescriptor(called.lookupDescriptor()));
      default -> Optional.empty();
    };
  }

  private static Optional<TaskCall> of(ClassDesc owner, String method, MethodTypeDesc type) {
    List<ClassDesc> parameters = type.parameterList();
    return findWrapperMethod(owner, method, type)
        .flatMap(wrapper ->
            IntStream.range(0, parameters.size())
                .filter(i -> TASK_TYPES.contains(parameters.get(i)))
                .mapToObj(i ->
                    new TaskCall(
                        wrapper, parameters.get(i), parameters.subList(i + 1, parameters.size())))
                .findFirst());
  }

  // Executors are recognized by return type, because the owner may be a class of the solution.
  private static Optional<String> findWrapperMethod(
      ClassDesc owner, String method, MethodTypeDesc type) {
    boolean returnsFuture = type.returnType().packageName().equals(CONCURRENT);
    if (returnsFuture && PERIODIC_METHODS.contains(method)) {
      return Optional.of("repeated"); // the wrapper for periodic tasks
    }
    if (method.equals("setDefaultUncaughtExceptionHandler")) {
      return Optional.of("second"); // the wrapper that runs the kit's handler first
    }
    String jdkOwner = owner.packageName().equals(CONCURRENT) ? owner.displayName() : "";
    boolean swallowsExceptions =
        (returnsFuture && SWALLOWING_METHODS.contains(method))
            || (method.equals("invokeAll") && type.parameterList().contains(COLLECTION))
            || (HANDLER_SETTERS.contains(method)
                && type.parameterList().equals(List.of(EXCEPTION_HANDLER)))
            || switch (jdkOwner) {
              case "CompletableFuture", "CompletionStage" -> true;
              case "FutureTask" -> method.equals("<init>");
              case "ForkJoinTask" -> method.startsWith("adapt");
              default -> SCHEDULERS.contains(jdkOwner) && method.equals("execute");
            };
    return swallowsExceptions ? Optional.of("watched") : Optional.empty();
  }

  /**
   * Emits code that replaces the task on the operand stack with its wrapper. The caller emits the
   * original call afterward.
   */
  void emitTaskWrapping(CodeBuilder code) {
    Deque<Integer> slots = new ArrayDeque<>();
    for (ClassDesc type : laterArguments.reversed()) {
      int slot = code.allocateLocal(TypeKind.from(type));
      code.storeLocal(TypeKind.from(type), slot);
      slots.push(slot);
    }
    code.invokestatic(WATCHED_TASKS, wrapperMethod, MethodTypeDesc.of(taskType, taskType));
    for (ClassDesc type : laterArguments) {
      code.loadLocal(TypeKind.from(type), slots.pop());
    }
  }
}
