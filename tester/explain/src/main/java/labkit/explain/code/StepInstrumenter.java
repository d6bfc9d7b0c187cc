package labkit.explain.code;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import labkit.Debugger;
import labkit.simulator.hooks.StepHooks;
import labkit.simulator.rewriting.HookEmitter;
import org.jspecify.annotations.Nullable;

/**
 * Adds the {@link StepHooks} to one method. It runs before the class is rewritten for simulation,
 * and adds no loop or synchronization, so the run stays the same.
 */
final class StepInstrumenter implements CodeTransform {

  private static final ClassDesc HOOKS = StepHooks.class.describeConstable().orElseThrow();
  private static final ClassDesc FRAME = StepHooks.Frame.class.describeConstable().orElseThrow();
  private static final ClassDesc DEBUGGER = Debugger.class.describeConstable().orElseThrow();
  private static final ClassDesc OBJECTS = CD_Object.arrayType();

  private final Program program;
  private final Method method;
  private final boolean reportsValues;
  private final int frameSlot;
  private final int freeSlot;

  private int instructionCount;
  private int nextSite;

  /** How many objects have been allocated, but not yet constructed. */
  private int unconstructed;

  /** Until then, no hook may receive a constructor's own object. */
  private boolean isBeforeSuperCall;

  /** Whether the next call may change an object through a reference like {@code log::add}. */
  private boolean hasBoundMutator;

  private StepInstrumenter(Program program, Method method) {
    this.program = program;
    this.method = method;
    frameSlot = ((CodeAttribute) method.model.code().orElseThrow()).maxLocals();
    freeSlot = frameSlot + 1;
    reportsValues = program.detail == Program.Detail.STEPS_AND_VALUES;
    isBeforeSuperCall = method.isConstructor();
  }

  static byte[] instrument(Program program, byte[] bytes, ClassFile parser) {
    ClassModel type = parser.parse(bytes);
    String owner = type.thisClass().asInternalName();
    return parser.transformClass(
        type,
        (builder, element) -> {
          if (element instanceof MethodModel model) {
            program
                .find(owner, model.methodName().stringValue() + model.methodType())
                .filter(method -> method.shape != Method.Shape.PLAIN_CONSTRUCTOR)
                .ifPresentOrElse(
                    method ->
                        builder.transformMethod(
                            model,
                            MethodTransform.transformingCode(
                                CodeTransform.ofStateful(
                                    () -> new StepInstrumenter(program, method)))),
                    () -> builder.with(model));
          } else {
            builder.with(element);
          }
        });
  }

  @Override
  public void atStart(CodeBuilder code) {
    if (method.shape == Method.Shape.ACCESSOR) {
      code.invokestatic(HOOKS, "callersFrame", MethodTypeDesc.of(FRAME));
    } else {
      loadArguments(code);
      code.loadConstant(method.number);
      code.invokestatic(HOOKS, "enter", MethodTypeDesc.of(FRAME, OBJECTS, CD_int));
    }
    code.astore(frameSlot);
    if (reportsValues) {
      method.parameters.forEach(parameter -> reportValue(code, parameter));
    }
  }

  private void loadArguments(CodeBuilder code) {
    List<ClassDesc> types = new ArrayList<>(method.model.methodTypeSymbol().parameterList());
    int shift = method.isStatic || method.isConstructor() ? 0 : 1;
    if (shift == 1) {
      types.addFirst(CD_Object);
    }
    loadArray(
        code,
        types,
        i -> code.loadLocal(kindOf(types.get(i)), i < shift ? 0 : code.parameterSlot(i - shift)));
  }

  @Override
  public void accept(CodeBuilder code, CodeElement element) {
    if (!(element instanceof Instruction instruction)) {
      code.with(element);
      return;
    }
    if (program.isForFields()) {
      if (instructionCount == 0) { // any earlier, a debugger could not show a line
        stopIfDue(code);
      }
    } else if (nextSite < method.sites.size()
        && method.sites.get(nextSite).start == instructionCount) {
      code.aload(frameSlot).loadConstant(method.sites.get(nextSite++).number);
      callHook(code, "step", CD_int);
    }
    Expression expression =
        reportsValues ? method.expressionsByInstruction.get(instructionCount) : null;
    instructionCount++;
    boolean returns = instruction instanceof ReturnInstruction;
    if (expression != null && returns) {
      reportValue(code, expression);
    }
    emit(code, instruction, expression);
    if (expression != null && !returns) {
      reportValue(code, expression);
    }
  }

  /** Anything but a local variable or a result on the stack is known from its operands. */
  private void reportValue(CodeBuilder code, Expression expression) {
    TypeKind kind = kindOf(expression.type);
    if (expression.kind == Expression.Kind.PARAMETER
        || expression.kind == Expression.Kind.SET_LOCAL) {
      HookEmitter.box(code.loadLocal(kind, expression.slot), kind);
    } else if (expression.hasResult()) {
      HookEmitter.box(kind.slotSize() == 2 ? code.dup2() : code.dup(), kind);
    } else {
      code.aconst_null();
    }
    code.aload(frameSlot).swap().loadConstant(expression.number);
    callHook(code, "evaluated", CD_Object, CD_int);
  }

  private void emit(CodeBuilder code, Instruction instruction, @Nullable Expression expression) {
    switch (instruction) {
      case FieldInstruction field when !isBeforeSuperCall -> {
        program
            .variableOf(field)
            .ifPresentOrElse(variable -> emitAccess(code, field, variable), () -> code.with(field));
        return;
      }

      case ArrayStoreInstruction store -> {
        emitArrayStore(code, store);
        return;
      }
      case NewObjectInstruction _ -> unconstructed++;
      case InvokeDynamicInstruction reference when program.mutatorOf(reference).isPresent() -> {
        callHook(code.dup().aload(frameSlot).swap(), "mayChange", CD_Object);
        hasBoundMutator = true;
      }
      case ReturnInstruction _ when method.shape == Method.Shape.OTHER ->
          callHook(code.aload(frameSlot), "exit");
      case InvokeInstruction call -> {
        emitCall(code, call, expression);
        return;
      }
      default -> {}
    }
    code.with(instruction);
  }

  private void emitAccess(CodeBuilder code, FieldInstruction field, Variable variable) {
    TypeKind kind = kindOf(field.typeSymbol());
    boolean isWrite = SiteReader.isWrite(field);
    if (isWrite) {
      code.storeLocal(kind, freeSlot);
    }
    boolean isStatic = field.opcode() == Opcode.GETSTATIC || field.opcode() == Opcode.PUTSTATIC;
    (isStatic ? code.aconst_null() : code.dup()).aload(frameSlot).swap();
    if (isWrite) {
      HookEmitter.box(code.loadLocal(kind, freeSlot), kind);
      callHook(code.loadConstant(variable.number()), "write", CD_Object, CD_Object, CD_int);
      afterChange(code.loadLocal(kind, freeSlot).with(field));
    } else {
      callHook(code.loadConstant(variable.number()), "read", CD_Object, CD_int);
      stopIfDue(code);
      code.with(field);
    }
  }

  private void emitArrayStore(CodeBuilder code, ArrayStoreInstruction store) {
    TypeKind kind = store.typeKind().asLoadable();
    code.storeLocal(kind, freeSlot).dup2().aload(frameSlot).dup_x2().pop();
    HookEmitter.box(code.loadLocal(kind, freeSlot), kind);
    callHook(code, "writeElement", CD_Object, CD_int, CD_Object);
    afterChange(code.loadLocal(kind, freeSlot).with(store));
  }

  private void afterChange(CodeBuilder code) {
    callHook(code.aload(frameSlot), "changed");
    stopIfDue(code);
  }

  /** The solution itself calls {@link Debugger#stop}, so that stepping out leads to its line. */
  private void stopIfDue(CodeBuilder code) {
    if (program.isForFields()) {
      code.aload(frameSlot).invokeinterface(FRAME, "shouldStop", MethodTypeDesc.of(CD_boolean));
      // The nop keeps a debugger on this line when it steps out.
      code.ifThen(then -> then.invokestatic(DEBUGGER, "stop", ConstantDescs.MTD_void).nop());
    }
  }

  private void emitCall(CodeBuilder code, InvokeInstruction call, @Nullable Expression expression) {
    Optional<Integer> foreign = program.foreignCallNumber(call);
    foreign.ifPresent(number -> beforeForeignCall(code, call, number));
    if (expression != null && expression.kind != Expression.Kind.CONVERSION) {
      callHook(code.aload(frameSlot).loadConstant(expression.number), "invoking", CD_int);
    }
    code.with(call);
    if (call.name().equalsString(ConstantDescs.INIT_NAME)) {
      if (unconstructed == 0) {
        isBeforeSuperCall = false;
      } else {
        unconstructed--;
        callHook(code.dup().aload(frameSlot).swap(), "created", CD_Object);
        stopIfDue(code);
      }
    } else if (foreign.isPresent()) {
      boolean isObject = !call.typeSymbol().returnType().isPrimitive();
      (isObject ? code.dup() : code.aconst_null()).aload(frameSlot).swap();
      callHook(code, "returned", CD_Object);
    }
    if (hasBoundMutator
        || foreign.filter(it -> !program.calls.get(it).mutated().isEmpty()).isPresent()) {
      hasBoundMutator = false;
      afterChange(code);
    }
  }

  private void beforeForeignCall(CodeBuilder code, InvokeInstruction call, int number) {
    var arguments = new HookEmitter.Arguments(code, call.typeSymbol(), freeSlot + 1);
    (ForeignCall.hasReceiver(call) ? code.dup() : code.aconst_null()).astore(freeSlot);
    List<ClassDesc> types = new ArrayList<>(call.typeSymbol().parameterList());
    types.addFirst(CD_Object);
    loadArray(
        code.aload(frameSlot),
        types,
        i -> {
          if (i == 0) {
            code.aload(freeSlot);
          } else {
            arguments.load(i - 1);
          }
        });
    callHook(code.loadConstant(number), "call", OBJECTS, CD_int);
    arguments.loadAll();
  }

  /** Pushes an array of boxed values. {@code load} pushes the one with a given index. */
  private static void loadArray(CodeBuilder code, List<ClassDesc> types, IntConsumer load) {
    code.loadConstant(types.size()).anewarray(CD_Object);
    for (int i = 0; i < types.size(); i++) {
      code.loadConstant(i);
      load.accept(i);
      HookEmitter.box(code, kindOf(types.get(i)));
      code.invokestatic(HOOKS, "with", MethodTypeDesc.of(OBJECTS, OBJECTS, CD_int, CD_Object));
    }
  }

  private static TypeKind kindOf(ClassDesc type) {
    return TypeKind.from(type).asLoadable();
  }

  private static void callHook(CodeBuilder code, String name, ClassDesc... parameters) {
    code.invokeinterface(FRAME, name, MethodTypeDesc.of(CD_void, parameters));
  }
}
