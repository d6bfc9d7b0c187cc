package labkit.simulator.rewriting;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassHierarchyResolver.ClassHierarchyInfo;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import labkit.Standalone;
import org.jspecify.annotations.Nullable;

/** Superclasses and fields of classes, read from class files: no class is loaded. */
final class ClassFiles {

  /**
   * What is known of a class.
   *
   * @param fields the flags of its fields, by name and type
   */
  private record Facts(
      boolean isSimulated,
      @Nullable String superclass,
      List<String> interfaces,
      Map<String, Integer> fields) {}

  private static final Facts UNKNOWN = new Facts(false, null, List.of(), Map.of());

  /** By internal name. */
  private static final Map<String, Facts> KNOWN = new HashMap<>();

  private final ClassLoader loader;

  ClassFiles(ClassLoader loader) {
    this.loader = loader;
  }

  private Facts facts(String name) {
    synchronized (KNOWN) {
      Facts known = KNOWN.get(name);
      if (known == null) {
        known = read(name);
        KNOWN.put(name, known);
      }
      return known;
    }
  }

  private Facts read(String name) {
    Optional<ClassModel> found = parse(loader, name);
    if (found.isEmpty()) {
      return UNKNOWN;
    }
    ClassModel model = found.get();
    Map<String, Integer> fields = new HashMap<>();
    for (FieldModel field : model.fields()) {
      String key = field.fieldName().stringValue() + field.fieldType().stringValue();
      fields.put(key, field.flags().flagsMask());
    }
    return new Facts(
        CodeUnderTest.contains(loader, name),
        model.superclass().map(above -> above.asInternalName()).orElse(null),
        model.interfaces().stream().map(ClassEntry::asInternalName).toList(),
        fields);
  }

  /** Reads the file of a class, given by its internal name; empty if there is none. */
  static Optional<ClassModel> parse(ClassLoader loader, String name) {
    try (InputStream in = loader.getResourceAsStream(name + ".class")) {
      return in == null ? Optional.empty() : Optional.of(ClassFile.of().parse(in.readAllBytes()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Finds superclasses without loading them: the class to rewrite is about to be loaded. */
  static ClassFile withHierarchyOf(ClassLoader loader) {
    ClassHierarchyResolver resolver =
        ClassHierarchyResolver.ofResourceParsing(loader)
            .orElse(ClassHierarchyResolver.defaultResolver());
    if (Standalone.isOn()) { // libraries refer to optional dependencies that may be absent
      resolver = resolver.orElse(_ -> ClassHierarchyInfo.ofClass(ConstantDescs.CD_Object));
    }
    return ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(resolver));
  }

  /**
   * Whether these classes are reinitialized on first use in each run. Those of a custom class
   * loader need no reset, because the loader itself is created during a run.
   */
  boolean areResetLazily() {
    return Standalone.isOn() && loader.equals(ClassLoader.getSystemClassLoader());
  }

  /** The class or interface that declares a field, if it is simulated. */
  Optional<String> simulatedOwnerOf(FieldInstruction field) {
    return simulatedSupertypes(field.owner().asInternalName())
        .filter(name -> facts(name).fields.containsKey(keyOf(field)))
        .findFirst();
  }

  /** In the order in which the JVM searches them for a field. */
  private Stream<String> simulatedSupertypes(String name) {
    Facts facts = facts(name);
    Stream<String> direct =
        Stream.concat(facts.interfaces.stream(), Stream.ofNullable(facts.superclass));
    return facts.isSimulated
        ? Stream.concat(Stream.of(name), direct.flatMap(this::simulatedSupertypes))
        : Stream.empty();
  }

  private static String keyOf(FieldInstruction field) {
    return field.name().stringValue() + field.type().stringValue();
  }

  /** The class itself and those that it extends, by internal name; the nearest first. */
  List<String> ancestors(ClassDesc type) {
    List<String> names = new ArrayList<>();
    if (type.isClassOrInterface()) {
      String next = internalName(type);
      while (next != null) {
        names.add(next);
        next = facts(next).superclass;
      }
    }
    return names;
  }

  static String internalName(ClassDesc type) {
    String descriptor = type.descriptorString();
    return descriptor.substring(1, descriptor.length() - 1);
  }

  boolean isSimulated(String internalName) {
    return facts(internalName).isSimulated;
  }

  /** Whether a class is the user's, so that its fields can race. */
  boolean isUsers(String internalName) {
    return isSimulated(internalName) && !CodeUnderTest.isExemptFromRaces(internalName);
  }

  boolean isVolatile(FieldInstruction field) {
    return (flags(field, false).orElse(0) & ClassFile.ACC_VOLATILE) != 0;
  }

  /** The flags of a field that can race; empty if it cannot. */
  OptionalInt flagsIfRacing(FieldInstruction field) {
    OptionalInt flags = flags(field, true);
    return flags.isPresent() && canRace(flags.getAsInt()) ? flags : OptionalInt.empty();
  }

  /** Whether a field can race: it is neither final nor compiler-generated. */
  static boolean canRace(int flags) {
    return (flags & (ClassFile.ACC_FINAL | ClassFile.ACC_SYNTHETIC)) == 0;
  }

  /** The flags of a field, which the named class may have inherited; empty if it is unknown. */
  private OptionalInt flags(FieldInstruction field, boolean ofUsersOnly) {
    String key = keyOf(field);
    String name = field.owner().asInternalName();
    while (name != null && (!ofUsersOnly || isUsers(name))) {
      Integer flags = facts(name).fields.get(key);
      if (flags != null) {
        return OptionalInt.of(flags);
      }
      name = facts(name).superclass;
    }
    return OptionalInt.empty();
  }
}
