package labkit.simulator.rewriting;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Set;
import labkit.simulator.rewriting.HookEmitter.Hook;
import labkit.usercode.Standalone;

/**
 * Inserts hooks at the start of selected JDK methods. The number after a hook's name is the local
 * variable that holds its first argument; see {@link #emitHook}.
 */
record MethodEntryPatch(CodeBuilder code, String name, MethodTypeDesc type) {

  private static final ClassDesc THREAD = ClassDesc.of("java.lang.Thread");
  private static final ClassDesc RANDOM = ClassDesc.of("java.util.Random");
  private static final String JUC = "java/util/concurrent/";

  /** Only one overload of these is patched, so their cases below include a descriptor. */
  private static final Set<String> OVERLOADED =
      Set.of(
          "java/lang/Thread.join", "java/lang/VirtualThread.start", JUC + "ForkJoinPool.execute");

  /** Emits the method's patch, if it has one. {@code owner} is its class's internal name. */
  void emit(String owner) {
    String method = owner + "." + name;
    switch (OVERLOADED.contains(method) ? method + type.descriptorString() : method) {
      // A platform thread never really starts. Its methods delegate to its twin, the virtual thread
      // that runs in its place.
      case "java/lang/Thread.start" -> emitHook("tryStartTwin", 0);
      case "java/lang/Thread.interrupt",
          "java/lang/Thread.isInterrupted",
          "java/lang/Thread.alive",
          "java/lang/Thread.threadState",
          "java/lang/Thread.getStackTrace" ->
          delegateToTwin();
      case "java/lang/Thread.join(J)V" -> {
        delegateToTwin();
        emitHook("tryJoin", 0);
      }
      case JUC + "locks/LockSupport.unpark" -> { // thread = beforeUnpark(thread);
        HookEmitter.call(code.aload(0), "beforeUnpark");
        code.astore(0);
      }
      case "java/lang/VirtualThread.start(Ljdk/internal/vm/ThreadContainer;)V" ->
          emitHook("beforeStart", 0);
      case "java/lang/VirtualThread.parkOnCarrierThread" -> emitHook("onPinned", 0);
      case "java/lang/VirtualThread.toString" -> emitHook("describeThread", 0);
      case "java/lang/Thread$ThreadIdentifiers.next" -> emitHook("nextThreadId", 0);
      case "java/util/Random.seedUniquifier" -> emitHook("randomLong", 0);
      case "java/security/SecureRandom.nextBytes" -> emitHook("tryFill", 1);
      case "java/security/SecureRandom.generateSeed" -> emitHook("randomBytes", 1);
      case "java/security/SecureRandom.getSeed" -> emitHook("randomBytes", 0);
      // JDKs after 25 override these with other algorithms.
      case "java/security/SecureRandom.nextLong", JUC + "ThreadLocalRandom.nextGaussian" ->
          useRandomsOwn();
      // The garbage collector would run the action at an unpredictable time.
      case "java/lang/ref/Cleaner.register" -> emitHook("newCleanable", 2);
      case "java/lang/ref/PhantomReference.<init>",
          "java/lang/ref/SoftReference.<init>",
          "java/lang/ref/WeakReference.<init>" ->
          emitHook("retainReferent", 1);
      // A run never reaches JVM shutdown, so add() returns at once on a simulated thread.
      case "java/lang/ApplicationShutdownHooks.add" -> emitHook("isActive", 0);
      // The common pool's real threads outlive a run, so its tasks must run elsewhere.
      case JUC + "ForkJoinPool.poolSubmit" -> emitHook("fork", 2);
      case JUC + "ForkJoinTask.fork" -> forkOrRefuse();
      // Only the real pool can reschedule a periodic task.
      case JUC + "ForkJoinPool.scheduleAtFixedRate", JUC + "ForkJoinPool.scheduleWithFixedDelay" ->
          HookEmitter.call(code, "refuse", "ForkJoinPool." + name);
      case JUC + "ForkJoinPool.execute(Ljava/lang/Runnable;)V" -> emitHook("tryRunAsync", 1);
      case JUC + "ForkJoinPool.scheduleDelayedTask" -> emitHook("runDelayedOrNull", 1);
      case "sun/nio/ch/Net.socket", "sun/nio/ch/Net.serverSocket" ->
          HookEmitter.call(code, "refuse", "a socket");
      case JUC + "locks/AbstractOwnableSynchronizer.setExclusiveOwnerThread" ->
          emitHook("onOwnerChanged", 0);
      default -> {}
    }
  }

  /** Emits {@code if (isActive()) return super.method();} in a subclass of Random. */
  private void useRandomsOwn() {
    if (type.parameterCount() == 0) {
      Label real = code.newLabel();
      HookEmitter.call(code, "isActive");
      code.ifeq(real).aload(0).invokespecial(RANDOM, name, type);
      code.return_(TypeKind.from(type.returnType())).labelBinding(real);
    }
  }

  /** Only standalone mode ({@code @SimulatedTest}) supports tasks that fork subtasks. */
  private void forkOrRefuse() {
    if (Standalone.isOn()) {
      emitHook("fork", 0);
    } else {
      HookEmitter.call(code, "refuse", "ForkJoinTask.fork");
    }
  }

  /**
   * Calls a hook. If its result is true, non-null or non-zero, the patched method returns at once,
   * with that result unless the method is void.
   *
   * @param firstSlot the local variable that holds the hook's first argument; the rest follow it
   */
  private void emitHook(String hookName, int firstSlot) {
    Hook hook = HookEmitter.hook(hookName);
    int slot = firstSlot;
    for (ClassDesc parameter : hook.type().parameterList()) {
      TypeKind kind = TypeKind.from(parameter);
      code.loadLocal(kind.asLoadable(), slot);
      slot += kind.slotSize();
    }
    hook.call(code);
    Label original = code.newLabel();
    switch (TypeKind.from(hook.type().returnType())) {
      case VOID -> {}
      case BOOLEAN -> code.ifeq(original).return_().labelBinding(original);
      case INT -> code.dup().ifeq(original).ireturn().labelBinding(original).pop();
      case LONG ->
          code.dup2().lconst_0().lcmp().ifeq(original).lreturn().labelBinding(original).pop2();
      default ->
          code.dup()
              .ifnull(original)
              .checkcast(type.returnType())
              .areturn()
              .labelBinding(original)
              .pop();
    }
  }

  /** Emits {@code if (twinOf(this) != null) return twinOf(this).method(arguments);}. */
  private void delegateToTwin() {
    Label noTwin = code.newLabel();
    HookEmitter.call(code.aload(0), "twinOf");
    code.ifnull(noTwin);
    HookEmitter.call(code.aload(0), "twinOf");
    if (type.parameterCount() == 1) {
      code.lload(1); // the timeout of join(long)
    }
    code.invokevirtual(THREAD, name, type).return_(TypeKind.from(type.returnType()));
    code.labelBinding(noTwin);
  }
}
