package labkit.simulator.rewriting;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.util.OptionalInt;
import labkit.simulator.hooks.AccessSite;

/** Adds an access to a field, with the hooks of the race detector. */
final class FieldInstrumenter {

  private final ClassFiles classes;
  private final CodeBuilder code;
  private final FieldInstruction field;
  private final AccessSite site;
  private final int free;
  private final TypeKind kind;
  private final boolean isStatic;

  /** Whether reads of plain fields may find old values. */
  private final boolean findsOldValues;

  /**
   * @param free the first local variable that is free
   */
  FieldInstrumenter(
      RewrittenClass type, CodeBuilder code, FieldInstruction field, AccessSite site, int free) {
    this.code = code;
    this.field = field;
    this.site = site;
    this.free = free;
    classes = type.classes();
    kind = TypeKind.from(field.typeSymbol()).asLoadable();
    isStatic = field.opcode() == Opcode.GETSTATIC || field.opcode() == Opcode.PUTSTATIC;
    findsOldValues = type.goal() == RewritingGoal.RACES_AND_OLD_VALUES;
  }

  static boolean writes(FieldInstruction field) {
    return field.opcode() == Opcode.PUTFIELD || field.opcode() == Opcode.PUTSTATIC;
  }

  void emit() {
    if (writes(field) && namesItsValue()) {
      HookEmitter.call(code.dup(), "nameAfterField", name());
    }
    OptionalInt flags = classes.flagsIfRacing(field);
    boolean isVolatile = (flags.orElse(0) & ClassFile.ACC_VOLATILE) != 0;
    if (flags.isEmpty()) {
      code.with(field);
    } else if (isVolatile && writes(field)) {
      writeVolatile();
    } else if (isVolatile) {
      readVolatile();
    } else if (writes(field)) {
      write();
    } else {
      read();
    }
  }

  private String name() {
    return field.owner().asSymbol().displayName().replace('$', '.') + "." + field.name();
  }

  /** Whether the stored object is named after the field: it may have no other name for a report. */
  private boolean namesItsValue() {
    String type = field.type().stringValue();
    return (type.startsWith("[")
            || type.startsWith("Ljava/util/")
            || type.equals("Ljava/lang/Object;"))
        && classes.isUsers(field.owner().asInternalName());
  }

  /** Pushes the object of an instance field again, which is on top of the stack. */
  private CodeBuilder objectAgain() {
    return isStatic ? code : code.dup();
  }

  private void read() {
    VariableFields.get(objectAgain(), field, isStatic);
    if (findsOldValues) {
      code.dup().astore(free);
    }
    HookEmitter.call(code, "readField", site.register(name()));
    code.with(field);
    if (findsOldValues) {
      HookEmitter.box(code, kind);
      HookEmitter.call(code.aload(free), "mayFindOldValue");
      HookEmitter.unbox(code, kind, field.typeSymbol());
    }
  }

  private void write() {
    int value = free + 1;
    code.storeLocal(kind, value);
    VariableFields.get(objectAgain(), field, isStatic);
    if (findsOldValues) {
      code.astore(free);
      objectAgain().fieldAccess(isStatic ? Opcode.GETSTATIC : Opcode.GETFIELD, field.field());
      HookEmitter.box(code, kind);
      HookEmitter.call(code.aload(free), "keepOldValue");
      code.aload(free);
    }
    HookEmitter.call(code, "writeField", site.register(name()));
    code.loadLocal(kind, value).with(field);
  }

  /** The hook comes after the read: before it, another thread could still write. */
  private void readVolatile() {
    if (isStatic) {
      VariableFields.get(code.with(field), field, true).aconst_null();
    } else {
      code.dup().astore(free).with(field);
      VariableFields.get(code.aload(free), field, false).aload(free);
    }
    HookEmitter.call(code, "volatileRead");
  }

  private void writeVolatile() {
    code.storeLocal(kind, free);
    if (isStatic) {
      VariableFields.get(code, field, true).aconst_null();
    } else {
      VariableFields.get(code.dup().dup(), field, false).swap();
    }
    HookEmitter.call(code, "volatileWrite");
    code.loadLocal(kind, free).with(field);
  }
}
