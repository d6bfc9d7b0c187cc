package labkit.simulator.rewriting;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import labkit.simulator.hooks.InitializerHooks;

/**
 * Gives a class a copy of its static initializer, which {@link StaticState} or {@link
 * InitializerHooks} can rerun. The copy first zeroes the static fields that it can reassign.
 */
final class StaticInitializerCopy {

  private static final ClassDesc STATIC_STATE = StaticState.class.describeConstable().orElseThrow();
  private static final MethodTypeDesc RENEW_DESCRIPTOR =
      MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object, ConstantDescs.CD_Object);

  final boolean hasStaticState;

  private final RewrittenClass type;
  private final ClassModel model;
  private final ClassDesc self;

  private final Set<String> finalFieldNames;

  /**
   * The class's ID if {@link InitializerHooks} resets it on first use in each run; empty if {@link
   * StaticState} resets it when a run starts.
   */
  private final OptionalInt lazyResetId;

  StaticInitializerCopy(RewrittenClass type) {
    this.type = type;
    model = type.model();
    lazyResetId =
        type.classes().resetsStaticsOnFirstUse()
            ? OptionalInt.of(InitializerHooks.idOf(type.name()))
            : OptionalInt.empty();
    self = model.thisClass().asSymbol();
    finalFieldNames =
        model.fields().stream()
            .filter(this::mustStayFinal)
            .map(field -> field.fieldName().stringValue())
            .collect(Collectors.toSet());
    hasStaticState = hasInitializer() || model.fields().stream().anyMatch(this::isAssignable);
  }

  private boolean hasInitializer() {
    return model.methods().stream()
        .anyMatch(method -> method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME));
  }

  /**
   * Whether a static field must keep its final modifier, so that the copy cannot reassign it. The
   * JVM caches enum constants, and an interface's fields must be final.
   */
  boolean mustStayFinal(FieldModel field) {
    return model.flags().has(AccessFlag.INTERFACE)
        || field.flags().has(AccessFlag.ENUM)
        || (model.flags().has(AccessFlag.ENUM) && field.flags().has(AccessFlag.SYNTHETIC));
  }

  /** Adds the initializer and its copy to the class, with rewritten instructions. */
  void rewrite(ClassBuilder builder, CodeModel original, Supplier<CodeTransform> instructions) {
    addCopyAndInitializer(
        builder,
        code -> code.transform(original, instructions.get().andThen(this::resetFinalFields)),
        code -> code.transform(original, instructions.get().andThen(reportCompletion())));
  }

  /** Adds an initializer and its copy to a class that has static fields but no initializer. */
  void addIfMissing(ClassBuilder builder) {
    if (hasStaticState && !hasInitializer()) {
      Consumer<CodeBuilder> empty = CodeBuilder::return_;
      addCopyAndInitializer(builder, empty, code -> code.transforming(reportCompletion(), empty));
    }
  }

  private void addCopyAndInitializer(
      ClassBuilder builder, Consumer<CodeBuilder> copy, Consumer<CodeBuilder> initializer) {
    builder.withMethodBody(
        InitializerHooks.RESET_METHOD_NAME,
        ConstantDescs.MTD_void,
        ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC,
        code -> {
          clearFields(code);
          initializeSuperclasses(code);
          copy.accept(code);
        });
    builder.withMethodBody(
        ConstantDescs.CLASS_INIT_NAME,
        ConstantDescs.MTD_void,
        ClassFile.ACC_STATIC,
        code -> {
          if (lazyResetId.isEmpty()) {
            initializer.accept(code);
          } else if (finalFieldNames.isEmpty()) {
            HookEmitter.call(code, "onFirstUse", lazyResetId.getAsInt());
            code.return_();
          } else { // only the real initializer can assign final fields
            HookEmitter.call(code, "enterInitializer", lazyResetId.getAsInt());
            initializer.accept(code);
          }
        });
  }

  private void initializeSuperclasses(CodeBuilder code) {
    if (lazyResetId.isPresent()) {
      type.classes().ancestors(self).reversed().stream()
          .filter(name -> !name.equals(type.name()) && type.classes().isSimulated(name))
          .forEach(
              name -> HookEmitter.call(code, "ensureInitialized", InitializerHooks.idOf(name)));
    }
  }

  private boolean isAssignable(FieldModel field) {
    return field.flags().has(AccessFlag.STATIC)
        && !mustStayFinal(field)
        && field.findAttribute(Attributes.constantValue()).isEmpty();
  }

  private void clearFields(CodeBuilder code) {
    for (FieldModel field : model.fields()) {
      if (isAssignable(field)) {
        switch (TypeKind.from(field.fieldTypeSymbol()).asLoadable()) {
          case LONG -> code.lconst_0();
          case FLOAT -> code.fconst_0();
          case DOUBLE -> code.dconst_0();
          case REFERENCE -> code.aconst_null();
          default -> code.iconst_0();
        }
        code.putstatic(self, field.fieldName().stringValue(), field.fieldTypeSymbol());
      }
    }
  }

  /** Makes the original initializer tell the simulator when it has finished. */
  private CodeTransform reportCompletion() {
    return HookEmitter.beforeReturn(code ->
        lazyResetId.ifPresentOrElse(
            id -> HookEmitter.call(code, "exitInitializer", id),
            () -> HookEmitter.call(code, "onInitialized", self)));
  }

  /**
   * Where the initializer assigns a final field, the copy overwrites the existing object's contents
   * with the new one's ({@link StaticState#renew}), or discards a primitive value.
   */
  private void resetFinalFields(CodeBuilder code, CodeElement element) {
    if (!(element instanceof FieldInstruction field
        && field.opcode() == Opcode.PUTSTATIC
        && field.owner().asSymbol().equals(self)
        && finalFieldNames.contains(field.name().stringValue()))) {
      code.with(element);
    } else if (field.typeSymbol().isPrimitive()) {
      boolean isWide = TypeKind.from(field.typeSymbol()).slotSize() == 2;
      code.with(StackInstruction.of(isWide ? Opcode.POP2 : Opcode.POP));
    } else {
      code.getstatic(self, field.name().stringValue(), field.typeSymbol());
      code.invokestatic(STATIC_STATE, "renew", RENEW_DESCRIPTOR);
    }
  }
}
