package labkit;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.io.function.Uncheck;

/**
 * A lab, as defined by one line of {@code build/labs}.
 *
 * <p>The classes of torture tests and script tests are recognized by name, just as a test's {@link
 * TestName} gives its kind.
 *
 * @param project the project that lists this lab
 * @param name its make target, such as {@code raft1}
 * @param part the course lab that it belongs to, such as {@code 3}; a handout (the kit as students
 *     get it) selects labs by part
 * @param packages the solution packages that its tests need
 * @param otherPackages the packages that only other labs need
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
   * The packages of the labs that a course may leave out. A solution may contain them even if its
   * handout does not list those labs, and may use them from another lab's package.
   */
  public static final Set<String> OPTIONAL_PACKAGES =
      Set.of("kvsrv", "mr", "production", "shardkv");

  /** The suffix of a test class that runs scenario scripts ({@code .play} files). */
  public static final String SCRIPT_TEST = ".ScriptTest";

  /** The suffix of a test class that runs a solution on the user's files (make FOLDER=...). */
  private static final String FOLDER_TEST = ".FolderTest";

  /** The kit's own class for FOLDER, which is a tool and so is not among the lab's tests. */
  private static final String WORD_COUNT_JOB = "labkit.labs.mr.wordcount.FolderJob";

  /** The labs whose tests are present. A handout may include only some. */
  public static List<Lab> all(ProjectLayout project) throws IOException {
    return LabList.read(project).stream().filter(Lab::hasTestSource).toList();
  }

  /** The packages of all labs, in the order of the labs. */
  public static Set<String> allPackages(ProjectLayout project) {
    return packagesOf(Uncheck.get(() -> all(project)));
  }

  public static Set<String> packagesOf(Collection<Lab> labs) {
    Set<String> packages = new LinkedHashSet<>();
    labs.forEach(lab -> packages.addAll(lab.packages()));
    return packages;
  }

  /** The packages that these labs need, but that students get precompiled instead of writing. */
  public static Set<String> precompiledPackages(Collection<Lab> labs) {
    Set<String> packages = packagesOf(labs);
    labs.forEach(lab -> packages.removeAll(lab.studentPackages()));
    return packages;
  }

  /** The {@link #part} of the lab in which students write a package, or else the package's name. */
  public static String numberOwning(String packageName, Collection<Lab> labs) {
    return labs.stream()
        .filter(lab -> lab.testPackage().equals(packageName))
        .map(Lab::part)
        .findFirst()
        .orElse(packageName);
  }

  /** The packages that students write or extend in this lab. */
  public Set<String> studentPackages() {
    return separateSolution().isPresent() ? packages : Set.of(testPackage());
  }

  /**
   * The source root of a complete solution just for this lab. A lab has one if students extend
   * their code from earlier labs, whose own reference must not give the extensions away.
   */
  public Optional<Path> separateSolution() {
    return Optional.of(project.separateSolutions().resolve(testPackage()))
        .filter(Files::isDirectory);
  }

  /** The solution that runs unless the user names another. Work in the main sources comes first. */
  public Path defaultSolution() {
    File folder = project.mainSources().resolve(testPackage()).toFile();
    String[] sources = folder.list((_, name) -> name.matches("\\w+\\.java"));
    boolean isSolvedThere = sources != null && sources.length > 0;
    return separateSolution().filter(_ -> !isSolvedThere).orElse(project.mainSources());
  }

  /** Whether the main sources leave this lab to its {@link #separateSolution}. */
  public boolean isSolvedSeparately() {
    return !defaultSolution().equals(project.mainSources());
  }

  /** A copy whose test class is the one that runs scripts; empty if the lab has no such class. */
  public Optional<Lab> withScriptTestClass() {
    return withTestClass(testPackage() + SCRIPT_TEST);
  }

  /** A copy whose test class is the one for {@code make FOLDER=...}; empty if there is none. */
  public Optional<Lab> withFolderTestClass() {
    Optional<Lab> own = withTestClass(testPackage() + FOLDER_TEST);
    return own.isEmpty() && testPackage().equals("mr") ? withTestClass(WORD_COUNT_JOB) : own;
  }

  private Optional<Lab> withTestClass(String className) {
    Lab variant = new Lab(project, name, part, className, packages, otherPackages, description);
    return variant.hasTestSource() ? Optional.of(variant) : Optional.empty();
  }

  /** The package that holds both this lab's tests and the code that students write for it. */
  public String testPackage() {
    return testClass.equals(WORD_COUNT_JOB) ? "mr" : testClass.substring(0, testClass.indexOf('.'));
  }

  /** Whether these are torture tests, which hunt for rare bugs across many seeds. */
  public boolean isTorture() {
    return isTortureClass(testClass);
  }

  public static boolean isTortureClass(String testClass) {
    return testClass.contains(".Torture");
  }

  public static boolean isScriptClass(String testClass) {
    return testClass.endsWith(SCRIPT_TEST);
  }

  /** The labs for which {@code make explore} has scenarios: at most one for each package. */
  public static List<Lab> explorable(List<Lab> labs) {
    Set<String> packages = new LinkedHashSet<>();
    return labs.stream()
        .filter(lab -> lab.isExplorable() && packages.add(lab.testPackage()))
        .toList();
  }

  private boolean isExplorable() {
    return !isTorture()
        && withScriptTestClass().isPresent()
        && Resources.bytes(choicesResource(testPackage())).isPresent();
  }

  /** The class whose worker runs a test. A scenario must be explored just as it is replayed. */
  public String testClassOf(String test) {
    return TestName.of(test).isExploration() && isExplorable()
        ? testPackage() + SCRIPT_TEST
        : testClass;
  }

  /** Where the kit's jar has a lab's tables of choices. */
  public static String choicesResource(String labPackage) {
    return "scripts/" + labPackage + "/choices.txt";
  }

  /** Whether this lab extends one of these: it tests the same package but needs more packages. */
  public boolean extendsOneOf(Collection<Lab> labs) {
    return labs.stream()
        .filter(lab -> lab.testPackage().equals(testPackage()))
        .anyMatch(lab -> packages.containsAll(lab.packages) && !lab.packages.containsAll(packages));
  }

  public boolean hasTestSource() {
    return Files.exists(project.testSource(testClass));
  }
}
