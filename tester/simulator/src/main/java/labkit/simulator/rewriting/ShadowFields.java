package labkit.simulator.rewriting;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Label;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import labkit.simulator.hooks.VariableState;

/**
 * Gives each field that can race (neither final nor synthetic) a hidden <em>shadow field</em>,
 * which holds its access history ({@link VariableState}), and a getter that creates the state on
 * first use.
 */
final class ShadowFields {

  private static final String PREFIX = "$race$";
  private static final ClassDesc VARIABLE = VariableState.class.describeConstable().orElseThrow();
  private static final MethodTypeDesc STATIC_GETTER = MethodTypeDesc.of(VARIABLE);
  private static final MethodTypeDesc INSTANCE_GETTER =
      MethodTypeDesc.of(VARIABLE, ConstantDescs.CD_Object);

  private ShadowFields() {}

  /** Pushes a field's state. For an instance field, this consumes the receiver on the stack. */
  static CodeBuilder emitLoad(CodeBuilder code, FieldInstruction field) {
    return code.invokestatic(
        field.owner().asSymbol(),
        PREFIX + field.name().stringValue(),
        FieldInstrumenter.isStatic(field) ? STATIC_GETTER : INSTANCE_GETTER);
  }

  static void add(ClassBuilder builder, ClassModel model) {
    ClassDesc self = model.thisClass().asSymbol();
    int getterFlags = ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;
    for (FieldModel field : model.fields()) {
      int flags = field.flags().flagsMask();
      if (ClassFiles.canRace(flags)) {
        String name = PREFIX + field.fieldName().stringValue();
        int staticFlag = flags & ClassFile.ACC_STATIC;
        builder.withField(
            name, VARIABLE, ClassFile.ACC_SYNTHETIC | ClassFile.ACC_TRANSIENT | staticFlag);
        if (staticFlag == 0) {
          builder.withMethodBody(
              name, INSTANCE_GETTER, getterFlags, code -> emitInstanceGetter(code, self, name));
        } else {
          builder.withMethodBody(
              name, STATIC_GETTER, getterFlags, code -> emitStaticGetter(code, self, name));
        }
      }
    }
  }

  /** Emits {@code if (state == null) state = new VariableState(); return state;}. */
  private static void emitStaticGetter(CodeBuilder code, ClassDesc self, String name) {
    Label exists = code.newLabel();
    code.getstatic(self, name, VARIABLE).ifnonnull(exists);
    emitNew(code).putstatic(self, name, VARIABLE);
    code.labelBinding(exists);
    code.getstatic(self, name, VARIABLE).areturn();
  }

  /** Like the static getter, but returns null for a null receiver. */
  private static void emitInstanceGetter(CodeBuilder code, ClassDesc self, String name) {
    Label notNull = code.newLabel();
    Label exists = code.newLabel();
    code.aload(0).ifnonnull(notNull).aconst_null().areturn();
    code.labelBinding(notNull);
    code.aload(0).checkcast(self).getfield(self, name, VARIABLE).ifnonnull(exists);
    code.aload(0).checkcast(self);
    emitNew(code).putfield(self, name, VARIABLE);
    code.labelBinding(exists);
    code.aload(0).checkcast(self).getfield(self, name, VARIABLE).areturn();
  }

  private static CodeBuilder emitNew(CodeBuilder code) {
    return code.new_(VARIABLE)
        .dup()
        .invokespecial(VARIABLE, ConstantDescs.INIT_NAME, ConstantDescs.MTD_void);
  }
}
