package labkit.simulator.rewriting;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NopInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import labkit.simulator.hooks.RandomHooks;
import labkit.simulator.rewriting.HookEmitter.Hook;
import labkit.usercode.MethodReferenceRewriter;
import labkit.usercode.Standalone;

/**
 * Rewrites the instructions of one method in the code under test. Strings name hooks; see {@link
 * HookEmitter}. A <em>yield</em> is a point where the thread may be preempted, and to
 * <em>refuse</em> a call is to throw because the simulator does not support it.
 */
final class InstructionRewriter implements CodeTransform {

  private static final int LAST_JDK_WITH_HOOKED_RECORDS = 25;

  private static final ClassDesc OBJECT_METHODS = ClassDesc.of("java.lang.runtime.ObjectMethods");
  private static final ClassDesc SECURE_RANDOM = ClassDesc.of("java.security.SecureRandom");
  private static final ClassDesc SEEDED_SECURE_RANDOM =
      RandomHooks.SeededSecureRandom.class.describeConstable().orElseThrow();

  private final ClassFiles classes;
  private final MethodReferenceRewriter references; // redirects method references to wrappers
  private final boolean isKit; // the kit's own code is never preempted
  private final boolean hasProbes; // then a nop marks each back edge; see CoverageProbes
  private final boolean yieldsAfterSync; // false in kit code, or if a method grew too large

  /** Given a free local variable, adds the race detector's hooks to a wrapper's body. */
  private final IntFunction<CodeTransform> raceHooks;

  /** A jump to one of these is a loop's back edge. */
  private final Set<Label> seenLabels = new HashSet<>();

  private int line;

  InstructionRewriter(
      RewrittenClass type,
      MethodReferenceRewriter references,
      IntFunction<CodeTransform> raceHooks) {
    this.references = references;
    this.raceHooks = raceHooks;
    classes = type.classes();
    isKit = type.isKit();
    hasProbes = CoverageProbes.covers(type.name());
    yieldsAfterSync = type.yieldsAfterSync();
  }

  @Override
  public void accept(CodeBuilder code, CodeElement element) {
    switch (element) {
      case LabelTarget target -> {
        seenLabels.add(target.label());
        code.with(target);
      }
      case LineNumber number -> {
        line = number.line();
        code.with(number);
      }
      case NopInstruction _ when hasProbes -> HookEmitter.call(code, "onBackEdge");
      case BranchInstruction jump
          when !isKit && !hasProbes && seenLabels.contains(jump.target()) -> {
        HookEmitter.call(code, "onBackEdge");
        code.with(jump);
      }
      case MonitorInstruction monitor -> rewriteMonitor(code, monitor);
      case NewObjectInstruction instruction -> rewriteNew(code, instruction);
      case InvokeInstruction call -> rewriteCall(code, call);
      case InvokeDynamicInstruction lambda -> rewriteInvokeDynamic(code, lambda);
      case ExceptionCatch caught when caught.handler().equals(caught.tryStart()) -> {
        // Dropped: javac makes this handler cover itself, to retry a monitorexit that throws. With
        // a hook in place of monitorexit, the retries would never end.
      }
      case FieldInstruction field when isStandardInput(field) -> {
        HookEmitter.call(code, "refuse", "System.in");
        code.with(field);
      }
      case FieldInstruction field when !isKit && classes.isVolatile(field) -> {
        HookEmitter.call(code, "maybeYieldBeforeSync");
        code.with(field);
        emitYieldAfter(code);
      }
      default -> code.with(element);
    }
  }

  private static boolean isStandardInput(FieldInstruction field) {
    return field.owner().asInternalName().equals("java/lang/System")
        && field.name().equalsString("in");
  }

  private void rewriteMonitor(CodeBuilder code, MonitorInstruction monitor) {
    boolean enters = monitor.opcode() == Opcode.MONITORENTER;
    if (enters && !isKit) {
      HookEmitter.call(code.dup(), "maybeYieldBeforeMonitor");
    }
    HookEmitter.call(code, enters ? "monitorEnter" : "monitorExit");
    if (!enters) {
      emitYieldAfter(code);
    }
  }

  private void rewriteNew(CodeBuilder code, NewObjectInstruction instruction) {
    ClassDesc type = instruction.className().asSymbol();
    refuseIfNeeded(code, type, "<init>");
    if (type.equals(SECURE_RANDOM)) {
      code.new_(SEEDED_SECURE_RANDOM);
    } else {
      code.with(instruction);
    }
  }

  private void rewriteCall(CodeBuilder code, InvokeInstruction call) {
    ClassDesc owner = call.owner().asSymbol();
    String name = call.name().stringValue();
    Optional<Hook> hook = HookedCalls.replacement(classes, call);
    Optional<Hook> wakeup = isKit ? Optional.empty() : HookedCalls.wakeupHook(call);
    if (wakeup.isPresent()) {
      HookEmitter.call(code, "maybeYieldBeforeSync");
      wakeup.get().call(code);
      emitYieldAfter(code);
    } else if (hook.isPresent()) {
      hook.get().call(code);
    } else if (name.equals("<init>")) {
      rewriteConstructorCall(code, call, owner);
    } else {
      refuseIfNeeded(code, owner, name);
      if (name.equals("hashCode")
          && call.type().equalsString("()I")
          && call.opcode() != Opcode.INVOKESTATIC) {
        // super.hashCode() may need an identity hash even though the class overrides the method.
        HookEmitter.call(
            code.dup(),
            call.opcode() == Opcode.INVOKESPECIAL ? "beforeIdentityHash" : "beforeHashCode");
      }
      emitWithYields(code, call);
      if (Standalone.isOn()
          && owner.equals(ConstantDescs.CD_Class)
          && name.matches("get(Declared)?(Methods|Constructors)")) {
        // In standalone mode (@SimulatedTest), libraries use reflection, whose order varies by JVM.
        HookEmitter.call(code.dup(), "sortMembers");
      }
    }
  }

  private void emitWithYields(CodeBuilder code, InvokeInstruction call) {
    if (!isKit && HookedCalls.isSynchronizingCall(classes, call)) {
      HookEmitter.call(
          code, HookedCalls.isInert(call) ? "maybeYieldBeforeInertSync" : "maybeYieldBeforeSync");
      emitYieldAfter(code.with(call));
    } else if (yieldsAfterSync && HookedCalls.isCollectionCall(classes, call)) {
      emitYieldBeforeCollection(code, call.typeSymbol());
      HookEmitter.call(code.with(call), "maybeYieldIfUnlocked");
    } else {
      code.with(call);
    }
  }

  /** Gives the hook a copy of the receiver, unless the arguments bury it too deep in the stack. */
  private static void emitYieldBeforeCollection(CodeBuilder code, MethodTypeDesc method) {
    List<ClassDesc> arguments = method.parameterList();
    if (arguments.size() > 2
        || arguments.stream().anyMatch(it -> TypeKind.from(it).slotSize() > 1)) {
      HookEmitter.call(code, "maybeYieldIfUnlocked");
      return;
    }
    switch (arguments.size()) {
      case 0 -> code.dup();
      case 1 -> code.dup2().pop();
      default -> code.dup2_x1().pop2().dup_x2();
    }
    HookEmitter.call(code, "maybeYieldBeforeCollection");
  }

  /** Yields after synchronization, since the next access may not be protected by a lock. */
  private void emitYieldAfter(CodeBuilder code) {
    if (yieldsAfterSync) {
      HookEmitter.call(code, "maybeYieldAfterSync");
    }
  }

  /** Repeats the check of {@link #rewriteNew}, because a super(...) call has no {@code new}. */
  private void rewriteConstructorCall(CodeBuilder code, InvokeInstruction call, ClassDesc owner) {
    refuseIfNeeded(code, owner, ConstantDescs.INIT_NAME);
    if (RefusedCalls.isRefusedScannerConstructor(owner, call.typeSymbol())) {
      HookEmitter.call(code, "refuse", owner.displayName());
    }
    if (owner.equals(SECURE_RANDOM)) {
      code.invokespecial(SEEDED_SECURE_RANDOM, "<init>", call.typeSymbol());
    } else {
      code.with(call);
    }
  }

  private void refuseIfNeeded(CodeBuilder code, ClassDesc owner, String method) {
    RefusedCalls.refusedName(classes, owner, method)
        .ifPresent(name -> HookEmitter.call(code, "refuse", name));
  }

  /** A lambda or method reference may target a method that is hooked or refused. */
  private void rewriteInvokeDynamic(CodeBuilder code, InvokeDynamicInstruction lambda) {
    ConstantDesc[] arguments = lambda.bootstrapArgs().toArray(ConstantDesc[]::new);
    for (int i = 0; i < arguments.length; i++) {
      if (arguments[i] instanceof DirectMethodHandleDesc method) {
        refuseIfNeeded(code, method.owner(), method.methodName());
        arguments[i] =
            HookedCalls.replacement(classes, method)
                .<ConstantDesc>map(Hook::asHandle)
                .orElse(method);
      }
    }
    DynamicCallSiteDesc site =
        DynamicCallSiteDesc.of(
            bootstrapOf(lambda), lambda.name().stringValue(), lambda.typeSymbol(), arguments);
    InvokeDynamicInstruction hooked =
        InvokeDynamicInstruction.of(code.constantPool().invokeDynamicEntry(site));
    references.emitRedirected(code, hooked, line, this::yieldingBody);
  }

  /** After JDK 25, a record hashes its components in generated code, which has no hooks. */
  private static DirectMethodHandleDesc bootstrapOf(InvokeDynamicInstruction call) {
    return Runtime.version().feature() > LAST_JDK_WITH_HOOKED_RECORDS
            && call.name().equalsString("hashCode")
            && call.bootstrapMethod().owner().equals(OBJECT_METHODS)
        ? HookEmitter.hook("linkRecordHashCode").asHandle()
        : call.bootstrapMethod();
  }

  /** Wraps a method reference, which the JVM would otherwise call without a preemption point. */
  private Optional<MethodReferenceRewriter.Body> yieldingBody(DirectMethodHandleDesc method) {
    if (isKit || !HookedCalls.isSynchronizingReference(classes, method)) {
      return Optional.empty();
    }
    int referenceLine = line;
    return Optional.of((code, call, freeSlot) ->
        code.transforming(
            raceHooks.apply(freeSlot),
            hooked -> emitWithYields(hooked.lineNumber(referenceLine), call)));
  }
}
