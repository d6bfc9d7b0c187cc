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
import labkit.MethodReferences;
import labkit.simulator.hooks.KitMethod;

/**
 * Adds to a class what the race detector needs, if races are looked for. The user's classes report
 * their accesses: see {@link UserMethodInstrumenter}. Synchronization inside the kit must make no
 * edges between the threads of a solution: otherwise a log or the simulated network would hide
 * races.
 */
final class RaceInstrumenter {

  private static final String JUC = "java/util/concurrent/";

  /** Its synchronization is meant for the solution, so its edges count. */
  private static final String CHANNEL = KitMethod.SEND.owner;

  /** Interfaces behind which there may be a concurrent collection. */
  private static final Set<String> COLLECTIONS =
      Set.of("java/util/Collection", "java/util/Deque", "java/util/Map", "java/util/Queue");

  /** The methods of these that make no callbacks. */
  private static final Set<String> SIMPLE =
      Set.of("add", "addLast", "get", "isEmpty", "offer", "poll", "put", "remove", "size");

  /** Whether the class is the kit's, and its synchronization must make no edges. */
  final boolean ignoresEdges;

  private final RewrittenClass type;
  private final boolean hasVariables;
  private final boolean hasReports;
  private final MethodReferences references;

  RaceInstrumenter(RewrittenClass type) {
    this.type = type;
    boolean isChannel = type.name().equals(CHANNEL) || type.name().startsWith(CHANNEL + "$");
    boolean isChanged = type.goal() != RewritingGoal.NOTHING && !isChannel;
    ignoresEdges = isChanged && CodeUnderTest.isExemptFromRaces(type.name());
    hasVariables = isChanged && !ignoresEdges;
    hasReports = hasVariables && type.detail() != RewrittenClass.Detail.NO_REPORTS;
    references = new MethodReferences(type.model(), "$race$call$");
  }

  /** Adds hooks after all other rewriting, so that they are right before the access. */
  CodeTransform withHooks(CodeTransform usual, MethodModel method) {
    if (!ignoresEdges && !hasReports) {
      return usual;
    }
    int free = maxLocals(method) + (makesText(method) ? 1 : 0);
    String name = method.methodName().stringValue();
    return usual
        .andThen(CodeTransform.ofStateful(RaceInstrumenter::handlers))
        .andThen(
            ignoresEdges
                ? this::inKit
                : CodeTransform.ofStateful(
                    () -> new UserMethodInstrumenter(type, references, name, free)));
  }

  /** Reports each exception that is caught. */
  private static CodeTransform handlers() {
    Set<Label> handlers = new HashSet<>();
    return (code, element) -> {
      code.with(element);
      if (element instanceof ExceptionCatch caught) {
        handlers.add(caught.handler());
      } else if (element instanceof LabelTarget target && handlers.contains(target.label())) {
        HookEmitter.call(code.dup(), "caught");
      }
    };
  }

  /** Adds what the class needs beside its methods. */
  void atEnd(ClassBuilder builder) {
    if (hasVariables) {
      VariableFields.add(builder, type.model());
      references.addMethods(builder);
    }
  }

  // ---- methods that make a text

  /**
   * Whether a method makes a text: toString(), or a lambda for a log. Logging may call it, whose
   * edges do not count; but those of the method itself do.
   */
  private boolean makesText(MethodModel method) {
    String name = method.methodName().stringValue();
    return hasReports
        && (name.equals("toString") || name.startsWith("lambda$"))
        && method.methodTypeSymbol().returnType().equals(ConstantDescs.CD_String);
  }

  private static int maxLocals(MethodModel method) {
    return ((CodeAttribute) method.code().orElseThrow()).maxLocals();
  }

  /** Adds what comes before all else in a method, even before its monitor is entered. */
  void begin(CodeBuilder code, MethodModel method) {
    if (makesText(method)) {
      HookEmitter.call(code, "beginText");
      code.istore(maxLocals(method));
    }
  }

  /** Adds what comes last, right before each return. */
  CodeTransform withEnd(CodeTransform others, MethodModel method) {
    return makesText(method)
        ? others.andThen(
            HookEmitter.beforeReturn(
                code -> HookEmitter.call(code.iload(maxLocals(method)), "endText")))
        : others;
  }

  // ---- the kit

  private void inKit(CodeBuilder code, CodeElement element) {
    if (element instanceof InvokeInstruction call
        && makesNoEdges(call.owner().asInternalName(), call.name().stringValue())) {
      HookEmitter.withoutEdges(code, call);
    } else {
      code.with(element);
    }
  }

  private boolean makesNoEdges(String owner, String method) {
    if (owner.equals("labkit/simulator/hooks/Hooks")) {
      return method.startsWith("monitor");
    }
    boolean callsBack = owner.endsWith("/Callable") || owner.endsWith("/ThreadFactory");
    if (callsBack || method.equals(ConstantDescs.INIT_NAME)) {
      return false;
    }
    if (owner.equals("java/util/Random") || owner.equals("java/io/PrintStream")) {
      return true;
    }
    if (COLLECTIONS.contains(owner)) {
      return SIMPLE.contains(method);
    }
    return type.name().startsWith("labkit/")
        ? makesNoEdgesInTester(owner, method)
        : owner.startsWith(JUC) || owner.startsWith("com/google/");
  }

  /** Edges count in the classes by which a test passes its clerks to other threads. */
  private static boolean makesNoEdgesInTester(String owner, String method) {
    if (owner.equals("java/lang/Thread")) {
      return !Set.of("start", "join", "sleep", "ofVirtual", "ofPlatform").contains(method);
    }
    return (owner.startsWith(JUC)
            && !owner.contains("Future")
            && !owner.contains("CountDownLatch")
            && !owner.contains("Executor"))
        || owner.startsWith("labkit/events/")
        || owner.startsWith("labkit/checker/");
  }
}
