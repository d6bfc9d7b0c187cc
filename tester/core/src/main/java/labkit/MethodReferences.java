package labkit;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.ConstantPoolBuilder;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DirectMethodHandleDesc.Kind;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Replaces method references in a class, such as {@code list::add}. Each new one refers to a new
 * method of the class, in which more can be done than the call.
 */
public final class MethodReferences {

  private static final int FLAGS =
      ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;

  /** The body of a new method. */
  @FunctionalInterface
  public interface Body {

    /**
     * Writes the call, whose arguments are on the stack.
     *
     * @param free the first local variable that is free
     */
    void write(CodeBuilder code, InvokeInstruction call, int free);
  }

  private record Added(
      String name, MethodTypeDesc type, DirectMethodHandleDesc called, int line, Body body) {}

  private final ClassModel model;
  private final String prefix;
  private final List<Added> all = new ArrayList<>();

  /**
   * @param prefix begins the names of the new methods
   */
  public MethodReferences(ClassModel model, String prefix) {
    this.model = model;
    this.prefix = prefix;
  }

  /** Writes an instruction, in which references are replaced that have a new body. */
  public void write(
      CodeBuilder code,
      InvokeDynamicInstruction reference,
      int line,
      Function<DirectMethodHandleDesc, Optional<Body>> bodies) {
    ConstantDesc[] arguments = reference.bootstrapArgs().toArray(ConstantDesc[]::new);
    for (int i = 0; i < arguments.length; i++) {
      if (arguments[i] instanceof DirectMethodHandleDesc called) {
        Optional<Body> body = bodies.apply(called);
        if (body.isPresent()) {
          arguments[i] = add(called, reference.typeSymbol(), line, body.get());
        }
      }
    }
    code.invokedynamic(
        DynamicCallSiteDesc.of(
            reference.bootstrapMethod(),
            reference.name().stringValue(),
            reference.typeSymbol(),
            arguments));
  }

  private DirectMethodHandleDesc add(
      DirectMethodHandleDesc called, MethodTypeDesc held, int line, Body body) {
    MethodTypeDesc type = called.invocationType();
    boolean isStatic = called.kind() == Kind.STATIC || called.kind() == Kind.INTERFACE_STATIC;
    if (!isStatic && held.parameterCount() > 0) {
      // The receiver that a reference holds must have exactly the type of the parameter.
      type = type.changeParameterType(0, held.parameterType(0));
    }
    String name = prefix + all.size();
    all.add(new Added(name, type, called, line, body));
    Kind kind = model.flags().has(AccessFlag.INTERFACE) ? Kind.INTERFACE_STATIC : Kind.STATIC;
    return MethodHandleDesc.ofMethod(kind, model.thisClass().asSymbol(), name, type);
  }

  /** Adds the new methods to the class. */
  public void addMethods(ClassBuilder builder) {
    for (Added each : all) {
      builder.withMethodBody(each.name, each.type, FLAGS, code -> write(code, each));
    }
  }

  private static void write(CodeBuilder code, Added added) {
    int slot = 0;
    code.lineNumber(added.line);
    for (ClassDesc parameter : added.type.parameterList()) {
      TypeKind kind = TypeKind.from(parameter);
      code.loadLocal(kind.asLoadable(), slot);
      slot += kind.slotSize();
    }
    added.body.write(code, call(code.constantPool(), added.called), slot);
    code.return_(TypeKind.from(added.type.returnType()));
  }

  private static InvokeInstruction call(ConstantPoolBuilder pool, DirectMethodHandleDesc method) {
    MethodTypeDesc type = MethodTypeDesc.ofDescriptor(method.lookupDescriptor());
    MemberRefEntry member =
        method.isOwnerInterface()
            ? pool.interfaceMethodRefEntry(method.owner(), method.methodName(), type)
            : pool.methodRefEntry(method.owner(), method.methodName(), type);
    Opcode opcode =
        switch (method.kind()) {
          case STATIC, INTERFACE_STATIC -> Opcode.INVOKESTATIC;
          case INTERFACE_VIRTUAL -> Opcode.INVOKEINTERFACE;
          default -> Opcode.INVOKEVIRTUAL;
        };
    return InvokeInstruction.of(opcode, member);
  }
}
