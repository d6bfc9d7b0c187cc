package labkit.simulator.rewriting;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.constant.ConstantDescs;
import java.util.HashSet;
import java.util.Set;
import labkit.simulator.hooks.KitMethod;
import labkit.usercode.MethodReferenceRewriter;

/**
 * Instruments a class for race detection, if that is on. User classes report their accesses; see
 * {@link UserMethodInstrumenter}. Kit and logging classes suppress their happens-before edges,
 * because logging or the simulated network would otherwise hide a solution's races.
 */
final class RaceInstrumenter {

  private static final String CONCURRENT = "java/util/concurrent/";

  private static final String PUBLISH_DESCRIPTOR = "(Ljava/util/logging/LogRecord;)V";

  /** Solutions rely on the ApplyChannel for synchronization, so its edges count. */
  private static final String APPLY_CHANNEL = KitMethod.SEND.owner;

  /** Interfaces that may be backed by a concurrent collection. */
  private static final Set<String> COLLECTIONS =
      Set.of("java/util/Collection", "java/util/Deque", "java/util/Map", "java/util/Queue");

  /** Collection methods that run no user lambda, so ignoring their edges hides no user edge. */
  private static final Set<String> CALLBACK_FREE_METHODS =
      Set.of("add", "addLast", "get", "isEmpty", "offer", "poll", "put", "remove", "size");

  /** Whether the class's synchronization must not create happens-before edges. */
  final boolean ignoresEdges;

  private final RewrittenClass type;
  private final boolean hasShadowFields;
  private final boolean reportsAccesses;
  private final MethodReferenceRewriter references;

  RaceInstrumenter(RewrittenClass type) {
    this.type = type;
    boolean isChannel =
        type.name().equals(APPLY_CHANNEL) || type.name().startsWith(APPLY_CHANNEL + "$");
    boolean isInstrumented = type.instrumentation() != RaceInstrumentation.NONE && !isChannel;
    ignoresEdges = isInstrumented && CodeUnderTest.isExemptFromRaces(type.name());
    hasShadowFields = isInstrumented && !ignoresEdges;
    reportsAccesses =
        hasShadowFields && type.hookLevel() != RewrittenClass.HookLevel.NO_ACCESS_HOOKS;
    references = new MethodReferenceRewriter(type.model(), "$race$call$");
  }

  /** The hooks are added last, so that no preemption point separates them from the access. */
  CodeTransform withHooks(CodeTransform base, MethodModel method) {
    if (!ignoresEdges && !reportsAccesses) {
      return base;
    }
    // The prologue of a log callback takes one more local variable.
    int freeSlot = maxLocals(method) + (isLogCallback(method) ? 1 : 0);
    String name = method.methodName().stringValue();
    return base.andThen(CodeTransform.ofStateful(RaceInstrumenter::hookCatches))
        .andThen(
            ignoresEdges
                ? this::suppressKitEdges
                : CodeTransform.ofStateful(
                    () -> new UserMethodInstrumenter(type, references, name, freeSlot)));
  }

  /** The same hooks, for the bridge that stands in for one of this method's method references. */
  CodeTransform hooksForBridge(MethodModel method, int freeSlot) {
    if (ignoresEdges) {
      return this::suppressKitEdges;
    }
    String name = method.methodName().stringValue();
    // Only accept(), because a bridge is neither a constructor nor a static initializer.
    return reportsAccesses
        ? new UserMethodInstrumenter(type, references, name, freeSlot)::accept
        : CodeTransform.ACCEPT_ALL;
  }

  /** Inserts a hook into every exception handler, to reset what the unwound calls left set. */
  private static CodeTransform hookCatches() {
    Set<Label> handlers = new HashSet<>();
    return (code, element) -> {
      code.with(element);
      if (element instanceof ExceptionCatch caught) {
        handlers.add(caught.handler());
      } else if (element instanceof LabelTarget target && handlers.contains(target.label())) {
        HookEmitter.call(code, "onCatch");
      }
    };
  }

  /** Adds the hidden fields that hold access histories, and wrappers for method references. */
  void atEnd(ClassBuilder builder) {
    if (hasShadowFields) {
      ShadowFields.add(builder, type.model());
      references.addBridgeMethods(builder);
    }
  }

  // ---- Methods that a logger calls

  /**
   * Whether this is toString(), a lambda that returns a String such as a log message, or a log
   * handler's method. A logger's edges are ignored, but those of the methods that it calls count.
   */
  private boolean isLogCallback(MethodModel method) {
    String name = method.methodName().stringValue();
    boolean buildsString =
        (name.equals("toString") || name.startsWith("lambda$"))
            && method.methodTypeSymbol().returnType().equals(ConstantDescs.CD_String);
    return reportsAccesses && (buildsString || publishesLogRecord(method));
  }

  private static boolean publishesLogRecord(MethodModel method) {
    return method.methodName().equalsString("publish")
        && method.methodType().equalsString(PUBLISH_DESCRIPTOR);
  }

  private static int maxLocals(MethodModel method) {
    return ((CodeAttribute) method.code().orElseThrow()).maxLocals();
  }

  /**
   * Makes edges count again in a method that a logger calls. Must come first in the method, even
   * before its monitor is entered.
   */
  void emitPrologue(CodeBuilder code, MethodModel method) {
    if (isLogCallback(method)) {
      HookEmitter.call(code, "enterLogCallback");
      code.istore(maxLocals(method));
      if (publishesLogRecord(method)) { // it is ordered after Logger.addHandler
        HookEmitter.call(code.aload(0), "acquire");
      }
    }
  }

  /** Undoes {@link #emitPrologue} right before each return. */
  CodeTransform withEpilogue(CodeTransform base, MethodModel method) {
    return isLogCallback(method)
        ? base.andThen(
            HookEmitter.beforeReturn(
                code -> HookEmitter.call(code.iload(maxLocals(method)), "exitLogCallback")))
        : base;
  }

  // ---- Kit classes

  private void suppressKitEdges(CodeBuilder code, CodeElement element) {
    if (element instanceof InvokeInstruction call
        && shouldIgnoreEdges(call.owner().asInternalName(), call.name().stringValue())) {
      HookEmitter.withoutHappensBefore(code, call);
    } else {
      code.with(element);
    }
  }

  private boolean shouldIgnoreEdges(String owner, String method) {
    if (owner.equals("labkit/simulator/hooks/Hooks")) {
      return method.startsWith("monitor");
    }
    // These interfaces run user code, whose edges must count.
    boolean callsBack = owner.endsWith("/Callable") || owner.endsWith("/ThreadFactory");
    if (callsBack || method.equals(ConstantDescs.INIT_NAME)) {
      return false;
    }
    if (owner.equals("java/util/Random") || owner.equals("java/io/PrintStream")) {
      return true;
    }
    if (COLLECTIONS.contains(owner)) {
      return CALLBACK_FREE_METHODS.contains(method);
    }
    return type.name().startsWith("labkit/") && !type.name().startsWith("labkit/labs/")
        ? shouldIgnoreEdgesInHarness(owner, method)
        : owner.startsWith(CONCURRENT) || owner.startsWith("com/google/");
  }

  /** Edges still count where a test hands objects, such as clients, to its other threads. */
  private static boolean shouldIgnoreEdgesInHarness(String owner, String method) {
    if (owner.equals("java/lang/Thread")) {
      return !Set.of("start", "join", "sleep", "ofVirtual", "ofPlatform").contains(method);
    }
    return (owner.startsWith(CONCURRENT)
            && !owner.contains("Future")
            && !owner.contains("CountDownLatch")
            && !owner.contains("Executor"))
        || owner.startsWith("labkit/events/")
        || owner.equals("labkit/messages/CommandReader")
        || owner.startsWith("labkit/checker/");
  }
}
