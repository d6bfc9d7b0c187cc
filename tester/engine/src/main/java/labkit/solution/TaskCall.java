package labkit.solution;

import java.lang.Thread.UncaughtExceptionHandler;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A call that hands over a task or an exception handler, and could hide exceptions from the test.
 *
 * @param wrapperMethod the method of {@code labkit.cluster.WatchedTasks} that wraps the task
 * @param laterArguments the types of the call's arguments after the task
 */
record TaskCall(String wrapperMethod, ClassDesc taskType, List<ClassDesc> laterArguments) {

  /** Named by a string, because this module does not depend on the test harness. */
  static final ClassDesc WATCHED_TASKS = ClassDesc.of("labkit.cluster.WatchedTasks");

  private static final ClassDesc COLLECTION = describe(Collection.class);
  private static final ClassDesc EXCEPTION_HANDLER = describe(UncaughtExceptionHandler.class);
  private static final ClassDesc FUTURE_TASK = describe(FutureTask.class);
  private static final ClassDesc FORK_JOIN_TASK = describe(ForkJoinTask.class);
  static final Set<ClassDesc> COMPLETION_STAGES =
      describeAll(CompletableFuture.class, CompletionStage.class);
  private static final Set<ClassDesc> SCHEDULERS =
      describeAll(ScheduledExecutorService.class, ScheduledThreadPoolExecutor.class);

  // execute() is not listed, because a task that throws there kills its thread, which already fails
  // the test. A scheduler's execute() wraps the task in a future, and is handled separately.
  private static final Set<String> SWALLOWING_METHODS = Set.of("submit", "schedule");

  private static final Set<String> PERIODIC_METHODS =
      Set.of("scheduleAtFixedRate", "scheduleWithFixedDelay");
  private static final Set<String> HANDLER_SETTERS =
      Set.of("setUncaughtExceptionHandler", "uncaughtExceptionHandler");

  private static final Set<ClassDesc> TASK_TYPES =
      describeAll(
          UncaughtExceptionHandler.class,
          Collection.class,
          Runnable.class,
          Callable.class,
          BiConsumer.class,
          BiFunction.class,
          Consumer.class,
          Function.class,
          Supplier.class);

  static ClassDesc describe(Class<?> type) {
    return type.describeConstable().orElseThrow();
  }

  static Set<ClassDesc> describeAll(Class<?>... types) {
    return Stream.of(types).map(TaskCall::describe).collect(Collectors.toUnmodifiableSet());
  }

  static Optional<TaskCall> of(CodeElement element) {
    return element instanceof InvokeInstruction call
        ? of(call.owner().asSymbol(), call.name().stringValue(), call.typeSymbol())
        : Optional.empty();
  }

  /** Recognizes a task call in a method reference. */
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
    boolean returnsFuture = type.returnType().packageName().equals(Future.class.getPackageName());
    if (returnsFuture && PERIODIC_METHODS.contains(method)) {
      return Optional.of("repeated"); // the wrapper for periodic tasks
    }
    if (method.equals("setDefaultUncaughtExceptionHandler")) {
      return Optional.of("second"); // the wrapper that runs the kit's handler first
    }
    boolean swallowsExceptions =
        (returnsFuture && SWALLOWING_METHODS.contains(method))
            || (method.equals("invokeAll") && type.parameterList().contains(COLLECTION))
            || (HANDLER_SETTERS.contains(method)
                && type.parameterList().equals(List.of(EXCEPTION_HANDLER)))
            || COMPLETION_STAGES.contains(owner)
            || (owner.equals(FUTURE_TASK) && method.equals("<init>"))
            || (owner.equals(FORK_JOIN_TASK) && method.startsWith("adapt"))
            || (SCHEDULERS.contains(owner) && method.equals("execute"));
    return swallowsExceptions ? Optional.of("watched") : Optional.empty();
  }

  /** Replaces the task on the operand stack with its wrapper. The caller then emits the call. */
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
