package labkit.grader.student;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Interfaces;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Superclass;
import java.lang.classfile.attribute.LineNumberInfo;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.grader.grades.ShortHash;
import org.jspecify.annotations.Nullable;

/** What {@link CodeFingerprints} needs to know about one class file. Not thread-safe. */
final class CompiledClass {

  /** Stack maps follow from the code, and computing them again would need the class hierarchy. */
  private static final ClassFile WITHOUT_LINES =
      ClassFile.of(
          ClassFile.LineNumbersOption.DROP_LINE_NUMBERS,
          ClassFile.StackMapsOption.DROP_STACK_MAPS,
          ClassFile.ConstantPoolSharingOption.NEW_POOL);

  /** Prefixes of the JDK members through which code can find a class by name, or see its lines. */
  private static final List<String> INTROSPECTION =
      List.of(
          "java/lang/Class.forName",
          "java/lang/Class.getClassLoader",
          "java/lang/Class.getResource",
          "java/lang/ClassLoader.",
          "java/lang/StackTraceElement.",
          "java/lang/StackWalker",
          "java/lang/invoke/MethodHandles$Lookup.find",
          "java/util/ServiceLoader.",
          "java/util/logging/Formatter.",
          "java/util/logging/SimpleFormatter.");

  private final byte[] bytes;
  private final ClassModel model;
  private final Set<String> mentionedNames = new HashSet<>();
  private boolean introspects;
  private @Nullable String codeHash;

  CompiledClass(byte[] bytes) {
    this.bytes = bytes;
    model = WITHOUT_LINES.parse(bytes);
    for (PoolEntry entry : model.constantPool()) {
      switch (entry) {
        case Utf8Entry text -> addNamesIn(text.stringValue());
        case MemberRefEntry member -> introspects |= isIntrospection(member);
        default -> {}
      }
    }
  }

  /** A class's name can stand alone, with dots or slashes, or follow an L in a descriptor. */
  private void addNamesIn(String text) {
    mentionedNames.add(text.replace('.', '/'));
    int end = text.length();
    for (int i = end - 1; i >= 0; i--) {
      switch (text.charAt(i)) {
        case ';', '<' -> end = i;
        case 'L' -> mentionedNames.add(text.substring(i + 1, end));
        default -> {}
      }
    }
  }

  private static boolean isIntrospection(MemberRefEntry member) {
    String name = member.name().stringValue();
    String fullName = member.owner().asInternalName() + "." + name;
    // Without an argument, it prints to System.err, which a graded run discards.
    return (name.equals("printStackTrace") && !member.type().equalsString("()V"))
        || name.equals("getStackTrace")
        || INTROSPECTION.stream().anyMatch(fullName::startsWith);
  }

  /** Such as {@code raft/Raft$Entry}. */
  String name() {
    return model.thisClass().asInternalName();
  }

  /** Every class that the file names anywhere, among other strings. */
  Set<String> mentionedNames() {
    return mentionedNames;
  }

  /** Whether it might use a class that it does not name, or act on its own line numbers. */
  boolean introspects() {
    return introspects;
  }

  Optional<String> sourceFile() {
    return model.findAttribute(Attributes.sourceFile()).map(it -> it.sourceFile().stringValue());
  }

  byte[] bytes() {
    return bytes;
  }

  /**
   * Covers everything but line numbers. Even a local variable's name counts, because it can appear
   * in the message of a NullPointerException.
   */
  String codeHash() {
    if (codeHash == null) {
      ClassTransform rebuild = ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL);
      codeHash = hashWithClassOrder(WITHOUT_LINES.transformClass(model, rebuild));
    }
    return codeHash;
  }

  /** Covers what happens when the class is initialized, if {@link #initializesAlone} holds. */
  String initializationHash() {
    return hashWithClassOrder(
        WITHOUT_LINES.transformClass(
            model,
            ClassTransform.dropping(element -> !affectsInitialization(element))
                .andThen(ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL))));
  }

  /** The simulator initializes classes in the order in which the constant pools list them. */
  private String hashWithClassOrder(byte[] rebuilt) {
    ShortHash hash = new ShortHash().add(rebuilt).add(Integer.toString(model.flags().flagsMask()));
    for (PoolEntry entry : model.constantPool()) {
      if (entry instanceof ClassEntry type && !type.asInternalName().startsWith("java/")) {
        hash.add(type.asInternalName());
      }
    }
    return hash.toString();
  }

  private static boolean affectsInitialization(ClassElement element) {
    return switch (element) {
      case Superclass _, Interfaces _ -> true;
      case FieldModel field ->
          field.flags().has(AccessFlag.STATIC)
              && field.findAttribute(Attributes.constantValue()).isEmpty();
      case MethodModel method -> isInitializer(method);
      default -> false;
    };
  }

  private static boolean isInitializer(MethodModel method) {
    return method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME);
  }

  /** Whether its static initializer, if it has one, can run no other code of these classes. */
  boolean initializesAlone(Set<String> classes) {
    return model.methods().stream()
        .filter(CompiledClass::isInitializer)
        .flatMap(method -> method.code().stream())
        .flatMap(CodeModel::elementStream)
        // When an interface is initialized depends on whether it has default methods.
        .noneMatch(it -> model.flags().has(AccessFlag.INTERFACE) || mayReach(it, classes));
  }

  private boolean mayReach(CodeElement element, Set<String> classes) {
    return switch (element) {
      case InvokeInstruction call -> classes.contains(call.owner().asInternalName());
      case FieldInstruction field ->
          classes.contains(field.owner().asInternalName())
              && !field.owner().asInternalName().equals(name());
      case ConstantInstruction constant ->
          switch (constant.constantValue()) {
            case Number _, String _ -> false;
            // Whoever gets a class can run its code by reflection.
            case ClassDesc type ->
                type.isArray() || classes.contains(type.descriptorString().replaceAll("^L|;$", ""));
            default -> true;
          };
      case InvokeDynamicInstruction _ -> true;
      default -> false;
    };
  }

  /**
   * Adds which instructions share a source line, but not that line's number.
   *
   * @param idByLine numbers the lines of all classes in order of appearance
   */
  void addLineGroups(ShortHash hash, Map<String, Integer> idByLine) {
    String file = sourceFile().orElse("");
    StringBuilder groups = new StringBuilder();
    for (MethodModel method : model.methods()) {
      List<LineNumberInfo> lines =
          method.code().stream()
              .flatMap(code -> code.findAttributes(Attributes.lineNumberTable()).stream())
              .flatMap(table -> table.lineNumbers().stream())
              .toList();
      for (LineNumberInfo line : lines) {
        int id = idByLine.computeIfAbsent(file + ":" + line.lineNumber(), _ -> idByLine.size());
        groups.append(line.startPc()).append('=').append(id).append(' ');
      }
      groups.append(';');
    }
    hash.add(groups.toString());
  }
}
