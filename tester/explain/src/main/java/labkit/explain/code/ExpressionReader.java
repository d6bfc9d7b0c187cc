package labkit.explain.code;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.INIT_NAME;

import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LocalVariable;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.explain.code.Expression.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Recovers a method's {@link Expression}s by following its operand stack. One pass is enough for
 * javac's code, in which a backward jump brings no new operands.
 */
final class ExpressionReader {

  private static final String ELIDED = "…";

  /** Longer receivers and argument lists are elided, because the source is right beside them. */
  private static final int MAX_PART_LENGTH = 22;

  private static final Pattern BOXING =
      Pattern.compile(
          "java/lang/(Integer|Long|Boolean|Double)\\.(valueOf\\(.\\)|(long|boolean)Value).*|java/lang/Integer\\.intValue.*");

  private final Program program;
  private final Method method;
  private final CodeAttribute code;
  private final List<LocalVariable> variables;

  /** By slot, the text of what was last stored there, for the compiler's own variables. */
  private final Map<Integer, String> storedTexts = new HashMap<>();

  private final Map<Integer, List<Expression>> stacksAtTargets = new HashMap<>();

  /** As in the JVM, a long or a double takes two places. */
  private List<Expression> stack = new ArrayList<>();

  /** The offset of the instruction after the one that is being read. */
  private int offset;

  private boolean isBeforeSuperCall;

  private ExpressionReader(Program program, Method method) {
    this.program = program;
    this.method = method;
    code = (CodeAttribute) method.model.code().orElseThrow();
    variables =
        code.elementStream()
            .filter(LocalVariable.class::isInstance)
            .map(LocalVariable.class::cast)
            .toList();
    isBeforeSuperCall = method.isConstructor();
  }

  /** A method whose stack cannot be followed gets no expressions, and so shows no values. */
  static void read(Program program, Method method) {
    try {
      ExpressionReader reader = new ExpressionReader(program, method);
      reader.readParameters();
      reader.readBody();
    } catch (NoSuchElementException | IndexOutOfBoundsException | UnsupportedOperationException _) {
      method.parameters.clear();
      method.expressions.clear();
      method.expressionsByInstruction.clear();
    }
  }

  private void readParameters() {
    if (!method.isStatic && !method.isConstructor()) {
      method.parameters.add(local(Kind.PARAMETER, 0, CD_Object, List.of()));
    }
    int slot = method.isStatic ? 0 : 1;
    for (ClassDesc type : method.model.methodTypeSymbol().parameterList()) {
      method.parameters.add(local(Kind.PARAMETER, slot, type, List.of()));
      slot += TypeKind.from(type).slotSize();
    }
  }

  private void readBody() {
    List<Integer> handlers =
        code.exceptionHandlers().stream().map(it -> code.labelToBci(it.handler())).toList();
    handlers.forEach(it -> stacksAtTargets.put(it, List.of(computed(CD_Object, ELIDED, 0))));
    int count = 0;
    boolean fallsThrough = true;
    for (CodeElement element : code) {
      if (element instanceof Instruction instruction) {
        if (stacksAtTargets.containsKey(offset)) {
          if (fallsThrough) {
            jumpTo(offset);
          }
          stack = new ArrayList<>(stacksAtTargets.get(offset));
        }
        method.hasOperands.set(count, !stack.isEmpty() && !handlers.contains(offset));
        offset += instruction.sizeInBytes();
        Expression expression = expressionOf(instruction);
        if (expression != null && expression.hasResult()) {
          stack.addAll(Collections.nCopies(sizeOf(expression), expression));
        }
        if (expression != null && expression.kind != Kind.UNINITIALIZED) {
          method.expressionsByInstruction.put(count, expression);
        }
        SiteReader.jumpsOf(code, instruction).forEach(this::jumpTo);
        fallsThrough = SiteReader.fallsThrough(instruction);
        count++;
      }
    }
  }

  /** Where two paths meet with different operands, those are the cases of one expression. */
  private void jumpTo(int target) {
    List<Expression> known = stacksAtTargets.computeIfAbsent(target, _ -> new ArrayList<>(stack));
    for (int i = 0; i < known.size(); i++) {
      Expression first = known.get(i);
      if (first.register() != stack.get(i).register()) {
        Expression either = computed(first.type, ELIDED, 0);
        method.expressions.get(first.register()).alternative = either;
        method.expressions.get(stack.get(i).register()).alternative = either;
        Collections.replaceAll(known, first, either);
      }
    }
  }

  private @Nullable Expression expressionOf(Instruction instruction) {
    return switch (instruction) {
      case LoadInstruction load when load.slot() == 0 && isBeforeSuperCall ->
          add(Kind.UNINITIALIZED, CD_Object, "this", List.of());
      case NewObjectInstruction _ -> add(Kind.UNINITIALIZED, CD_Object, ELIDED, List.of());
      case LoadInstruction load ->
          local(Kind.LOCAL, load.slot(), load.typeKind().upperBound(), List.of());
      case StoreInstruction store -> store(store);
      case IncrementInstruction increment ->
          local(Kind.SET_LOCAL, increment.slot(), CD_int, List.of());
      case FieldInstruction access -> field(access);
      case ArrayLoadInstruction load -> element(Kind.ELEMENT, load.typeKind(), pop(2));
      case ArrayStoreInstruction store -> element(Kind.SET_ELEMENT, store.typeKind(), pop(3));
      case InvokeInstruction call -> call(call);
      case InvokeDynamicInstruction call -> dynamicCall(call);
      case ReturnInstruction exit when exit.opcode() != Opcode.RETURN ->
          show(add(Kind.RETURN, method.model.methodTypeSymbol().returnType(), "", pop(1)));
      case ConstantInstruction constant ->
          computed(
              constant.typeKind().upperBound(),
              constant.constantValue() instanceof Number number ? number.toString() : ELIDED,
              0);
      case ConvertInstruction it when it.opcode() == Opcode.I2L -> conversion(CD_long);
      case ConvertInstruction it -> computed(it.toType().upperBound(), ELIDED, 1);
      case OperatorInstruction operator -> operator(operator);
      case TypeCheckInstruction it when it.opcode() == Opcode.INSTANCEOF ->
          computed(CD_int, ELIDED, 1);
      case NewPrimitiveArrayInstruction _, NewReferenceArrayInstruction _ ->
          computed(CD_Object, ELIDED, 1);
      case NewMultiArrayInstruction array -> computed(CD_Object, ELIDED, array.dimensions());
      default -> {
        moveOperands(instruction);
        yield null;
      }
    };
  }

  private void moveOperands(Instruction instruction) {
    String name = instruction.opcode().name();
    switch (instruction.opcode()) {
      case DUP, DUP_X1, DUP_X2, DUP2, DUP2_X1, DUP2_X2 -> {
        int first = stack.size() - (name.startsWith("DUP2") ? 2 : 1);
        int passed = name.endsWith("X2") ? 2 : name.endsWith("X1") ? 1 : 0;
        stack.addAll(first - passed, List.copyOf(stack.subList(first, stack.size())));
      }
      case SWAP -> Collections.swap(stack, stack.size() - 1, stack.size() - 2);
      case POP, POP2, MONITORENTER, MONITOREXIT ->
          pop(name.equals("POP2") ? 2 / sizeOf(stack.getLast()) : 1).stream()
              .filter(it -> !stack.contains(it))
              .forEach(it -> it.isShown = false);
      case TABLESWITCH, LOOKUPSWITCH, ATHROW -> pop(1);
      default -> pop(name.startsWith("IF_") ? 2 : name.startsWith("IF") ? 1 : 0);
    }
  }

  private Expression store(StoreInstruction store) {
    if (stack.getLast().kind == Kind.UNINITIALIZED) {
      throw new UnsupportedOperationException("a try statement among a constructor's arguments");
    }
    storedTexts.put(store.slot(), stack.getLast().text);
    return local(Kind.SET_LOCAL, store.slot(), store.typeKind().upperBound(), pop(1));
  }

  private Expression local(Kind kind, int slot, ClassDesc type, List<Expression> operands) {
    Optional<LocalVariable> declared =
        variables.stream()
            .filter(it -> it.slot() == slot && it.name().length() > 0)
            .filter(it ->
                !it.name().stringValue().matches("patt.*\\$temp|\\$.*|.*\\$")) // the compiler's
            .filter(it ->
                code.labelToBci(it.startScope()) <= offset
                    && offset <= code.labelToBci(it.endScope()))
            .findFirst();
    String text =
        declared.map(it -> it.name().stringValue()).orElse(storedTexts.getOrDefault(slot, ELIDED));
    Expression local =
        add(kind, declared.map(LocalVariable::typeSymbol).orElse(type), text, operands);
    local.slot = slot;
    return declared.isPresent() && !text.matches("this(\\$\\d+)?") ? show(local) : local;
  }

  private Expression field(FieldInstruction access) {
    boolean isWrite = SiteReader.isWrite(access);
    boolean hasOwner = access.opcode() == Opcode.GETFIELD || access.opcode() == Opcode.PUTFIELD;
    List<Expression> operands = pop((isWrite ? 1 : 0) + (hasOwner ? 1 : 0));
    String name = access.name().stringValue();
    Optional<Variable> variable = program.variableOf(access);
    if (variable.isEmpty() && !hasOwner && !isWrite) {
      return computed(access.typeSymbol(), name, 0);
    }
    String text = (hasOwner ? asReceiver(operands.getFirst()) : "") + name.replace("val$", "");
    Expression field =
        add(isWrite ? Kind.SET_FIELD : Kind.FIELD, access.typeSymbol(), text, operands);
    field.name = hasOwner ? name : access.owner().asInternalName() + "." + name;
    field.variable = variable.orElse(null);
    return name.startsWith("this$") || isBeforeSuperCall ? field : show(field);
  }

  private Expression element(Kind kind, TypeKind type, List<Expression> operands) {
    Expression array = operands.getFirst();
    array.isReceiver = true;
    array.isShown = false;
    Expression element =
        add(
            kind,
            array.type.isArray() ? array.type.componentType() : type.upperBound(),
            array.text + "[" + elideIfLong(operands.get(1).text) + "]",
            operands);
    element.variable = array.variable;
    // The compiler has arrays of its own, for variable arguments and switches.
    return array.kind == Kind.COMPUTED ? element : show(element);
  }

  private Expression call(InvokeInstruction call) {
    String owner = call.owner().asInternalName();
    String name = call.name().stringValue();
    ClassDesc type = call.typeSymbol().returnType();
    markBooleans(call.typeSymbol().parameterList());
    if (BOXING.matcher(owner + "." + name + call.type()).matches()) {
      return conversion(type);
    }
    List<Expression> operands = pop(call.typeSymbol().parameterCount());
    String arguments =
        "("
            + elideIfLong(operands.stream().map(it -> it.text).collect(Collectors.joining(", ")))
            + ")";
    Expression result;
    if (name.equals(INIT_NAME)) {
      result = construction(call, operands);
    } else {
      String receiver = "";
      if (ForeignCall.hasReceiver(call)) {
        operands.addAll(0, pop(1));
        receiver = asReceiver(operands.getFirst());
      }
      result = add(Kind.CALL, type, receiver + name + arguments, operands);
      result.isShown = result.hasResult() && !name.equals("ordinal") && !name.equals("hasNext");
      result.variable = program.fieldReturnedBy(call).orElse(null);
    }
    result.name = name;
    result.owner = owner;
    result.foreignCall = program.foreignCallNumber(call).map(program.calls::get).orElse(null);
    return result;
  }

  private void markBooleans(List<ClassDesc> parameters) {
    int place = stack.size();
    for (ClassDesc parameter : parameters.reversed()) {
      place -= TypeKind.from(parameter).slotSize();
      Expression argument = stack.get(place);
      if (parameter.equals(CD_boolean) && argument.kind == Kind.COMPUTED) {
        argument.type = CD_boolean;
        argument.text =
            Map.of("0", "false", "1", "true").getOrDefault(argument.text, argument.text);
      }
    }
  }

  private Expression dynamicCall(InvokeDynamicInstruction call) {
    Optional<Method> body = program.bodyOf(call);
    Expression result =
        add(
            body.isPresent() ? Kind.LAMBDA : Kind.COMPUTED,
            call.typeSymbol().returnType(),
            ELIDED,
            pop(call.typeSymbol().parameterCount()));
    Optional<String> mutator = program.mutatorOf(call);
    result.name = body.map(it -> it.name).or(() -> mutator).orElse("");
    result.body = body.orElse(null);
    result.isBoundMutator = mutator.isPresent();
    return result;
  }

  private Expression construction(InvokeInstruction call, List<Expression> operands) {
    if (stack.removeLast().text.equals("this")) {
      isBeforeSuperCall = false;
      return add(Kind.CALL, CD_void, ELIDED, operands);
    }
    stack.removeLast(); // javac has duplicated the new object
    String type = call.owner().asInternalName().replaceAll(".*[/$]", "");
    Expression creation = add(Kind.NEW, CD_Object, "new " + type, operands);
    creation.fieldOperands = program.fieldsSetBy(call);
    return show(creation);
  }

  private Expression operator(OperatorInstruction operator) {
    String name = operator.opcode().name();
    if (operator.opcode() == Opcode.ARRAYLENGTH) {
      return computed(CD_int, ELIDED, 1);
    }
    List<Expression> operands = pop(name.endsWith("NEG") ? 1 : 2);
    String sign = name.endsWith("ADD") ? " + " : name.endsWith("SUB") ? " - " : "";
    boolean isSimple = !sign.isEmpty() && !operands.getLast().text.contains(" ");
    return computed(
        name.contains("CMP") ? CD_int : operator.typeKind().upperBound(),
        isSimple ? operands.getFirst().text + sign + operands.getLast().text : ELIDED,
        0);
  }

  private Expression conversion(ClassDesc type) {
    return add(Kind.CONVERSION, type, stack.getLast().text, pop(1));
  }

  private Expression computed(ClassDesc type, String text, int operandCount) {
    return add(Kind.COMPUTED, type, text, pop(operandCount));
  }

  private Expression add(Kind kind, ClassDesc type, String text, List<Expression> operands) {
    method.expressions.add(new Expression(method.expressions.size(), kind, type, text, operands));
    return method.expressions.getLast();
  }

  /** An assignment or a return stands in for its value, unless that has a history of its own. */
  private static Expression show(Expression expression) {
    expression.isShown = true;
    if (!expression.hasResult() && !expression.operands.isEmpty()) {
      Expression stored = expression.operands.getLast();
      stored.isShown &= stored.variable != null;
    }
    return expression;
  }

  /** Marks a receiver, and returns the text that goes before its member's name. */
  private static String asReceiver(Expression receiver) {
    receiver.isReceiver = true;
    return receiver.text.matches("this(\\$\\d+)?") ? "" : elideIfLong(receiver.text) + ".";
  }

  private static String elideIfLong(String text) {
    return text.length() > MAX_PART_LENGTH ? ELIDED : text;
  }

  private List<Expression> pop(int count) {
    List<Expression> popped = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      popped.addFirst(stack.getLast());
      stack.subList(stack.size() - sizeOf(stack.getLast()), stack.size()).clear();
    }
    return popped;
  }

  private static int sizeOf(Expression expression) {
    return TypeKind.from(expression.type).slotSize();
  }
}
