package released;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiMethod;
import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API.Status;

/** Finds the changes to the API that would break a solution or a lab, in source or binary form. */
final class ApiBreaks {

  private ApiBreaks() {}

  /** One line for each break. */
  static List<String> between(ApiJar old, ApiJar current) throws IOException {
    JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
    options.setNoAnnotations(true);
    options.setIncludeSynthetic(true); // methods inherited from a package-private class
    options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true); // internal supertypes
    List<String> breaks = new ArrayList<>();
    for (JApiClass type :
        new JarArchiveComparator(options)
            .compare(
                new JApiCmpArchive(old.toBytes(), "old", "old"),
                new JApiCmpArchive(current.toBytes(), "new", "new"))) {
      String name = type.getFullyQualifiedName();
      ClassModel before = old.classes().get(name);
      ClassModel after = current.classes().get(name);
      if (before != null && after != null) {
        incompatibilities(name, type).stream()
            .filter(line -> !(after.flags().has(AccessFlag.FINAL) && affectsOnlySubclasses(line)))
            .forEach(breaks::add);
        newCases(name, before, after).forEach(each -> breaks.add(name + ": new case " + each));
      } else if (before != null) {
        breaks.add(name + ": " + JApiCompatibilityChangeType.CLASS_REMOVED);
      }
    }
    return breaks;
  }

  private static boolean affectsOnlySubclasses(String line) {
    return line.endsWith(
        JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE.name());
  }

  private static List<String> incompatibilities(String name, JApiClass type) {
    return Stream.of(
            describe(name, type),
            describe(name, type.getSuperclass()),
            type.getInterfaces().stream().flatMap(each -> describe(name, each)),
            type.getConstructors().stream().flatMap(each -> describe(name, each)),
            type.getFields().stream().flatMap(each -> describe(name + "." + each.getName(), each)),
            type.getMethods().stream()
                .filter(each -> !isNewOptionalElement(each))
                .flatMap(each -> describe(name + "." + each.getName(), each)))
        .flatMap(lines -> lines)
        .toList();
  }

  private static Stream<String> describe(String name, JApiCompatibility declaration) {
    return declaration.getCompatibilityChanges().stream()
        .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
        .map(change -> name + ": " + change.getType());
  }

  /** japicmp treats an annotation's element as an abstract method, even if it has a default. */
  private static boolean isNewOptionalElement(JApiMethod method) {
    return method.getOldMethod().isEmpty()
        && method.getNewMethod().orElseThrow().getAttribute("AnnotationDefault") != null;
  }

  /**
   * A new enum constant or sealed subtype breaks an exhaustive switch, which japicmp overlooks. The
   * tester's enums are options that tests pass in, so they may grow, as may the script language.
   */
  private static Stream<String> newCases(String name, ClassModel before, ClassModel after) {
    boolean isClosed =
        !name.startsWith("labkit.")
            || (ApiExtractor.status(after).equals(Optional.of(Status.STABLE))
                && !after.flags().has(AccessFlag.ENUM));
    List<String> known = cases(before).toList();
    return isClosed ? cases(after).filter(each -> !known.contains(each)) : Stream.empty();
  }

  private static Stream<String> cases(ClassModel type) {
    return Stream.concat(
        type.fields().stream()
            .filter(field -> field.flags().has(AccessFlag.ENUM))
            .map(field -> field.fieldName().stringValue()),
        type.findAttribute(Attributes.permittedSubclasses()).stream()
            .flatMap(attribute -> attribute.permittedSubclasses().stream())
            .map(subtype -> subtype.asSymbol().displayName()));
  }
}
