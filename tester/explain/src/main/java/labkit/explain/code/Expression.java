package labkit.explain.code;

import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An instruction that produces or stores a value, and the expressions that it consumes. */
final class Expression {

  enum Kind {
    PARAMETER,
    LOCAL,
    FIELD,
    ELEMENT,
    CALL,
    NEW,
    LAMBDA,
    /** Boxing or widening, which keeps the value. */
    CONVERSION,
    /** A constant, or the result of an operator. */
    COMPUTED,
    /** An object before its constructor has run, which no hook may receive. */
    UNINITIALIZED,
    SET_LOCAL,
    SET_FIELD,
    SET_ELEMENT,
    RETURN
  }

  /** Its index in {@link Method#expressions}. */
  final int number;

  final Kind kind;

  /** Bytecode has only ints for booleans, so a constant gets its type from its use. */
  ClassDesc type;

  /** A receiver comes first, and a value to be stored last. */
  final List<Expression> operands;

  /** Much like its source text. */
  String text;

  boolean isShown;

  /** Whether it is only the object on which a method is called or a field is read. */
  boolean isReceiver;

  /** A local variable's slot. */
  int slot;

  /** A field's or a method's name, and the internal name of its class. */
  String name = "";

  String owner = "";
  @Nullable Variable variable;
  @Nullable ForeignCall foreignCall;

  /** For a lambda or a method reference, what it runs if that is the solution's. */
  @Nullable Method body;

  /** Whether it is a method reference that changes its operand, such as {@code data::put}. */
  boolean isBoundMutator;

  /** For a constructor, by field, the operand that it stores there. */
  Map<String, Integer> fieldOperands = Map.of();

  /** Another case of the same conditional expression, whose register this one shares. */
  @Nullable Expression alternative;

  Expression(int number, Kind kind, ClassDesc type, String text, List<Expression> operands) {
    this.number = number;
    this.kind = kind;
    this.type = type;
    this.text = text;
    this.operands = List.copyOf(operands);
  }

  /** Where {@link Registers} keep its latest result. */
  int register() {
    return alternative == null ? number : alternative.register();
  }

  boolean hasReceiver() {
    return !operands.isEmpty() && operands.getFirst().isReceiver;
  }

  boolean isVariable() {
    return kind == Kind.LOCAL || kind == Kind.FIELD || kind == Kind.ELEMENT;
  }

  boolean isAssignment() {
    return kind == Kind.SET_LOCAL || kind == Kind.SET_FIELD || kind == Kind.SET_ELEMENT;
  }

  /** Whether its result may come from the heap. */
  boolean isRead() {
    return kind == Kind.FIELD || kind == Kind.ELEMENT || (kind == Kind.CALL && hasResult());
  }

  /** Whether it leaves a value on the operand stack. */
  boolean hasResult() {
    return !isAssignment() && kind != Kind.RETURN && !type.equals(ConstantDescs.CD_void);
  }

  /** For a call outside the solution, the positions of the operands that it may change. */
  List<Integer> changedOperands() {
    return Optional.ofNullable(foreignCall).stream()
        .flatMap(it -> it.changed().stream())
        .map(it -> hasReceiver() ? it : it - 1)
        .filter(it -> 0 <= it && it < operands.size())
        .toList();
  }

  /** The field that it reads or, as in {@code log.subList(0, n)}, that its receiver comes from. */
  Optional<Variable> fieldBehind() {
    return variable != null || !hasReceiver()
        ? Optional.ofNullable(variable)
        : operands.getFirst().fieldBehind();
  }

  boolean isRpc() {
    return name.equals("call") && owner.equals("labrpc/ClientEnd");
  }

  boolean isPersisterCall() {
    return owner.equals("raft/Persister");
  }

  boolean isJdkCall() {
    return owner.startsWith("java/") || owner.startsWith("[");
  }
}
