package labkit.explain.code;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.usercode.UserCode;

/** One of the solution's methods, or the body of one of its lambdas. */
final class Method {

  /** A method that is too simple to hold a bug gets no steps, which would only lengthen paths. */
  enum Shape {
    /** Returns a field. */
    ACCESSOR,
    /** Copies its arguments to fields. */
    PLAIN_CONSTRUCTOR,
    OTHER
  }

  static final int NOT_A_LAMBDA = -1;

  /** Its index in {@link Program#methods}. */
  final int number;

  final MethodModel model;
  final String owner;
  final String name;
  final String file;
  final Shape shape;
  final boolean isStatic;

  /** Such as {@code raft/Raft.persist}. A lambda goes by the method that contains it. */
  final String sourceName;

  /** Empty unless its shape is {@link Shape#OTHER}. */
  final List<Site> sites = new ArrayList<>();

  // Empty if its operand stack cannot be followed.
  final List<Expression> expressions = new ArrayList<>();
  final List<Expression> parameters = new ArrayList<>();
  final Map<Integer, Expression> expressionsByInstruction = new HashMap<>();

  /** The instructions that continue an expression, by their indexes. */
  final BitSet hasOperands = new BitSet();

  /** How many of its arguments, including {@code this}, a lambda captures. */
  int capturedCount = NOT_A_LAMBDA;

  int localCount;

  Method(int number, ClassModel type, MethodModel model) {
    this.number = number;
    this.model = model;
    owner = type.thisClass().asInternalName();
    name = model.methodName().stringValue();
    file =
        type.findAttribute(Attributes.sourceFile())
            .map(it -> it.sourceFile().stringValue())
            .orElse("");
    shape = shapeOf(model);
    isStatic = model.flags().has(AccessFlag.STATIC);
    sourceName = UserCode.methodName(new StackTraceElement(owner, name, file, 0));
  }

  private static Shape shapeOf(MethodModel model) {
    List<Instruction> code =
        model
            .code()
            .orElseThrow()
            .elementStream()
            .filter(Instruction.class::isInstance)
            .map(Instruction.class::cast)
            .toList();
    if (model.methodName().equalsString(ConstantDescs.INIT_NAME)) {
      return code.stream().allMatch(Method::onlyCopies) ? Shape.PLAIN_CONSTRUCTOR : Shape.OTHER;
    }
    return code.size() == 3 && code.get(1).opcode() == Opcode.GETFIELD
        ? Shape.ACCESSOR
        : Shape.OTHER;
  }

  private static boolean onlyCopies(Instruction instruction) {
    return switch (instruction) {
      case LoadInstruction _, ReturnInstruction _ -> true;
      case FieldInstruction field -> field.opcode() == Opcode.PUTFIELD;
      case InvokeInstruction call ->
          call.owner().asInternalName().matches("java/lang/(Object|Record)");
      default -> false;
    };
  }

  /** Such as {@code raft/Raft.java}. */
  String path() {
    return packageName() + file;
  }

  String packageName() {
    return owner.substring(0, owner.lastIndexOf('/') + 1);
  }

  boolean isObjectMethod() {
    return name.equals("equals") || name.equals("hashCode") || name.equals("toString");
  }

  boolean isConstructor() {
    return name.equals(ConstantDescs.INIT_NAME);
  }

  /** Overridden because all identity hashes are 1 in this JVM. */
  @Override
  @SuppressWarnings("EqualsHashCode")
  public int hashCode() {
    return number;
  }

  /** Whether a compiler or the kit wrote it, so that it has no lines to show. */
  boolean isGenerated() {
    return model.flags().has(AccessFlag.SYNTHETIC) && !name.startsWith("lambda$");
  }
}
