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
 * Adds a {@link VariableState} beside each field that can race. It is stored in a field of its own,
 * and a getter creates it on first use.
 */
final class VariableFields {

  private static final String PREFIX = "$race$";
  private static final ClassDesc VARIABLE = VariableState.class.describeConstable().orElseThrow();
  private static final MethodTypeDesc OF_CLASS = MethodTypeDesc.of(VARIABLE);
  private static final MethodTypeDesc OF_OBJECT =
      MethodTypeDesc.of(VARIABLE, ConstantDescs.CD_Object);

  private VariableFields() {}

  /** Pushes the variable of a field. For an instance field, it replaces the object on the stack. */
  static CodeBuilder get(CodeBuilder code, FieldInstruction field, boolean isStatic) {
    return code.invokestatic(
        field.owner().asSymbol(),
        PREFIX + field.name().stringValue(),
        isStatic ? OF_CLASS : OF_OBJECT);
  }

  /** Adds the variables to a class. */
  static void add(ClassBuilder builder, ClassModel model) {
    ClassDesc self = model.thisClass().asSymbol();
    int getter = ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;
    for (FieldModel field : model.fields()) {
      int flags = field.flags().flagsMask();
      if (ClassFiles.canRace(flags)) {
        String name = PREFIX + field.fieldName().stringValue();
        int isStatic = flags & ClassFile.ACC_STATIC;
        builder.withField(
            name, VARIABLE, ClassFile.ACC_SYNTHETIC | ClassFile.ACC_TRANSIENT | isStatic);
        if (isStatic == 0) {
          builder.withMethodBody(name, OF_OBJECT, getter, code -> ofObject(code, self, name));
        } else {
          builder.withMethodBody(name, OF_CLASS, getter, code -> ofClass(code, self, name));
        }
      }
    }
  }

  /** {@code if (variable == null) variable = new VariableState(); return variable;} */
  private static void ofClass(CodeBuilder code, ClassDesc self, String name) {
    Label isThere = code.newLabel();
    code.getstatic(self, name, VARIABLE).ifnonnull(isThere);
    make(code).putstatic(self, name, VARIABLE);
    code.labelBinding(isThere);
    code.getstatic(self, name, VARIABLE).areturn();
  }

  /** The same for an instance field, but {@code null} if the object is null. */
  private static void ofObject(CodeBuilder code, ClassDesc self, String name) {
    Label isObject = code.newLabel();
    Label isThere = code.newLabel();
    code.aload(0).ifnonnull(isObject).aconst_null().areturn();
    code.labelBinding(isObject);
    code.aload(0).checkcast(self).getfield(self, name, VARIABLE).ifnonnull(isThere);
    code.aload(0).checkcast(self);
    make(code).putfield(self, name, VARIABLE);
    code.labelBinding(isThere);
    code.aload(0).checkcast(self).getfield(self, name, VARIABLE).areturn();
  }

  private static CodeBuilder make(CodeBuilder code) {
    return code.new_(VARIABLE)
        .dup()
        .invokespecial(VARIABLE, ConstantDescs.INIT_NAME, ConstantDescs.MTD_void);
  }
}
