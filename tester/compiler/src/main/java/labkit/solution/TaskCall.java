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
 * A call that takes a task.
 *
 * @param watch the method of WatchedTasks through which the task passes
 * @param above the types of the arguments that lie above it on the stack
 */
record TaskCall(String watch, ClassDesc task, List<ClassDesc> above) {

  static final ClassDesc WATCHED = ClassDesc.of("labkit.cluster.WatchedTasks");

  private static final ClassDesc COLLECTION = ClassDesc.of("java.util.Collection");
  private static final ClassDesc HANDLER =
      ClassDesc.of("java.lang.Thread").nested("UncaughtExceptionHandler");

  private static final String CONCURRENT = "java.util.concurrent";

  // Not execute(): a task that throws there ends its thread, which fails the test anyway. Only
  // schedulers make a future of it there, too.
  private static final Set<String> KEEPS_WHAT_IS_THROWN = Set.of("submit", "schedule");
  private static final Set<String> SCHEDULERS =
      Set.of("ScheduledExecutorService", "ScheduledThreadPoolExecutor");
  private static final Set<String> REPEATS =
      Set.of("scheduleAtFixedRate", "scheduleWithFixedDelay");
  private static final Set<String> HANDLER_SETTERS =
      Set.of("setUncaughtExceptionHandler", "uncaughtExceptionHandler");

  private static final Set<ClassDesc> TASKS =
      Set.of(
          HANDLER,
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

  /** The call that a method reference makes. */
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
    return watch(owner, method, type)
        .flatMap(watch ->
            IntStream.range(0, parameters.size())
                .filter(i -> TASKS.contains(parameters.get(i)))
                .mapToObj(i ->
                    new TaskCall(
                        watch, parameters.get(i), parameters.subList(i + 1, parameters.size())))
                .findFirst());
  }

  // An executor is recognized by the return types of its methods: its class may be the solution's
  // own.
  private static Optional<String> watch(ClassDesc owner, String method, MethodTypeDesc type) {
    boolean returnsFuture = type.returnType().packageName().equals(CONCURRENT);
    if (returnsFuture && REPEATS.contains(method)) {
      return Optional.of("repeated");
    }
    if (method.equals("setDefaultUncaughtExceptionHandler")) {
      return Optional.of("second");
    }
    String ownerOfJdk = owner.packageName().equals(CONCURRENT) ? owner.displayName() : "";
    boolean keeps =
        (returnsFuture && KEEPS_WHAT_IS_THROWN.contains(method))
            || (method.equals("invokeAll") && type.parameterList().contains(COLLECTION))
            || (HANDLER_SETTERS.contains(method) && type.parameterList().equals(List.of(HANDLER)))
            || switch (ownerOfJdk) {
              case "CompletableFuture", "CompletionStage" -> true;
              case "FutureTask" -> method.equals("<init>");
              case "ForkJoinTask" -> method.startsWith("adapt");
              default -> SCHEDULERS.contains(ownerOfJdk) && method.equals("execute");
            };
    return keeps ? Optional.of("watched") : Optional.empty();
  }

  /** Writes code that passes the task through WatchedTasks while the call's arguments lie ready. */
  void emit(CodeBuilder code) {
    Deque<Integer> slots = new ArrayDeque<>();
    for (ClassDesc type : above.reversed()) {
      int slot = code.allocateLocal(TypeKind.from(type));
      code.storeLocal(TypeKind.from(type), slot);
      slots.push(slot);
    }
    code.invokestatic(WATCHED, watch, MethodTypeDesc.of(task, task));
    for (ClassDesc type : above) {
      code.loadLocal(TypeKind.from(type), slots.pop());
    }
  }
}
