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
import labkit.MethodReferences;
import labkit.simulator.hooks.AccessSite;

/** Adds the hooks of the race detector to one method of the user's code. */
final class UserMethodInstrumenter implements CodeTransform {

  private static final ClassDesc CONCATENATION =
      ClassDesc.of("java.lang.invoke.StringConcatFactory");

  private final RewrittenClass type;
  private final MethodReferences references;
  private final int free;
  private final boolean isInitializer;
  private AccessSite site;

  /**
   * In a constructor: whether super(...) or this(...) is still to be called, and how many other
   * objects of these classes are being made.
   */
  private boolean isUnderConstruction;

  private int unfinished;

  /**
   * @param free the first local variable that is free
   */
  UserMethodInstrumenter(
      RewrittenClass type, MethodReferences references, String method, int free) {
    this.type = type;
    this.references = references;
    this.free = free;
    String file =
        type.model()
            .findAttribute(Attributes.sourceFile())
            .map(attribute -> attribute.sourceFile().stringValue())
            .orElse(type.name());
    site = new AccessSite("", file, 0, type.name(), method);
    isUnderConstruction = method.equals(ConstantDescs.INIT_NAME);
    isInitializer = method.equals(ConstantDescs.CLASS_INIT_NAME);
  }

  @Override
  public void atStart(CodeBuilder code) {
    if (isInitializer) {
      HookEmitter.call(code, "initializerBegins");
    }
  }

  @Override
  public void accept(CodeBuilder code, CodeElement element) {
    switch (element) {
      case InvokeInstruction call -> call(code, call);
      case InvokeDynamicInstruction link
          when !link.bootstrapMethod().owner().equals(CONCATENATION) ->
          references.write(code, link, site.line(), this::withHooks);
      case FieldInstruction field when !(isUnderConstruction && FieldInstrumenter.writes(field)) ->
          // Under construction, no other thread can see the object yet, nor any method.
          new FieldInstrumenter(type, code, field, site, free).emit();
      default -> {
        before(code, element);
        code.with(element);
      }
    }
  }

  /** Adds what comes before an element that stays as it is. */
  private void before(CodeBuilder code, CodeElement element) {
    switch (element) {
      case LineNumber line -> site = site.atLine(line.line());
      case NewObjectInstruction made when isConstructed(made.className()) -> unfinished++;
      case ReturnInstruction _ when isInitializer -> HookEmitter.call(code, "initializerEnds");
      case InvokeDynamicInstruction concatenation ->
          CallInstrumenter.reportTextArguments(code, concatenation.typeSymbol(), site, free);
      case ArrayLoadInstruction _ ->
          HookEmitter.call(code.dup2(), "readArrayElement", site.register(""));
      case ArrayStoreInstruction store -> {
        TypeKind kind = store.typeKind().asLoadable();
        code.storeLocal(kind, free);
        HookEmitter.call(code.dup2(), "writeArrayElement", site.register(""));
        code.loadLocal(kind, free);
      }
      default -> {}
    }
  }

  private void call(CodeBuilder code, InvokeInstruction call) {
    if (call.name().equalsString(ConstantDescs.INIT_NAME) && isConstructed(call.owner())) {
      isUnderConstruction = unfinished > 0;
      unfinished = Math.max(0, unfinished - 1);
    }
    new CallInstrumenter(code, call, site, free)
        .emit(type.classes().ancestors(call.owner().asSymbol()));
  }

  /** Whether super(...) or this(...) is still to be called, and may be a constructor of a class. */
  private boolean isConstructed(ClassEntry other) {
    return isUnderConstruction
        && (other.equals(type.model().thisClass())
            || type.model().superclass().filter(other::equals).isPresent());
  }

  /**
   * The body of a method that replaces a reference such as {@code list::add}, if it needs hooks.
   */
  private Optional<MethodReferences.Body> withHooks(DirectMethodHandleDesc method) {
    AccessSite here = site;
    return switch (method.kind()) {
      case VIRTUAL, INTERFACE_VIRTUAL, STATIC, INTERFACE_STATIC -> {
        List<String> owners = type.classes().ancestors(method.owner());
        yield owners.stream().anyMatch(CallInstrumenter::isOfInterest)
            ? Optional.of(
                (code, call, first) -> new CallInstrumenter(code, call, here, first).emit(owners))
            : Optional.empty();
      }
      default -> Optional.empty();
    };
  }
}
