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
import labkit.usercode.Standalone;
import org.jspecify.annotations.Nullable;

/**
 * Looks up supertypes and fields by parsing class files, without loading any class. A class is
 * <em>simulated</em> if the simulator rewrites it; see {@link CodeUnderTest}.
 */
public record ClassFiles(ClassLoader loader) {

  /** What we need from a class file. {@code fields} maps name plus descriptor to access flags. */
  private record ClassInfo(
      boolean isSimulated,
      @Nullable String superclass,
      List<String> interfaces,
      Map<String, Integer> fields) {}

  private static final ClassInfo UNKNOWN = new ClassInfo(false, null, List.of(), Map.of());

  private static final Map<String, ClassInfo> BY_INTERNAL_NAME = new HashMap<>();

  private ClassInfo info(String name) {
    synchronized (BY_INTERNAL_NAME) {
      ClassInfo cached = BY_INTERNAL_NAME.get(name);
      if (cached == null) {
        cached = read(name);
        BY_INTERNAL_NAME.put(name, cached);
      }
      return cached;
    }
  }

  private ClassInfo read(String name) {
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
    return new ClassInfo(
        CodeUnderTest.contains(loader, name),
        model.superclass().map(superclass -> superclass.asInternalName()).orElse(null),
        model.interfaces().stream().map(ClassEntry::asInternalName).toList(),
        fields);
  }

  /** Parses a class by its internal name; empty if the class file does not exist. */
  public static Optional<ClassModel> parse(ClassLoader loader, String name) {
    try (InputStream in = loader.getResourceAsStream(name + ".class")) {
      return in == null ? Optional.empty() : Optional.of(ClassFile.of().parse(in.readAllBytes()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * A class file parser that resolves superclasses without loading them, since loading is unsafe in
   * the middle of another class's load.
   */
  public static ClassFile parserFor(ClassLoader loader) {
    ClassHierarchyResolver resolver =
        ClassHierarchyResolver.ofResourceParsing(loader)
            .orElse(ClassHierarchyResolver.defaultResolver());
    if (Standalone.isOn()) { // a @SimulatedTest's libraries may lack optional dependencies
      resolver = resolver.orElse(_ -> ClassHierarchyInfo.ofClass(ConstantDescs.CD_Object));
    }
    return ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(resolver));
  }

  /**
   * Whether this loader's classes are reinitialized on first use in each run, as they are in
   * standalone mode ({@code @SimulatedTest} in any project). A custom loader's classes need no
   * reset, because the loader itself is created during a run.
   */
  boolean resetsStaticsOnFirstUse() {
    return Standalone.isOn() && loader.equals(ClassLoader.getSystemClassLoader());
  }

  /** The class or interface that declares a field, if it is simulated. */
  Optional<String> simulatedOwnerOf(FieldInstruction field) {
    return simulatedSupertypes(field.owner().asInternalName())
        .filter(name -> info(name).fields.containsKey(keyOf(field)))
        .findFirst();
  }

  /** The class and its simulated supertypes, in the order in which the JVM looks for a field. */
  private Stream<String> simulatedSupertypes(String name) {
    ClassInfo info = info(name);
    Stream<String> direct =
        Stream.concat(info.interfaces.stream(), Stream.ofNullable(info.superclass));
    return info.isSimulated
        ? Stream.concat(Stream.of(name), direct.flatMap(this::simulatedSupertypes))
        : Stream.empty();
  }

  /** Whether a class extends or implements a simulated type. Both are internal names. */
  boolean isSubtype(String name, String supertype) {
    return simulatedSupertypes(name).anyMatch(supertype::equals);
  }

  private static String keyOf(FieldInstruction field) {
    return field.name().stringValue() + field.type().stringValue();
  }

  /** The internal names of a class and its superclasses, nearest first. */
  List<String> ancestors(ClassDesc type) {
    List<String> names = new ArrayList<>();
    if (type.isClassOrInterface()) {
      String next = internalName(type);
      while (next != null) {
        names.add(next);
        next = info(next).superclass;
      }
    }
    return names;
  }

  static String internalName(ClassDesc type) {
    String descriptor = type.descriptorString();
    return descriptor.substring(1, descriptor.length() - 1);
  }

  boolean isSimulated(String internalName) {
    return info(internalName).isSimulated;
  }

  /** Whether this is a solution's or test's class, whose fields the race detector tracks. */
  boolean isUserClass(String internalName) {
    return isSimulated(internalName) && !CodeUnderTest.isExemptFromRaces(internalName);
  }

  boolean isVolatile(FieldInstruction field) {
    return (flags(field, /* userClassesOnly= */ false).orElse(0) & ClassFile.ACC_VOLATILE) != 0;
  }

  /** The field's access flags; empty if the race detector does not track it. */
  OptionalInt flagsIfTracked(FieldInstruction field) {
    OptionalInt flags = flags(field, /* userClassesOnly= */ true);
    return flags.isPresent() && canRace(flags.getAsInt()) ? flags : OptionalInt.empty();
  }

  static boolean canRace(int flags) {
    return (flags & (ClassFile.ACC_FINAL | ClassFile.ACC_SYNTHETIC)) == 0;
  }

  /** The flags of a declared or inherited field; empty if it is not found. */
  private OptionalInt flags(FieldInstruction field, boolean userClassesOnly) {
    String key = keyOf(field);
    String name = field.owner().asInternalName();
    while (name != null && (!userClassesOnly || isUserClass(name))) {
      Integer flags = info(name).fields.get(key);
      if (flags != null) {
        return OptionalInt.of(flags);
      }
      name = info(name).superclass;
    }
    return OptionalInt.empty();
  }
}
