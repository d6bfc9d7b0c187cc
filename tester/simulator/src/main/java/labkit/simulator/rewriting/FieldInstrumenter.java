package labkit.simulator.rewriting;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ConstantDescs;
import java.util.Optional;
import java.util.OptionalInt;
import labkit.simulator.hooks.AccessSite;

/**
 * Emits one field access, with its race detection hooks. Strings name the hooks, which are in
 * {@link labkit.simulator.hooks.FieldHooks}. {@link ShadowFields} loads the field's access history.
 */
final class FieldInstrumenter {

  private final ClassFiles classes;
  private final CodeBuilder code;
  private final FieldInstruction field;
  private final AccessSite site;
  private final int freeSlot; // the first local variable that the method does not use
  private final TypeKind kind;
  private final boolean isStatic;
  private final boolean allowsStaleReads; // a racing read may return the previous value

  FieldInstrumenter(
      RewrittenClass type,
      CodeBuilder code,
      FieldInstruction field,
      AccessSite site,
      int freeSlot) {
    this.code = code;
    this.field = field;
    this.site = site;
    this.freeSlot = freeSlot;
    classes = type.classes();
    kind = TypeKind.from(field.typeSymbol()).asLoadable();
    isStatic = isStatic(field);
    allowsStaleReads = type.instrumentation() == RaceInstrumentation.RACES_AND_STALE_READS;
  }

  static boolean isStatic(FieldInstruction field) {
    return field.opcode() == Opcode.GETSTATIC || field.opcode() == Opcode.PUTSTATIC;
  }

  static boolean isWrite(FieldInstruction field) {
    return field.opcode() == Opcode.PUTFIELD || field.opcode() == Opcode.PUTSTATIC;
  }

  void emit() {
    if (isWrite(field)) {
      reportIfStatic();
    }
    emitAccess();
    if (!isWrite(field)) {
      reportIfStatic();
    }
  }

  /** Passes the value on top of the stack to {@link labkit.simulator.hooks.StaticFieldHooks}. */
  private void reportIfStatic() {
    String name = field.name().stringValue();
    Optional<String> owner = isStatic ? classes.simulatedOwnerOf(field) : Optional.empty();
    // The compiler's own fields, such as the table for a switch, start with a dollar sign.
    if (owner.filter(classes::isUserClass).isPresent()
        && !name.startsWith("$")
        && !site.method().equals(ConstantDescs.CLASS_INIT_NAME)) {
      HookEmitter.box(kind.slotSize() == 2 ? code.dup2() : code.dup(), kind);
      code.loadConstant(owner.get()).loadConstant(name).loadConstant(isWrite(field) ? 1 : 0);
      HookEmitter.call(code, "onStaticField", site.register(qualifiedName()));
    }
  }

  private void emitAccess() {
    if (isWrite(field) && shouldNameStoredObject()) {
      HookEmitter.call(code.dup(), "nameAfterField", qualifiedName());
    }
    OptionalInt flags = classes.flagsIfTracked(field);
    boolean isVolatile = (flags.orElse(0) & ClassFile.ACC_VOLATILE) != 0;
    if (flags.isEmpty()) {
      code.with(field);
    } else if (isVolatile && isWrite(field)) {
      emitVolatileWrite();
    } else if (isVolatile) {
      emitVolatileRead();
    } else if (isWrite(field)) {
      emitWrite();
    } else {
      emitRead();
    }
  }

  private String qualifiedName() {
    return field.owner().asSymbol().displayName().replace('$', '.') + "." + field.name();
  }

  /** Whether reports should refer to the stored object by the name of this field. */
  private boolean shouldNameStoredObject() {
    String type = field.type().stringValue();
    return (type.startsWith("[")
            || (type.startsWith("Ljava") && !type.startsWith("Ljava/lang/"))
            || type.equals("Ljava/lang/StringBuilder;")
            || type.equals("Ljava/lang/Object;"))
        && classes.isUserClass(field.owner().asInternalName());
  }

  private CodeBuilder dupReceiverIfAny() {
    return isStatic ? code : code.dup();
  }

  private void emitRead() {
    ShadowFields.emitLoad(dupReceiverIfAny(), field);
    if (allowsStaleReads) {
      code.dup().astore(freeSlot);
    }
    HookEmitter.call(code, "readField", site.register(qualifiedName()));
    code.with(field);
    if (allowsStaleReads) {
      HookEmitter.box(code, kind);
      HookEmitter.call(code.aload(freeSlot), "maybeStaleValue");
      HookEmitter.unbox(code, kind, field.typeSymbol());
    }
  }

  private void emitWrite() {
    int valueSlot = freeSlot + 1;
    code.storeLocal(kind, valueSlot);
    ShadowFields.emitLoad(dupReceiverIfAny(), field);
    if (allowsStaleReads) {
      code.astore(freeSlot);
      dupReceiverIfAny().fieldAccess(isStatic ? Opcode.GETSTATIC : Opcode.GETFIELD, field.field());
      HookEmitter.box(code, kind);
      HookEmitter.call(code.aload(freeSlot), "saveOldValue");
      code.aload(freeSlot);
    }
    HookEmitter.call(code, "writeField", site.register(qualifiedName()));
    code.loadLocal(kind, valueSlot).with(field);
  }

  /** The hook must follow the read, or another thread could write in between. */
  private void emitVolatileRead() {
    if (isStatic) {
      ShadowFields.emitLoad(code.with(field), field).aconst_null();
    } else {
      code.dup().astore(freeSlot).with(field);
      ShadowFields.emitLoad(code.aload(freeSlot), field).aload(freeSlot);
    }
    HookEmitter.call(code, "afterVolatileRead");
  }

  private void emitVolatileWrite() {
    code.storeLocal(kind, freeSlot);
    if (isStatic) {
      ShadowFields.emitLoad(code, field).aconst_null();
    } else {
      ShadowFields.emitLoad(code.dup().dup(), field).swap();
    }
    HookEmitter.call(code, "beforeVolatileWrite");
    code.loadLocal(kind, freeSlot).with(field);
  }
}
