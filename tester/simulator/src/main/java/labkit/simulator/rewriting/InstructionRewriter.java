package labkit.simulator.rewriting;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import labkit.MethodReferences;
import labkit.Standalone;
import labkit.simulator.hooks.RandomHooks;
import labkit.simulator.rewriting.HookEmitter.Hook;

/** Rewrites the instructions of one method of the code under test. */
final class InstructionRewriter implements CodeTransform {

  private static final ClassDesc SECURE_RANDOM = ClassDesc.of("java.security.SecureRandom");
  private static final ClassDesc SEEDED =
      RandomHooks.SeededSecureRandom.class.describeConstable().orElseThrow();

  private final ClassFiles classes;
  private final MethodReferences references;
  private final boolean isKit;
  private final boolean yieldsAfter;

  /** The labels that were passed already: a jump to one of them ends an iteration of a loop. */
  private final Set<Label> passed = new HashSet<>();

  private int line;

  /**
   * @param references collects the methods that replace method references in this class
   */
  InstructionRewriter(RewrittenClass type, MethodReferences references) {
    this.references = references;
    classes = type.classes();
    isKit = type.isKit();
    yieldsAfter = type.yieldsAfter();
  }

  @Override
  public void accept(CodeBuilder code, CodeElement element) {
    switch (element) {
      case LabelTarget target -> {
        passed.add(target.label());
        code.with(target);
      }
      case LineNumber number -> {
        line = number.line();
        code.with(number);
      }
      case BranchInstruction jump when !isKit && passed.contains(jump.target()) -> {
        HookEmitter.call(code, "backEdge");
        code.with(jump);
      }
      case MonitorInstruction monitor -> monitor(code, monitor);
      case NewObjectInstruction made -> make(code, made);
      case InvokeInstruction call -> call(code, call);
      case InvokeDynamicInstruction lambda -> link(code, lambda);
      case ExceptionCatch caught when caught.handler().equals(caught.tryStart()) -> {
        // Javac repeats a monitorexit that throws. With a hook in its place, this would never end.
      }
      case FieldInstruction field when isStandardInput(field) -> {
        HookEmitter.call(code, "refuse", "System.in");
        code.with(field);
      }
      case FieldInstruction field when !isKit && classes.isVolatile(field) -> {
        HookEmitter.call(code, "mayYield");
        code.with(field);
        mayYieldAfter(code);
      }
      default -> code.with(element);
    }
  }

  private static boolean isStandardInput(FieldInstruction field) {
    return field.owner().asInternalName().equals("java/lang/System")
        && field.name().equalsString("in");
  }

  private void monitor(CodeBuilder code, MonitorInstruction monitor) {
    boolean enters = monitor.opcode() == Opcode.MONITORENTER;
    if (enters && !isKit) {
      HookEmitter.call(code, "mayYield");
    }
    HookEmitter.call(code, enters ? "monitorEnter" : "monitorExit");
    if (!enters) {
      mayYieldAfter(code);
    }
  }

  private void make(CodeBuilder code, NewObjectInstruction made) {
    ClassDesc type = made.className().asSymbol();
    refuseIfNeeded(code, type, "<init>");
    if (type.equals(SECURE_RANDOM)) {
      code.new_(SEEDED);
    } else {
      code.with(made);
    }
  }

  private void call(CodeBuilder code, InvokeInstruction call) {
    ClassDesc owner = call.owner().asSymbol();
    String name = call.name().stringValue();
    Optional<Hook> hook = HookedCalls.hook(classes, call);
    if (hook.isPresent()) {
      hook.get().call(code);
    } else if (name.equals("<init>")) {
      constructor(code, call, owner);
    } else {
      refuseIfNeeded(code, owner, name);
      if (name.equals("hashCode")
          && call.type().equalsString("()I")
          && call.opcode() != Opcode.INVOKESTATIC) {
        HookEmitter.call(code.dup(), call.opcode() == Opcode.INVOKESPECIAL ? "number" : "mayHash");
      }
      withYields(code, call);
      if (Standalone.isOn()
          && owner.equals(ConstantDescs.CD_Class)
          && name.matches("get(Declared)?(Methods|Constructors)")) {
        HookEmitter.call(code.dup(), "sortMembers");
      }
    }
  }

  private void withYields(CodeBuilder code, InvokeInstruction call) {
    if (!isKit && HookedCalls.isSynchronizer(classes, call)) {
      HookEmitter.call(code, "mayYield");
      mayYieldAfter(code.with(call));
    } else if (yieldsAfter && HookedCalls.isOfCollection(call)) {
      HookEmitter.call(code, "mayYieldUnlocked");
      HookEmitter.call(code.with(call), "mayYieldUnlocked");
    } else {
      code.with(call);
    }
  }

  /** Other threads may run here, too: what this one does next may be protected by no lock. */
  private void mayYieldAfter(CodeBuilder code) {
    if (yieldsAfter) {
      HookEmitter.call(code, "mayYieldAfter");
    }
  }

  /** Also sees a subclass's call of super(...); objects made by {@code new} are refused earlier. */
  private void constructor(CodeBuilder code, InvokeInstruction call, ClassDesc owner) {
    refuseIfNeeded(code, owner, ConstantDescs.INIT_NAME);
    if (RefusedCalls.readsFile(owner, call.typeSymbol())) {
      HookEmitter.call(code, "refuse", owner.displayName());
    }
    if (owner.equals(SECURE_RANDOM)) {
      code.invokespecial(SEEDED, "<init>", call.typeSymbol());
    } else {
      code.with(call);
    }
  }

  private void refuseIfNeeded(CodeBuilder code, ClassDesc owner, String method) {
    RefusedCalls.name(classes, owner, method)
        .ifPresent(name -> HookEmitter.call(code, "refuse", name));
  }

  /** A lambda or a method reference, which may refer to a method that is hooked or refused. */
  private void link(CodeBuilder code, InvokeDynamicInstruction lambda) {
    ConstantDesc[] arguments = lambda.bootstrapArgs().toArray(ConstantDesc[]::new);
    for (int i = 0; i < arguments.length; i++) {
      if (arguments[i] instanceof DirectMethodHandleDesc method) {
        refuseIfNeeded(code, method.owner(), nameOf(method));
        arguments[i] =
            HookedCalls.hook(classes, method).<ConstantDesc>map(Hook::asHandle).orElse(method);
      }
    }
    DynamicCallSiteDesc site =
        DynamicCallSiteDesc.of(
            lambda.bootstrapMethod(), lambda.name().stringValue(), lambda.typeSymbol(), arguments);
    InvokeDynamicInstruction hooked =
        InvokeDynamicInstruction.of(code.constantPool().invokeDynamicEntry(site));
    references.write(code, hooked, line, this::yieldingBody);
  }

  /** The JVM would call the method directly, with no place for other threads to run. */
  private Optional<MethodReferences.Body> yieldingBody(DirectMethodHandleDesc method) {
    return !isKit && HookedCalls.mayUpdateAtomic(classes, method)
        ? Optional.of((code, call, _) -> withYields(code, call))
        : Optional.empty();
  }

  private static String nameOf(DirectMethodHandleDesc method) {
    return method.kind() == DirectMethodHandleDesc.Kind.CONSTRUCTOR
        ? ConstantDescs.INIT_NAME
        : method.methodName();
  }
}
