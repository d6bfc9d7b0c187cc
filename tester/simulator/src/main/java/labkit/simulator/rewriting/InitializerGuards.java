package labkit.simulator.rewriting;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import labkit.simulator.hooks.InitializerHooks;

/**
 * Calls {@link InitializerHooks} to initialize a class anew in each run, wherever the JVM would: on
 * entry to its static methods and constructors, and before each access to one of its static fields.
 *
 * @param hasStaticState whether the class has a static initializer or assignable static fields
 */
record InitializerGuards(RewrittenClass type, boolean hasStaticState, MethodModel method)
    implements CodeTransform {

  /** Must come first in the method, even before a synchronized method enters its monitor. */
  void guardEntry(CodeBuilder code) {
    if (hasStaticState && initializesOwnClass()) {
      HookEmitter.call(code, "ensureInitialized", InitializerHooks.idOf(type.name()));
    }
  }

  /** Whether calling the method initializes its class, whose fields then need no guard in it. */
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
          .ifPresent(
              owner -> HookEmitter.call(code, "ensureInitialized", InitializerHooks.idOf(owner)));
    }
    code.with(element);
  }
}
