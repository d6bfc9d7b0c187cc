package labkit.explain.fields;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.util.List;
import java.util.Optional;
import labkit.Debugger;
import labkit.simulator.hooks.ChangeHooks;
import labkit.simulator.hooks.KitMethod;
import labkit.simulator.rewriting.ClassFiles;
import labkit.simulator.rewriting.ClassRewriter;
import labkit.simulator.rewriting.FieldInstrumenter;
import labkit.simulator.rewriting.HookEmitter;
import labkit.simulator.rewriting.MutatingCalls;
import labkit.usercode.MethodReferenceRewriter;

/**
 * Adds the {@link ChangeHooks} to one of the solution's methods. It runs after {@link
 * ClassRewriter}, so the preemption points stay the same, and none separates a change from its
 * hook. A receiver stays on the stack, so that a NullPointerException keeps its message.
 */
public final class ChangeInstrumenter implements CodeTransform {

  private static final ClassDesc DEBUGGER = Debugger.class.describeConstable().orElseThrow();

  private final FieldSelection selection;
  private final ClassFiles classes;
  private final MethodReferenceRewriter references;
  private final CodeAttribute original;
  private final MethodModel method;
  private final String owner;
  private final String methodId;
  private final int freeSlot;
  private final boolean isConstructor;

  /** Including a constructor's own object, which no hook may receive before super(...) returns. */
  private int unconstructedObjects;

  private boolean isBeforeSuperCall;
  private int line;

  private ChangeInstrumenter(
      FieldSelection selection,
      ClassFiles classes,
      MethodReferenceRewriter references,
      CodeAttribute original) {
    this.selection = selection;
    this.classes = classes;
    this.references = references;
    this.original = original;
    method = original.parent().orElseThrow();
    owner = method.parent().orElseThrow().thisClass().asInternalName();
    methodId = owner.replace('/', '.') + "." + method.methodName() + method.methodType();
    freeSlot = original.maxLocals();
    isConstructor = method.methodName().equalsString(ConstantDescs.INIT_NAME);
    isBeforeSuperCall = isConstructor;
    unconstructedObjects = isConstructor ? 1 : 0;
  }

  /** Throws an IllegalArgumentException if a method becomes too large. */
  public static byte[] instrument(byte[] bytes, ClassLoader loader, FieldSelection selection) {
    ClassFile classFile = ClassFiles.parserFor(loader);
    ClassModel model = classFile.parse(bytes);
    MethodReferenceRewriter references = new MethodReferenceRewriter(model, "$fields$call$");
    return classFile.transformClass(
        model,
        addingHooks(loader, selection, references)
            .andThen(ClassTransform.endHandler(references::addBridgeMethods)));
  }

  private static ClassTransform addingHooks(
      ClassLoader loader, FieldSelection selection, MethodReferenceRewriter references) {
    ClassFiles classes = new ClassFiles(loader);
    return ClassTransform.transformingMethods((builder, element) -> {
      if (element instanceof CodeAttribute code) {
        builder.transformCode(
            code,
            CodeTransform.ofStateful(
                () -> new ChangeInstrumenter(selection, classes, references, code)));
      } else {
        builder.with(element);
      }
    });
  }

  @Override
  public void atStart(CodeBuilder code) {
    HookEmitter.call(code, "onSolutionMethod");
    List<ClassDesc> parameters = method.methodTypeSymbol().parameterList();
    if (parameters.stream().anyMatch(selection.solution::isMessage)
        || original.elementStream().anyMatch(this::producesReply)) {
      HookEmitter.call(code, "onMessageMethod", methodId);
    }
  }

  @Override
  public void accept(CodeBuilder code, CodeElement element) {
    switch (element) {
      case LineNumber number -> {
        code.with(number);
        if (line == 0) { // any earlier, a debugger could show neither a line nor the parameters
          emitParameterHooks(code);
        }
        line = number.line();
      }
      case FieldInstruction field -> emitFieldAccess(code, field);
      case ArrayStoreInstruction store -> emitArrayStore(code, store);
      case NewObjectInstruction _ -> {
        unconstructedObjects++;
        code.with(element);
      }
      case InvokeInstruction call when call.name().equalsString(ConstantDescs.INIT_NAME) -> {
        isBeforeSuperCall &= --unconstructedObjects > 0;
        code.with(call);
      }
      case InvokeInstruction call -> emitCall(code, call, freeSlot);
      case InvokeDynamicInstruction lambda
          when lambda.bootstrapMethod().methodName().equals("metafactory") ->
          references.emitRedirected(code, lambda, line, this::hookedBody);
      case ReturnInstruction _ when isConstructor && selection.hasFieldsOf(owner) -> {
        emitHook(code.aload(0), "afterConstruction");
        code.with(element);
      }
      default -> code.with(element);
    }
    if (producesReply(element)) {
      HookEmitter.call(code.dup(), "onReplyInHand", methodId);
    }
  }

  /** Calls a hook, and then {@link Debugger#stop} if the hook says so. */
  private static void emitHook(CodeBuilder code, String hook) {
    HookEmitter.call(code, hook);
    // The nop keeps a debugger on this line when it steps out.
    code.ifThen(then -> then.invokestatic(DEBUGGER, "stop", ConstantDescs.MTD_void).nop());
  }

  private void emitParameterHooks(CodeBuilder code) {
    List<ClassDesc> parameters = method.methodTypeSymbol().parameterList();
    for (int i = 0; i < parameters.size(); i++) {
      if (selection.solution.isMessage(parameters.get(i))) {
        emitHook(code.aload(code.parameterSlot(i)).loadConstant(methodId), "onMessageParameter");
      }
    }
  }

  private boolean producesReply(CodeElement element) {
    return switch (element) {
      case TypeCheckInstruction cast ->
          cast.opcode() == Opcode.CHECKCAST && selection.solution.isReply(cast.type().asSymbol());
      case InvokeInstruction call -> selection.solution.isReply(call.typeSymbol().returnType());
      default -> false;
    };
  }

  /** Even a field that is not selected may be part of a selected field's value. */
  private void emitFieldAccess(CodeBuilder code, FieldInstruction field) {
    String declarer = classes.simulatedOwnerOf(field).orElse("");
    boolean isSelected = !selection.selectorsOf(declarer, field.name().stringValue()).isEmpty();
    boolean isInstanceWrite = field.opcode() == Opcode.PUTFIELD;
    if (isInstanceWrite
        ? isBeforeSuperCall || !selection.solution.contains(declarer)
        : !isSelected) {
      code.with(field);
    } else if (FieldInstrumenter.isWrite(field)) {
      TypeKind kind = TypeKind.from(field.typeSymbol()).asLoadable();
      code.storeLocal(kind, freeSlot);
      loadHolder(code, field, declarer);
      if (isSelected) {
        emitHook(code.dup(), "beforeRecordedWrite");
      }
      emitHook(code.loadLocal(kind, freeSlot).with(field), "afterChange");
    } else {
      int cacheSlot = Math.floorMod(declarer.hashCode(), ChangeHooks.READ_CACHE_SIZE);
      emitHook(loadHolder(code, field, declarer).loadConstant(cacheSlot), "beforeRecordedRead");
      code.with(field);
    }
  }

  private static CodeBuilder loadHolder(CodeBuilder code, FieldInstruction field, String declarer) {
    return FieldInstrumenter.isStatic(field)
        ? code.loadConstant(ClassDesc.ofInternalName(declarer))
        : code.dup();
  }

  private void emitArrayStore(CodeBuilder code, ArrayStoreInstruction store) {
    TypeKind kind = store.typeKind().asLoadable();
    code.storeLocal(kind, freeSlot).dup2().loadLocal(kind, freeSlot).with(store);
    emitHook(code.pop(), "afterChange");
  }

  private void emitCall(CodeBuilder code, InvokeInstruction call, int firstFreeSlot) {
    String name = call.name().stringValue();
    List<Integer> operands =
        MutatingCalls.changedOperands(classes, call.owner().asSymbol(), name).stream()
            .filter(operand -> isReference(call, operand))
            .toList();
    if (operands.isEmpty()) {
      code.with(call);
      if (KitMethod.CALL.matches(call.owner().asInternalName(), name)) {
        HookEmitter.call(code.dup(), "afterRpcCall");
      }
      return;
    }
    HookEmitter.Arguments arguments =
        new HookEmitter.Arguments(code, call.typeSymbol(), firstFreeSlot);
    int receiverSlot = arguments.nextFreeSlot();
    if (operands.contains(MutatingCalls.RECEIVER)) {
      code.dup().astore(receiverSlot);
    }
    arguments.loadAll().with(call);
    for (int operand : operands) {
      emitHook(
          operand == MutatingCalls.RECEIVER ? code.aload(receiverSlot) : arguments.load(operand),
          "afterChange");
    }
  }

  private static boolean isReference(InvokeInstruction call, int operand) {
    return operand == MutatingCalls.RECEIVER
        ? call.opcode() != Opcode.INVOKESTATIC
        : operand < call.typeSymbol().parameterCount()
            && !call.typeSymbol().parameterType(operand).isPrimitive();
  }

  /** The bridge method's body for a reference like {@code log::add}; empty if it needs no hook. */
  private Optional<MethodReferenceRewriter.Body> hookedBody(DirectMethodHandleDesc target) {
    return MutatingCalls.changedOperands(classes, target.owner(), target.methodName()).isEmpty()
        ? Optional.empty()
        : Optional.of(this::emitCall);
  }
}
