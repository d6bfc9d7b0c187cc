package labkit.solution;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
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
import labkit.FileTree;

/**
 * The classes of a solution, and all that they can refer to: those of the JDK and the kit. They are
 * read, never loaded.
 */
final class SolutionClasses {

  private static final String OBJECT = "java/lang/Object";

  private final Map<String, ClassModel> own = new HashMap<>();

  private final Map<String, Optional<ClassModel>> others = new HashMap<>();

  SolutionClasses(List<ClassModel> classes) {
    classes.forEach(model -> own.put(model.thisClass().asInternalName(), model));
  }

  /** The classes in a folder, sorted by their files. */
  static List<ClassModel> in(Path folder) throws IOException {
    List<ClassModel> classes = new ArrayList<>();
    for (Path file : FileTree.files(folder)) {
      if (file.toString().endsWith(".class")) {
        classes.add(ClassFile.of().parse(file));
      }
    }
    return classes;
  }

  boolean isOwn(String internalName) {
    return own.containsKey(internalName);
  }

  /** A class by its internal name; for an array Object, which declares its methods. */
  Optional<ClassModel> find(String internalName) {
    if (internalName.startsWith("[")) {
      return find(OBJECT);
    }
    ClassModel mine = own.get(internalName);
    return mine != null
        ? Optional.of(mine)
        : others.computeIfAbsent(internalName, SolutionClasses::read);
  }

  private static Optional<ClassModel> read(String internalName) {
    try (InputStream in =
        SolutionClasses.class.getClassLoader().getResourceAsStream(internalName + ".class")) {
      return in == null ? Optional.empty() : Optional.of(ClassFile.of().parse(in.readAllBytes()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The class that declares a member, as the JVM would find it: in the class itself, in those that
   * it extends, then in its interfaces.
   */
  Optional<ClassModel> declaring(MemberReference member) {
    List<ClassModel> chain = chain(member.owner());
    return Stream.concat(chain.stream(), interfaces(chain).stream())
        .filter(model -> declares(model, member))
        .findFirst();
  }

  /** The class that declares a member, without looking at interfaces. */
  Optional<ClassModel> declaringClass(MemberReference member) {
    return chain(member.owner()).stream().filter(model -> declares(model, member)).findFirst();
  }

  private List<ClassModel> chain(String internalName) {
    List<ClassModel> chain = new ArrayList<>();
    Optional<ClassModel> next = find(internalName);
    while (next.isPresent() && !chain.contains(next.get())) {
      chain.add(next.get());
      next = next.get().superclass().flatMap(above -> find(above.asInternalName()));
    }
    return chain;
  }

  Set<ClassModel> interfacesOf(ClassModel model) {
    return interfaces(chain(model.thisClass().asInternalName()));
  }

  private Set<ClassModel> interfaces(List<ClassModel> chain) {
    Set<ClassModel> found = new LinkedHashSet<>();
    chain.forEach(model -> addInterfaces(model, found));
    return found;
  }

  private void addInterfaces(ClassModel model, Set<ClassModel> found) {
    for (ClassEntry above : model.interfaces()) {
      find(above.asInternalName()).filter(found::add).ifPresent(read -> addInterfaces(read, found));
    }
  }

  private static boolean declares(ClassModel model, MemberReference member) {
    return flags(model, member).findAny().isPresent();
  }

  /** Whether others than the kit may see a member: it is public, or protected. */
  static boolean isOpen(ClassModel model, MemberReference member) {
    return flags(model, member)
        .anyMatch(flags -> flags.has(AccessFlag.PUBLIC) || flags.has(AccessFlag.PROTECTED));
  }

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
                        || isOfAnyType(model, method)))
            .map(MethodModel::flags);
  }

  private static boolean isOfAnyType(ClassModel model, MethodModel method) {
    return Set.of("java/lang/invoke/VarHandle", "java/lang/invoke/MethodHandle")
            .contains(model.thisClass().asInternalName())
        && method.flags().has(AccessFlag.NATIVE);
  }

  /** The class of an array's elements, or the class itself; empty for primitives. */
  static Optional<String> element(String internalName) {
    String element = internalName.replaceFirst("^\\[+", "");
    if (element.equals(internalName)) {
      return Optional.of(internalName);
    }
    return element.startsWith("L")
        ? Optional.of(element.substring(1, element.length() - 1))
        : Optional.empty();
  }
}
