package labkit.solution;

import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.reflect.AccessFlag;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import labkit.Resources;
import labkit.files.FileTree;

/** Resolves classes and members of a solution, the JDK and the kit, without loading any class. */
final class SolutionClasses {

  private static final String OBJECT = "java/lang/Object";

  private final Map<String, ClassModel> solutionClasses = new HashMap<>();
  private final Map<String, Optional<ClassModel>> externalClasses = new HashMap<>();

  SolutionClasses(List<ClassModel> classes) {
    classes.forEach(model -> solutionClasses.put(model.thisClass().asInternalName(), model));
  }

  /** Parses the class files in a folder, in path order. */
  static List<ClassModel> readAll(Path folder) throws IOException {
    List<ClassModel> classes = new ArrayList<>();
    for (Path file : FileTree.files(folder)) {
      if (file.toString().endsWith(".class")) {
        classes.add(ClassFile.of().parse(file));
      }
    }
    return classes;
  }

  boolean isInSolution(String internalName) {
    return solutionClasses.containsKey(internalName);
  }

  /** An array resolves to Object, from which it inherits its methods. */
  Optional<ClassModel> find(String internalName) {
    if (internalName.startsWith("[")) {
      return find(OBJECT);
    }
    ClassModel model = solutionClasses.get(internalName);
    return model != null
        ? Optional.of(model)
        : externalClasses.computeIfAbsent(internalName, SolutionClasses::read);
  }

  private static Optional<ClassModel> read(String internalName) {
    return Resources.bytes(internalName + ".class").map(ClassFile.of()::parse);
  }

  /** The internal names of the classes that a class refers to. */
  static Stream<String> usedBy(ClassModel model) {
    return StreamSupport.stream(model.constantPool().spliterator(), false)
        .flatMap(entry ->
            entry instanceof ClassEntry used ? Stream.of(used.asInternalName()) : Stream.empty());
  }

  /** Finds a member's declaring class as the JVM does: its owner, superclasses, then interfaces. */
  Optional<ClassModel> resolve(MemberReference member) {
    return resolveInSuperclasses(member)
        .or(() -> firstDeclaring(member, interfacesOf(member.owner())));
  }

  Optional<ClassModel> resolveInSuperclasses(MemberReference member) {
    return firstDeclaring(member, classAndSuperclasses(member.owner()));
  }

  private static Optional<ClassModel> firstDeclaring(
      MemberReference member, List<ClassModel> classes) {
    return classes.stream().filter(it -> flags(it, member).findAny().isPresent()).findFirst();
  }

  private List<ClassModel> classAndSuperclasses(String internalName) {
    List<ClassModel> chain = new ArrayList<>();
    Optional<ClassModel> next = find(internalName);
    while (next.isPresent() && !chain.contains(next.get())) {
      chain.add(next.get());
      next = next.get().superclass().flatMap(supertype -> find(supertype.asInternalName()));
    }
    return chain;
  }

  /** Whether the first class is the second, or extends or implements it. */
  boolean isSubtype(String internalName, String supertype) {
    return Stream.concat(
            classAndSuperclasses(internalName).stream(), interfacesOf(internalName).stream())
        .anyMatch(model -> model.thisClass().name().equalsString(supertype));
  }

  List<ClassModel> interfacesOf(String internalName) {
    Set<ClassModel> found = new LinkedHashSet<>();
    classAndSuperclasses(internalName).forEach(model -> addInterfaces(model, found));
    return List.copyOf(found);
  }

  private void addInterfaces(ClassModel model, Set<ClassModel> found) {
    for (ClassEntry supertype : model.interfaces()) {
      find(supertype.asInternalName())
          .filter(found::add)
          .ifPresent(parent -> addInterfaces(parent, found));
    }
  }

  static boolean isAccessible(ClassModel model, MemberReference member) {
    return flags(model, member)
        .anyMatch(flags -> flags.has(AccessFlag.PUBLIC) || flags.has(AccessFlag.PROTECTED));
  }

  /** The member's access flags; empty if the class does not declare it. */
  private static Stream<AccessFlags> flags(ClassModel model, MemberReference member) {
    return member.isField()
        ? model.fields().stream()
            .filter(field ->
                field.fieldName().equalsString(member.name())
                    && field.fieldType().equalsString(member.descriptor()))
            .map(FieldModel::flags)
        : model.methods().stream()
            .filter(method ->
                method.methodName().equalsString(member.name())
                    && (method.methodType().equalsString(member.descriptor())
                        || isSignaturePolymorphic(model, method)))
            .map(MethodModel::flags);
  }

  /** Whether the method can be called with any descriptor (JVMS §2.9.3). */
  private static boolean isSignaturePolymorphic(ClassModel model, MethodModel method) {
    return Set.of("java/lang/invoke/VarHandle", "java/lang/invoke/MethodHandle")
            .contains(model.thisClass().asInternalName())
        && method.flags().has(AccessFlag.NATIVE);
  }

  /** An array's element class, or the class itself if it is not an array; empty for primitives. */
  static Optional<String> elementType(String internalName) {
    String element = internalName.replaceFirst("^\\[+", "");
    if (element.equals(internalName)) {
      return Optional.of(internalName);
    }
    return element.startsWith("L")
        ? Optional.of(element.substring(1, element.length() - 1))
        : Optional.empty();
  }
}
