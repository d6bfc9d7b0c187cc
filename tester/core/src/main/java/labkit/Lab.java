package labkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A lab: one line of {@code build/labs}, which explains the columns.
 *
 * @param project the project that lists this lab
 * @param otherPackages the packages of other labs, which this one does not need
 */
public record Lab(
    ProjectLayout project,
    String name,
    String part,
    String testClass,
    Set<String> packages,
    Set<String> otherPackages,
    String description) {

  /**
   * The packages of labs added after the first release. A solution may contain them even if this
   * handout does not list those labs.
   */
  public static final Set<String> LATER_PACKAGES = Set.of("kvsrv", "mr", "shardkv");

  /** The suffix of a test class that runs scripts. */
  public static final String SCRIPT_TEST = ".ScriptTest";

  /** The suffix of a test class that runs a solution on the files in FOLDER. */
  private static final String FOLDER_TEST = ".FolderTest";

  // The current project's source roots.
  public static final Path MAIN = ProjectLayout.CURRENT.mainSources();
  public static final Path TESTS = ProjectLayout.CURRENT.testSources();
  public static final Path SKELETONS = ProjectLayout.CURRENT.skeletons();

  private static final int COLUMNS = 5;
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  /** A lab of the current project. */
  public Lab(
      String name,
      String part,
      String testClass,
      Set<String> packages,
      Set<String> otherPackages,
      String description) {
    this(ProjectLayout.CURRENT, name, part, testClass, packages, otherPackages, description);
  }

  public static List<Lab> all() throws IOException {
    return all(ProjectLayout.CURRENT);
  }

  /** The labs whose tests are present. A handout may include only some. */
  public static List<Lab> all(ProjectLayout project) throws IOException {
    List<List<String>> lines = new ArrayList<>();
    Set<String> packages = new TreeSet<>(LATER_PACKAGES);
    for (String rawLine : Files.readAllLines(project.labList())) {
      String line = rawLine.replace(BYTE_ORDER_MARK, ""); // which some editors write
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      List<String> columns = List.of(line.strip().split("\\s+", COLUMNS));
      if (columns.size() < COLUMNS) {
        throw new IOException(
            project.labList()
                + ": expected at least "
                + COLUMNS
                + " columns in this line: "
                + line);
      }
      lines.add(columns);
      packages.addAll(packages(columns));
    }
    return lines.stream()
        .map(columns -> of(project, columns, packages))
        .filter(Lab::hasTestSource)
        .toList();
  }

  /** The packages that all labs need, in the order of the labs. */
  public static Set<String> allPackages() {
    try {
      return packagesOf(all());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The packages that these labs need, in the order of the labs. */
  public static Set<String> packagesOf(Collection<Lab> labs) {
    Set<String> packages = new LinkedHashSet<>();
    labs.forEach(lab -> packages.addAll(lab.packages()));
    return packages;
  }

  /** The packages that these labs need but do not implement, which students get precompiled. */
  public static Set<String> precompiledPackages(Collection<Lab> labs) {
    Set<String> packages = packagesOf(labs);
    labs.forEach(lab -> packages.remove(lab.testPackage()));
    return packages;
  }

  private static Set<String> packages(List<String> columns) {
    return new LinkedHashSet<>(List.of(columns.get(3).split(",")));
  }

  private static Lab of(ProjectLayout project, List<String> columns, Set<String> allPackages) {
    Set<String> packages = packages(columns);
    Set<String> others = new TreeSet<>(allPackages);
    others.removeAll(packages);
    return new Lab(
        project, columns.get(0), columns.get(1), columns.get(2), packages, others, columns.get(4));
  }

  /** This lab with its script-running test class; empty if it has none. */
  public Optional<Lab> forScripts() {
    return withTestClass(SCRIPT_TEST);
  }

  /** This lab with its test class for FOLDER; empty if it has none. */
  public Optional<Lab> forFolder() {
    return withTestClass(FOLDER_TEST);
  }

  private Optional<Lab> withTestClass(String suffix) {
    Lab variant =
        new Lab(project, name, part, testPackage() + suffix, packages, otherPackages, description);
    return variant.hasTestSource() ? Optional.of(variant) : Optional.empty();
  }

  /** The package of its tests, and of what students write for it. */
  public String testPackage() {
    return testClass.substring(0, testClass.indexOf('.'));
  }

  /** Whether these are torture tests, which hunt for rare bugs across many seeds. */
  public boolean isTorture() {
    return isTortureClass(testClass);
  }

  /** Goes by name, because callers must know before the class has been compiled. */
  public static boolean isTortureClass(String testClass) {
    return testClass.contains(".Torture");
  }

  /** Whether a test class runs its lab's scripts, by the same kind of convention. */
  public static boolean isScriptClass(String testClass) {
    return testClass.endsWith(SCRIPT_TEST);
  }

  /** Whether this lab extends one of these: it tests the same package but needs more packages. */
  public boolean extendsOneOf(Collection<Lab> labs) {
    return labs.stream()
        .filter(lab -> lab.testPackage().equals(testPackage()))
        .anyMatch(lab -> packages.containsAll(lab.packages) && !lab.packages.containsAll(packages));
  }

  private boolean hasTestSource() {
    return Files.exists(project.testSource(testClass));
  }

  /** Whether a test runs one of the kit's scripts. */
  public static boolean isScriptTest(String test) {
    return test.startsWith("TestScript");
  }
}
