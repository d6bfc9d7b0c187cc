package labkit.solution;

import java.lang.classfile.Attributes;
import java.lang.classfile.BootstrapMethodEntry;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.ConstantPool;
import java.lang.classfile.constantpool.DynamicConstantPoolEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.ConstantInstruction.LoadConstantInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjIntConsumer;

/**
 * Finds what a class file refers to: each entry of its constant pool, with the lines of the code
 * that use it. Entries that no code uses are included, without a line.
 */
final class References {

  private final ClassModel model;
  private final ObjIntConsumer<String> names;
  private final ObjIntConsumer<MemberReference> uses;
  private final Set<PoolEntry> withLine = new HashSet<>();
  private int line;

  private References(
      ClassModel model, ObjIntConsumer<String> names, ObjIntConsumer<MemberReference> uses) {
    this.model = model;
    this.names = names;
    this.uses = uses;
  }

  /** Visits all references of a class, with their lines; line 0 if it is unknown. */
  static void visit(
      ClassModel model, ObjIntConsumer<String> names, ObjIntConsumer<MemberReference> uses) {
    References references = new References(model, names, uses);
    model.methods().forEach(method -> method.code().ifPresent(references::visitCode));
    references.line = 0;
    references.visitPool();
  }

  private void visitCode(CodeModel code) {
    line = 0;
    // Types that are caught come before the code, but have the line in which their handler begins.
    Map<Label, List<ClassEntry>> caught = new HashMap<>();
    List<ClassEntry> begun = new ArrayList<>();
    for (CodeElement element : code) {
      if (element instanceof Instruction) {
        begun.forEach(this::visit);
        begun.clear();
      }
      switch (element) {
        case LineNumber number -> line = number.line();
        case LabelTarget place -> begun.addAll(caught.getOrDefault(place.label(), List.of()));
        case InvokeInstruction call -> visit(call.method());
        case FieldInstruction access -> visit(access.field());
        case InvokeDynamicInstruction call -> visit(call.invokedynamic());
        case LoadConstantInstruction load -> visit(load.constantEntry());
        case TypeCheckInstruction check -> visit(check.type());
        case NewObjectInstruction made -> visit(made.className());
        case NewReferenceArrayInstruction made -> visit(made.componentType());
        case NewMultiArrayInstruction made -> visit(made.arrayType());
        case ExceptionCatch handler ->
            handler
                .catchType()
                .ifPresent(type ->
                    caught.computeIfAbsent(handler.handler(), _ -> new ArrayList<>()).add(type));
        default -> {}
      }
    }
  }

  private void visitPool() {
    // Classes that are named only because they are nested in this one or around it.
    Set<String> nested = new HashSet<>();
    model
        .findAttribute(Attributes.innerClasses())
        .ifPresent(attribute ->
            attribute
                .classes()
                .forEach(each -> {
                  nested.add(each.innerClass().asInternalName());
                  each.outerClass().ifPresent(outer -> nested.add(outer.asInternalName()));
                }));
    model.superclass().ifPresent(above -> nested.remove(above.asInternalName()));
    model.interfaces().forEach(above -> nested.remove(above.asInternalName()));
    ConstantPool pool = model.constantPool();
    for (PoolEntry entry : pool) {
      boolean isOnlyNested =
          entry instanceof ClassEntry named && nested.contains(named.asInternalName());
      if (!withLine.contains(entry) && !isOnlyNested) {
        visit(entry);
      }
    }
    for (int i = 0; i < pool.bootstrapMethodCount(); i++) {
      visit(pool.bootstrapMethodEntry(i));
    }
  }

  private void visit(BootstrapMethodEntry bootstrap) {
    visit(bootstrap.bootstrapMethod());
    bootstrap.arguments().forEach(this::visit);
  }

  private void visit(PoolEntry entry) {
    if (line > 0) {
      withLine.add(entry);
    }
    switch (entry) {
      case ClassEntry named ->
          SolutionClasses.element(named.asInternalName())
              .ifPresent(name -> names.accept(name, line));
      case MemberRefEntry member -> {
        if (line > 0) {
          withLine.add(member.owner());
        }
        uses.accept(MemberReference.of(member), line);
      }
      case MethodHandleEntry handle -> visit(handle.reference());
      case DynamicConstantPoolEntry dynamic -> visit(dynamic.bootstrap());
      default -> {}
    }
  }
}
