package labkit.usercode;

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
 * Rewrites a class's method references, such as {@code list::add}, to point to generated bridge
 * methods, so that the calls can be instrumented like ordinary ones.
 */
public final class MethodReferenceRewriter {

  private static final int BRIDGE_FLAGS =
      ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;

  @FunctionalInterface
  public interface Body {

    /** Emits the call, whose arguments are on the stack. Locals from {@code freeSlot} are free. */
    void emit(CodeBuilder code, InvokeInstruction call, int freeSlot);
  }

  private record Bridge(
      String name, MethodTypeDesc type, DirectMethodHandleDesc target, int line, Body body) {}

  private final ClassModel model;
  private final String namePrefix;
  private final List<Bridge> bridges = new ArrayList<>();

  /** Prepares to rewrite one class, naming its bridge methods with a prefix and a number. */
  public MethodReferenceRewriter(ClassModel model, String namePrefix) {
    this.model = model;
    this.namePrefix = namePrefix;
  }

  /**
   * Emits an invokedynamic instruction. If {@code bodyFor} supplies a body for the referenced
   * method, the reference is redirected to a new bridge with that body, at source {@code line}.
   */
  public void emitRedirected(
      CodeBuilder code,
      InvokeDynamicInstruction reference,
      int line,
      Function<DirectMethodHandleDesc, Optional<Body>> bodyFor) {
    ConstantDesc[] arguments = reference.bootstrapArgs().toArray(ConstantDesc[]::new);
    for (int i = 0; i < arguments.length; i++) {
      if (arguments[i] instanceof DirectMethodHandleDesc called) {
        Optional<Body> body = bodyFor.apply(called);
        if (body.isPresent()) {
          arguments[i] = addBridge(called, reference.typeSymbol(), line, body.get());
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

  private DirectMethodHandleDesc addBridge(
      DirectMethodHandleDesc called, MethodTypeDesc callSiteType, int line, Body body) {
    MethodTypeDesc type = called.invocationType();
    boolean hasReceiver = called.kind() == Kind.VIRTUAL || called.kind() == Kind.INTERFACE_VIRTUAL;
    if (hasReceiver && callSiteType.parameterCount() > 0) {
      // LambdaMetafactory requires the bridge's first parameter to have exactly the captured
      // receiver's type.
      type = type.changeParameterType(0, callSiteType.parameterType(0));
    }
    String name = namePrefix + bridges.size();
    bridges.add(new Bridge(name, type, called, line, body));
    Kind kind = model.flags().has(AccessFlag.INTERFACE) ? Kind.INTERFACE_STATIC : Kind.STATIC;
    return MethodHandleDesc.ofMethod(kind, model.thisClass().asSymbol(), name, type);
  }

  public void addBridgeMethods(ClassBuilder builder) {
    for (Bridge each : bridges) {
      builder.withMethodBody(each.name, each.type, BRIDGE_FLAGS, code -> emitBridge(code, each));
    }
  }

  private static void emitBridge(CodeBuilder code, Bridge bridge) {
    int slot = 0;
    code.lineNumber(bridge.line);
    if (bridge.target.kind() == Kind.CONSTRUCTOR) {
      code.new_(bridge.target.owner()).dup();
    }
    for (ClassDesc parameter : bridge.type.parameterList()) {
      TypeKind kind = TypeKind.from(parameter);
      code.loadLocal(kind.asLoadable(), slot);
      slot += kind.slotSize();
    }
    bridge.body.emit(code, instructionFor(code.constantPool(), bridge.target), slot);
    code.return_(TypeKind.from(bridge.type.returnType()));
  }

  private static InvokeInstruction instructionFor(
      ConstantPoolBuilder pool, DirectMethodHandleDesc method) {
    MethodTypeDesc type = MethodTypeDesc.ofDescriptor(method.lookupDescriptor());
    MemberRefEntry member =
        method.isOwnerInterface()
            ? pool.interfaceMethodRefEntry(method.owner(), method.methodName(), type)
            : pool.methodRefEntry(method.owner(), method.methodName(), type);
    Opcode opcode =
        switch (method.kind()) {
          case STATIC, INTERFACE_STATIC -> Opcode.INVOKESTATIC;
          case INTERFACE_VIRTUAL -> Opcode.INVOKEINTERFACE;
          case CONSTRUCTOR -> Opcode.INVOKESPECIAL;
          default -> Opcode.INVOKEVIRTUAL;
        };
    return InvokeInstruction.of(opcode, member);
  }
}
