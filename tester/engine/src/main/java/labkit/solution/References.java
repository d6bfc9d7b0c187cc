package labkit.solution;

import java.lang.classfile.Attributes;
import java.lang.classfile.BootstrapMethodEntry;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.attribute.InnerClassInfo;
import java.lang.classfile.attribute.InnerClassesAttribute;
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
 * Finds the classes and members that a class file refers to, and the source lines that use them.
 * Constant pool entries that no instruction uses, such as supertypes, are reported without a line.
 */
final class References {

  private final ClassModel model;
  private final ObjIntConsumer<String> classVisitor;
  private final ObjIntConsumer<MemberReference> memberVisitor;

  /** The entries already reported with a line number, which the scan of the pool skips. */
  private final Set<PoolEntry> visitedInCode = new HashSet<>();

  private int line;

  private References(
      ClassModel model,
      ObjIntConsumer<String> classVisitor,
      ObjIntConsumer<MemberReference> memberVisitor) {
    this.model = model;
    this.classVisitor = classVisitor;
    this.memberVisitor = memberVisitor;
  }

  /** Reports each reference with its line number, which is 0 if unknown. */
  static void visit(
      ClassModel model,
      ObjIntConsumer<String> classVisitor,
      ObjIntConsumer<MemberReference> memberVisitor) {
    References references = new References(model, classVisitor, memberVisitor);
    model.methods().forEach(method -> method.code().ifPresent(references::visitCode));
    references.visitPool();
  }

  private void visitCode(CodeModel code) {
    line = 0;
    // Catch types are listed before the code, but belong to the first line of their handler.
    Map<Label, List<ClassEntry>> catchTypes = new HashMap<>();
    List<ClassEntry> pendingCatchTypes = new ArrayList<>();
    for (CodeElement element : code) {
      if (element instanceof Instruction) {
        pendingCatchTypes.forEach(this::visit);
        pendingCatchTypes.clear();
      }
      switch (element) {
        case LineNumber number -> line = number.line();
        case LabelTarget target ->
            pendingCatchTypes.addAll(catchTypes.getOrDefault(target.label(), List.of()));
        case InvokeInstruction call -> visit(call.method());
        case FieldInstruction access -> visit(access.field());
        case InvokeDynamicInstruction call -> visit(call.invokedynamic());
        case LoadConstantInstruction load -> visit(load.constantEntry());
        case TypeCheckInstruction check -> visit(check.type());
        case NewObjectInstruction allocation -> visit(allocation.className());
        case NewReferenceArrayInstruction allocation -> visit(allocation.componentType());
        case NewMultiArrayInstruction allocation -> visit(allocation.arrayType());
        case ExceptionCatch handler ->
            catchTypes
                .computeIfAbsent(handler.handler(), _ -> new ArrayList<>())
                .addAll(handler.catchType().stream().toList());
        default -> {}
      }
    }
  }

  private void visitPool() {
    line = 0;
    // Skip the classes that InnerClasses lists (any nested class mentioned, and its outer class),
    // unless they are supertypes. Their uses in code have already been reported.
    Set<String> innerOrOuter = new HashSet<>();
    for (InnerClassesAttribute attribute : model.findAttributes(Attributes.innerClasses())) {
      for (InnerClassInfo each : attribute.classes()) {
        innerOrOuter.add(each.innerClass().asInternalName());
        each.outerClass().ifPresent(outer -> innerOrOuter.add(outer.asInternalName()));
      }
    }
    model.superclass().ifPresent(supertype -> innerOrOuter.remove(supertype.asInternalName()));
    model.interfaces().forEach(supertype -> innerOrOuter.remove(supertype.asInternalName()));
    ConstantPool pool = model.constantPool();
    for (PoolEntry entry : pool) {
      boolean isOnlyForNesting =
          entry instanceof ClassEntry named && innerOrOuter.contains(named.asInternalName());
      if (!visitedInCode.contains(entry) && !isOnlyForNesting) {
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
      visitedInCode.add(entry);
    }
    switch (entry) {
      case ClassEntry named ->
          SolutionClasses.elementType(named.asInternalName())
              .ifPresent(name -> classVisitor.accept(name, line));
      case MemberRefEntry member -> {
        if (line > 0) {
          visitedInCode.add(member.owner());
        }
        memberVisitor.accept(MemberReference.of(member), line);
      }
      case MethodHandleEntry handle -> visit(handle.reference());
      case DynamicConstantPoolEntry dynamic -> visit(dynamic.bootstrap());
      default -> {}
    }
  }
}
