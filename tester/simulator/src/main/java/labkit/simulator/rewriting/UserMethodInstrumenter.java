package labkit.simulator.rewriting;

import java.lang.classfile.Attributes;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.util.List;
import java.util.Optional;
import labkit.simulator.hooks.AccessSite;
import labkit.usercode.MethodReferenceRewriter;

/** Adds race detection hooks to a method of a solution or test, through {@link HookEmitter}. */
final class UserMethodInstrumenter implements CodeTransform {

  private static final String NO_FIELD = "";
  private static final ClassDesc STRING_CONCAT_FACTORY =
      ClassDesc.of("java.lang.invoke.StringConcatFactory");

  private final RewrittenClass type;
  private final MethodReferenceRewriter references;

  /** The first local variable that the method does not use. */
  private final int freeSlot;

  private final boolean isStaticInitializer;
  private AccessSite site; // the current source line; register() gives it an ID for the hooks

  /** True in a constructor until it calls super(...) or this(...). */
  private boolean isBeforeSuperCall;

  /**
   * The objects of this class or its superclass that have been allocated but not constructed, as in
   * {@code super(new Base())}. Their constructor calls look just like super(...) or this(...).
   */
  private int pendingAllocations;

  UserMethodInstrumenter(
      RewrittenClass type, MethodReferenceRewriter references, String method, int freeSlot) {
    this.type = type;
    this.references = references;
    this.freeSlot = freeSlot;
    String file =
        type.model()
            .findAttribute(Attributes.sourceFile())
            .map(attribute -> attribute.sourceFile().stringValue())
            .orElse(type.name());
    site = new AccessSite(NO_FIELD, file, 0, type.name(), method);
    isBeforeSuperCall = method.equals(ConstantDescs.INIT_NAME);
    isStaticInitializer = method.equals(ConstantDescs.CLASS_INIT_NAME);
  }

  @Override
  public void atStart(CodeBuilder code) {
    if (isStaticInitializer) {
      HookEmitter.call(code, "onInitializerStart");
    }
  }

  @Override
  public void accept(CodeBuilder code, CodeElement element) {
    switch (element) {
      case InvokeInstruction call -> emitCall(code, call);
      case InvokeDynamicInstruction lambda
          when !lambda.bootstrapMethod().owner().equals(STRING_CONCAT_FACTORY) ->
          references.emitRedirected(code, lambda, site.line(), this::hookedBody);
      // Before super(...), no other thread can see the object, and the JVM lets no hook receive it.
      case FieldInstruction field when !(isBeforeSuperCall && FieldInstrumenter.isWrite(field)) ->
          new FieldInstrumenter(type, code, field, site, freeSlot).emit();
      default -> {
        emitBefore(code, element);
        code.with(element);
      }
    }
  }

  /** Emits the hooks that precede an otherwise unchanged instruction. */
  private void emitBefore(CodeBuilder code, CodeElement element) {
    switch (element) {
      case LineNumber line -> site = site.atLine(line.line());
      case NewObjectInstruction allocation when mayBeSuperOrThis(allocation.className()) ->
          pendingAllocations++;
      case ReturnInstruction _ when isStaticInitializer ->
          HookEmitter.call(code, "onInitializerEnd");
      case InvokeDynamicInstruction concatenation ->
          CallInstrumenter.emitToStringHooks(code, concatenation.typeSymbol(), site, freeSlot);
      case ArrayLoadInstruction _ ->
          HookEmitter.call(code.dup2(), "readArrayElement", site.register(NO_FIELD));
      case ArrayStoreInstruction store -> {
        TypeKind kind = store.typeKind().asLoadable();
        code.storeLocal(kind, freeSlot);
        HookEmitter.call(code.dup2(), "writeArrayElement", site.register(NO_FIELD));
        code.loadLocal(kind, freeSlot);
      }
      default -> {}
    }
  }

  private void emitCall(CodeBuilder code, InvokeInstruction call) {
    if (call.name().equalsString(ConstantDescs.INIT_NAME) && mayBeSuperOrThis(call.owner())) {
      isBeforeSuperCall = pendingAllocations > 0;
      pendingAllocations = Math.max(0, pendingAllocations - 1);
    }
    new CallInstrumenter(code, call, site, freeSlot)
        .emit(type.classes().ancestors(call.owner().asSymbol()));
  }

  /** Whether a constructor call on this class could be the pending super(...) or this(...). */
  private boolean mayBeSuperOrThis(ClassEntry other) {
    return isBeforeSuperCall
        && (other.equals(type.model().thisClass())
            || type.model().superclass().filter(other::equals).isPresent());
  }

  /** The bridge method body for a reference like {@code list::add}; empty if it needs no hooks. */
  private Optional<MethodReferenceRewriter.Body> hookedBody(DirectMethodHandleDesc method) {
    AccessSite here = site;
    List<String> ancestors = type.classes().ancestors(method.owner());
    boolean needsHooks =
        switch (method.kind()) {
          case VIRTUAL, INTERFACE_VIRTUAL, STATIC, INTERFACE_STATIC ->
              CallInstrumenter.mayNeedHooks(ancestors, method.methodName());
          case CONSTRUCTOR -> ancestors.stream().limit(1).anyMatch(CollectionMethods::isCollection);
          default -> false;
        };
    return needsHooks
        ? Optional.of((code, call, firstFreeSlot) ->
            new CallInstrumenter(code, call, here, firstFreeSlot).emit(ancestors))
        : Optional.empty();
  }
}
