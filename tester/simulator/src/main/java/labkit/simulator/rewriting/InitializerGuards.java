package labkit.simulator.rewriting;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import labkit.simulator.hooks.InitializerHooks;

/**
 * Calls {@link InitializerHooks} wherever the JVM would initialize a class: on entry to its static
 * methods and constructors, and before each access to one of its static fields.
 */
final class InitializerGuards implements CodeTransform {

  private final RewrittenClass type;
  private final boolean hasStaticState;
  private final MethodModel method;

  InitializerGuards(RewrittenClass type, boolean hasStaticState, MethodModel method) {
    this.type = type;
    this.hasStaticState = hasStaticState;
    this.method = method;
  }

  static int idOf(String internalName) {
    return InitializerHooks.idOf(internalName.replace('/', '.'));
  }

  /** Must precede everything else in the method, including a {@code synchronized} modifier. */
  void guardEntry(CodeBuilder code) {
    if (hasStaticState && initializesOwnClass()) {
      HookEmitter.call(code, "useClass", idOf(type.name()));
    }
  }

  private boolean initializesOwnClass() {
    return method.flags().has(AccessFlag.STATIC)
        || method.methodName().equalsString(ConstantDescs.INIT_NAME);
  }

  @Override
  public void accept(CodeBuilder code, CodeElement element) {
    if (element instanceof FieldInstruction field
        && (field.opcode() == Opcode.GETSTATIC || field.opcode() == Opcode.PUTSTATIC)) {
      type.classes()
          .simulatedOwnerOf(field)
          .filter(owner -> !(owner.equals(type.name()) && initializesOwnClass()))
          .ifPresent(owner -> HookEmitter.call(code, "useClass", idOf(owner)));
    }
    if (element instanceof InvokeInstruction call
        && call.owner().asSymbol().equals(ConstantDescs.CD_Class)
        && call.name().equalsString("forName")) {
      HookEmitter.find("forName", call.typeSymbol())
          .ifPresentOrElse(hook -> hook.call(code), () -> code.with(call));
    } else {
      code.with(element);
    }
  }
}
