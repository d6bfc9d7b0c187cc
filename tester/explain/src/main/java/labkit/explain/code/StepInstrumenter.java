package labkit.explain.code;

import static java.lang.constant.ConstantDescs.CD_Object;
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
import java.lang.classfile.instruction.ArrayLoadInstruction;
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
import labkit.simulator.hooks.StepHooks;
import labkit.simulator.rewriting.HookEmitter;
import org.jspecify.annotations.Nullable;

/**
 * Adds the {@link StepHooks} to one method. It runs before the class is rewritten for simulation,
 * and adds no jump, loop or synchronization, so the run stays the same.
 */
final class StepInstrumenter implements CodeTransform {

  private static final ClassDesc HOOKS = StepHooks.class.describeConstable().orElseThrow();
  private static final ClassDesc FRAME = StepHooks.Frame.class.describeConstable().orElseThrow();
  private static final ClassDesc OBJECTS = CD_Object.arrayType();

  private final Program program;
  private final Method method;
  private final int frameSlot;
  private final int freeSlot;

  private int instructionCount;
  private int nextSite;

  /** How many objects have been allocated, but not yet constructed. */
  private int unconstructed;

  /** Until then, no hook may receive a constructor's own object. */
  private boolean isBeforeSuperCall;

  private StepInstrumenter(Program program, Method method) {
    this.program = program;
    this.method = method;
    frameSlot = ((CodeAttribute) method.model.code().orElseThrow()).maxLocals();
    freeSlot = frameSlot + 1;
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
      loadCapturedValues(code);
      code.loadConstant(method.number);
      code.invokestatic(HOOKS, "enter", MethodTypeDesc.of(FRAME, OBJECTS, CD_int));
    }
    code.astore(frameSlot);
    method.parameters.forEach(parameter -> reportValue(code, parameter));
  }

  private void loadCapturedValues(CodeBuilder code) {
    if (method.capturedCount == Method.NOT_A_LAMBDA) {
      code.aconst_null();
      return;
    }
    List<ClassDesc> types = new ArrayList<>(method.model.methodTypeSymbol().parameterList());
    int shift = method.isStatic ? 0 : 1;
    if (shift == 1) {
      types.addFirst(CD_Object);
    }
    loadArray(
        code,
        types.subList(0, method.capturedCount),
        i -> code.loadLocal(kindOf(types.get(i)), i < shift ? 0 : code.parameterSlot(i - shift)));
  }

  @Override
  public void accept(CodeBuilder code, CodeElement element) {
    if (!(element instanceof Instruction instruction)) {
      code.with(element);
      return;
    }
    if (nextSite < method.sites.size() && method.sites.get(nextSite).start == instructionCount) {
      code.aload(frameSlot).loadConstant(method.sites.get(nextSite++).number);
      callHook(code, "step", CD_int);
    }
    Expression expression = method.expressionsByInstruction.get(instructionCount++);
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
    code.aload(frameSlot).loadConstant(expression.number);
    code.invokestatic(HOOKS, "evaluated", MethodTypeDesc.of(CD_void, CD_Object, FRAME, CD_int));
  }

  private void emit(CodeBuilder code, Instruction instruction, @Nullable Expression expression) {
    switch (instruction) {
      case FieldInstruction field when !isBeforeSuperCall ->
          program.variableOf(field).ifPresent(variable -> beforeAccess(code, field, variable));
      case ArrayLoadInstruction _ ->
          callHook(code.dup2().aload(frameSlot).dup_x2().pop(), "readElement", CD_Object, CD_int);
      case ArrayStoreInstruction store -> beforeArrayStore(code, store.typeKind().asLoadable());
      case NewObjectInstruction _ -> unconstructed++;
      case InvokeDynamicInstruction lambda -> beforeLambda(code, lambda);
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

  private void beforeAccess(CodeBuilder code, FieldInstruction field, Variable variable) {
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
      code.loadLocal(kind, freeSlot);
    } else {
      callHook(code.loadConstant(variable.number()), "read", CD_Object, CD_int);
    }
  }

  private void beforeArrayStore(CodeBuilder code, TypeKind kind) {
    code.storeLocal(kind, freeSlot).dup2().aload(frameSlot).dup_x2().pop();
    HookEmitter.box(code.loadLocal(kind, freeSlot), kind);
    callHook(code, "writeElement", CD_Object, CD_int, CD_Object);
    code.loadLocal(kind, freeSlot);
  }

  private void beforeLambda(CodeBuilder code, InvokeDynamicInstruction lambda) {
    program
        .bodyOf(lambda)
        .filter(body -> body.capturedCount != Method.NOT_A_LAMBDA)
        .ifPresent(body -> {
          var arguments = new HookEmitter.Arguments(code, lambda.typeSymbol(), freeSlot);
          loadArray(code.aload(frameSlot), lambda.typeSymbol().parameterList(), arguments::load);
          callHook(code.loadConstant(body.number), "captured", OBJECTS, CD_int);
          arguments.loadAll();
        });
  }

  private void emitCall(CodeBuilder code, InvokeInstruction call, @Nullable Expression expression) {
    Optional<Integer> foreign = program.foreignCallNumber(call);
    foreign.ifPresent(number -> beforeForeignCall(code, call, number));
    if (expression != null && expression.kind != Expression.Kind.CONVERSION) {
      code.aload(frameSlot).loadConstant(expression.number);
      code.invokestatic(HOOKS, "invoking", MethodTypeDesc.of(CD_void, FRAME, CD_int));
    }
    code.with(call);
    if (call.name().equalsString(ConstantDescs.INIT_NAME)) {
      if (unconstructed == 0) {
        isBeforeSuperCall = false;
      } else {
        unconstructed--;
        callHook(code.dup().aload(frameSlot).swap(), "created", CD_Object);
      }
    } else if (foreign.isPresent()) {
      boolean isObject = !call.typeSymbol().returnType().isPrimitive();
      (isObject ? code.dup() : code.aconst_null()).aload(frameSlot).swap();
      callHook(code, "returned", CD_Object);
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
      code.dup().loadConstant(i);
      load.accept(i);
      HookEmitter.box(code, kindOf(types.get(i)));
      code.aastore();
    }
  }

  private static TypeKind kindOf(ClassDesc type) {
    return TypeKind.from(type).asLoadable();
  }

  private static void callHook(CodeBuilder code, String name, ClassDesc... parameters) {
    code.invokeinterface(FRAME, name, MethodTypeDesc.of(CD_void, parameters));
  }
}
