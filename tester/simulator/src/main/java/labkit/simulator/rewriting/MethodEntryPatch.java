package labkit.simulator.rewriting;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Set;
import labkit.Standalone;
import labkit.simulator.rewriting.HookEmitter.Hook;

/** Adds the code that some methods of the JDK get at their beginning. */
final class MethodEntryPatch {

  private static final ClassDesc THREAD = ClassDesc.of("java.lang.Thread");
  private static final String JUC = "java/util/concurrent/";

  /** Methods of which only one overload is patched: a case below names its descriptor. */
  private static final Set<String> OVERLOADED =
      Set.of(
          "java/lang/Thread.join", "java/lang/VirtualThread.start", JUC + "ForkJoinPool.execute");

  private final CodeBuilder code;
  private final String name;
  private final MethodTypeDesc type;

  MethodEntryPatch(CodeBuilder code, MethodModel method) {
    this.code = code;
    name = method.methodName().stringValue();
    type = method.methodTypeSymbol();
  }

  /** Adds the patch, if the method of this class has one. */
  void emit(String owner) {
    String method = owner + "." + name;
    switch (OVERLOADED.contains(method) ? method + type.descriptorString() : method) {
      // A platform thread does not run: its methods delegate to a virtual thread, its twin.
      case "java/lang/Thread.start" -> hook("startsTwin", 0);
      case "java/lang/Thread.interrupt",
          "java/lang/Thread.isInterrupted",
          "java/lang/Thread.alive",
          "java/lang/Thread.threadState",
          "java/lang/Thread.getStackTrace" ->
          askTwin();
      case "java/lang/Thread.join(J)V" -> {
        askTwin();
        hook("joins", 0);
      }
      case JUC + "locks/LockSupport.unpark" -> { // thread = wakes(thread);
        HookEmitter.call(code.aload(0), "wakes");
        code.astore(0);
      }
      case "java/lang/VirtualThread.start(Ljdk/internal/vm/ThreadContainer;)V" ->
          hook("starting", 0);
      case "java/lang/VirtualThread.parkOnCarrierThread" -> hook("pinned", 0);
      case "java/lang/VirtualThread.toString" -> hook("describe", 0);
      case "java/lang/Thread$ThreadIdentifiers.next" -> hook("nextThreadId", 0);
      case "java/util/Random.seedUniquifier" -> hook("randomLong", 0);
      case "java/security/SecureRandom.nextBytes" -> hook("fills", 1);
      case "java/security/SecureRandom.generateSeed" -> hook("randomBytes", 1);
      case "java/security/SecureRandom.getSeed" -> hook("randomBytes", 0);
      // The garbage collector would run the action at a moment that no seed controls.
      case "java/lang/ref/Cleaner.register" -> hook("cleanable", 2);
      case "java/lang/ref/PhantomReference.<init>",
          "java/lang/ref/SoftReference.<init>",
          "java/lang/ref/WeakReference.<init>" ->
          hook("retainReferent", 1);
      // A run never reaches JVM shutdown, so its shutdown hooks are dropped.
      case "java/lang/ApplicationShutdownHooks.add" -> hook("isActive", 0);
      // The common pool outlives a run.
      case JUC + "ForkJoinPool.poolSubmit" -> forkOrRefuse("ForkJoinPool", 2);
      case JUC + "ForkJoinTask.fork" -> forkOrRefuse("ForkJoinTask.fork", 0);
      case JUC + "ForkJoinPool.execute(Ljava/lang/Runnable;)V" -> hook("runsAsync", 1);
      case JUC + "ForkJoinPool.scheduleDelayedTask" -> hook("runsDelayed", 1);
      case "sun/nio/ch/Net.socket", "sun/nio/ch/Net.serverSocket" ->
          HookEmitter.call(code, "refuse", "a socket");
      case JUC + "locks/AbstractOwnableSynchronizer.setExclusiveOwnerThread" -> hook("owns", 0);
      default -> {}
    }
  }

  private void forkOrRefuse(String what, int taskSlot) {
    if (Standalone.isOn()) {
      hook("fork", taskSlot);
    } else {
      HookEmitter.call(code, "refuse", what);
    }
  }

  /**
   * Calls a hook, which replaces the method if its result is true, not null or not zero: then the
   * method returns this result, if it returns any.
   *
   * @param first the local variable with the first argument of the hook; the others follow it
   */
  private void hook(String hookName, int first) {
    Hook hook = HookEmitter.hook(hookName);
    int slot = first;
    for (ClassDesc parameter : hook.type().parameterList()) {
      TypeKind kind = TypeKind.from(parameter);
      code.loadLocal(kind.asLoadable(), slot);
      slot += kind.slotSize();
    }
    hook.call(code);
    Label goOn = code.newLabel();
    switch (TypeKind.from(hook.type().returnType())) {
      case VOID -> {}
      case BOOLEAN -> code.ifeq(goOn).return_().labelBinding(goOn);
      case LONG -> code.dup2().lconst_0().lcmp().ifeq(goOn).lreturn().labelBinding(goOn).pop2();
      default ->
          code.dup().ifnull(goOn).checkcast(type.returnType()).areturn().labelBinding(goOn).pop();
    }
  }

  /** {@code Thread twin = twin(this); if (twin != null) return twin.method(arguments);} */
  private void askTwin() {
    Label noTwin = code.newLabel();
    HookEmitter.call(code.aload(0), "twin");
    code.ifnull(noTwin);
    HookEmitter.call(code.aload(0), "twin");
    if (type.parameterCount() == 1) {
      code.lload(1);
    }
    code.invokevirtual(THREAD, name, type).return_(TypeKind.from(type.returnType()));
    code.labelBinding(noTwin);
  }
}
