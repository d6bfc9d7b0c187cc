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
 * A lab: a line of the file {@code build/labs}, which explains the columns.
 *
 * @param others the packages of other labs, which this one does not need
 */
public record Lab(
    String name,
    String part,
    String testClass,
    Set<String> packages,
    Set<String> others,
    String description) {

  /**
   * The packages of labs that came after the first release. A solution may have them although this
   * folder, such as a handout, does not list their labs.
   */
  public static final Set<String> LATER_PACKAGES = Set.of("kvsrv", "mr", "shardkv");

  /** How the names of test classes end that run scripts. */
  public static final String SCRIPT_TEST = ".ScriptTest";

  /** How the names of test classes end that run a solution on the files of a user's folder. */
  private static final String FOLDER_TEST = ".FolderTest";

  // The source roots: of the solution and the contracts, of the tests, and of the skeletons.
  public static final Path MAIN = Path.of("src", "main", "java");
  public static final Path TESTS = Path.of("src", "test", "java");
  public static final Path SKELETONS = Path.of("src", "skeleton", "java");

  private static final Path LIST = Path.of("build", "labs");
  private static final int COLUMNS = 5;
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  /** The labs whose tests are here: a handout may have fewer. */
  public static List<Lab> all() throws IOException {
    List<List<String>> lines = new ArrayList<>();
    Set<String> packages = new TreeSet<>(LATER_PACKAGES);
    for (String saved : Files.readAllLines(LIST)) {
      String line = saved.replace(BYTE_ORDER_MARK, ""); // which some editors write
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      List<String> words = List.of(line.strip().split("\\s+", COLUMNS));
      if (words.size() < COLUMNS) {
        throw new IOException(
            LIST + ": expected at least " + COLUMNS + " columns in this line: " + line);
      }
      lines.add(words);
      packages.addAll(packages(words));
    }
    return lines.stream().map(words -> of(words, packages)).filter(Lab::isHere).toList();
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

  /** The packages that these labs need and other labs write, so that students get them compiled. */
  public static Set<String> packagesOfOthers(Collection<Lab> labs) {
    Set<String> packages = packagesOf(labs);
    labs.forEach(lab -> packages.remove(lab.testPackage()));
    return packages;
  }

  private static Set<String> packages(List<String> words) {
    return new LinkedHashSet<>(List.of(words.get(3).split(",")));
  }

  private static Lab of(List<String> words, Set<String> allPackages) {
    Set<String> packages = packages(words);
    Set<String> others = new TreeSet<>(allPackages);
    others.removeAll(packages);
    return new Lab(words.get(0), words.get(1), words.get(2), packages, others, words.get(4));
  }

  /** The same lab with the test that runs scripts; empty if it has none. */
  public Optional<Lab> forScripts() {
    return with(SCRIPT_TEST);
  }

  /** The same lab with the test that uses a folder of the user; empty if it has none. */
  public Optional<Lab> forFolder() {
    return with(FOLDER_TEST);
  }

  private Optional<Lab> with(String test) {
    Lab with = new Lab(name, part, testPackage() + test, packages, others, description);
    return with.isHere() ? Optional.of(with) : Optional.empty();
  }

  /** The package of its tests, and of what students write for it. */
  public String testPackage() {
    return testClass.substring(0, testClass.indexOf('.'));
  }

  /** Whether its tests are made to find rare mistakes, with many seeds. */
  public boolean isTorture() {
    return isTortureClass(testClass);
  }

  /** Custom labs rely on this naming convention, so it cannot be replaced by an annotation. */
  public static boolean isTortureClass(String testClass) {
    return testClass.contains(".Torture");
  }

  /** Whether a test class runs its lab's scripts, by the same kind of convention. */
  public static boolean isScriptClass(String testClass) {
    return testClass.endsWith(SCRIPT_TEST);
  }

  /**
   * Whether it shows how one of these labs can be extended: it has tests of the same package, and
   * needs more.
   */
  public boolean extendsOneOf(Collection<Lab> labs) {
    return labs.stream()
        .filter(lab -> lab.testPackage().equals(testPackage()))
        .anyMatch(lab -> packages.containsAll(lab.packages) && !lab.packages.containsAll(packages));
  }

  private boolean isHere() {
    return Files.exists(TESTS.resolve(testClass.replace('.', '/') + ".java"));
  }

  /** Whether a test runs one of the kit's scripts. */
  public static boolean isScriptTest(String test) {
    return test.startsWith("TestScript");
  }
}
