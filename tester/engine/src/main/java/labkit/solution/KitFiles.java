package labkit.solution;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import labkit.KitJar;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.Resources;
import labkit.TextFile;
import labkit.files.SourceText;
import labkit.files.TesterSources;
import labkit.usercode.CodeOrigin;
import org.apache.commons.io.function.Uncheck;
import org.jspecify.annotations.Nullable;

/**
 * Tells the running kit's files and packages apart from a solution's. Paths are relative to a
 * source root.
 *
 * <p>A contract is a kit file that students program against, such as {@code raft/RaftPeer.java}.
 * Contracts live in the same packages as the solution's files. A handout is the kit as students
 * receive it.
 */
public final class KitFiles {

  private static final String KIT_PACKAGE = "labkit";

  /** The folder that has a subfolder of test helpers for each lab package. */
  private static final Path TEST_HELPERS = Path.of(KIT_PACKAGE, "labs");

  /** Marks the kit's internal tests that live in the same packages as the labs' tests. */
  private static final String KIT_TEST_PREFIX = "Kit";

  private static final Path SOURCES_JAR = KitJar.path().resolveSibling("kit-sources.jar");

  /** Not a constant, because a class initializer would turn an error message into a stack trace. */
  private static volatile @Nullable Lists lists;

  private KitFiles() {}

  /**
   * The patterns from {@code build/kit-files} and {@code build/lab-tests}.
   *
   * @param exclusions files that belong to the solution although the rest of their package is a
   *     contract
   * @param tests a handout lists its tests explicitly, because it may include only some labs
   */
  private record Lists(
      List<PathMatcher> contracts, List<PathMatcher> exclusions, List<PathMatcher> tests) {}

  private static Lists lists() {
    Lists result = lists;
    if (result == null) {
      List<String> contracts = contractPatterns(KitJar.HOME);
      List<String> tests = readLines(KitJar.HOME.buildFile("lab-tests"));
      result = new Lists(matchers(contracts, ""), matchers(contracts, "!"), matchers(tests, ""));
      lists = result;
    }
    return result;
  }

  /**
   * Globs for the kit's own contracts, which the build copies from pom.xml, followed by the lines
   * of {@code build/kit-files}. A glob that starts with "!" excludes files.
   */
  public static List<String> contractPatterns(ProjectLayout project) {
    String own = Resources.requiredText("labkit/contracts.txt");
    if (own.startsWith("$")) {
      throw new IllegalStateException("Maven has not filled in contracts.txt; run build/kit");
    }
    List<String> patterns = new ArrayList<>(List.of(own.strip().split(",\\s*")));
    patterns.addAll(readLines(project.buildFile("kit-files")));
    return patterns;
  }

  private static List<String> readLines(Path file) {
    return Files.exists(file) ? Uncheck.get(() -> TextFile.read(file)).lines().toList() : List.of();
  }

  /** With the prefix "!", only the exclusions that start with it, and with "", only the others. */
  private static List<PathMatcher> matchers(List<String> globs, String prefix) {
    return globs.stream()
        .filter(line -> line.startsWith("!") == prefix.equals("!"))
        .map(line -> line.substring(prefix.length()))
        .map(pattern -> FileSystems.getDefault().getPathMatcher("glob:" + pattern))
        .toList();
  }

  private static boolean matchesAny(List<PathMatcher> patterns, Path file) {
    return patterns.stream().anyMatch(pattern -> pattern.matches(file));
  }

  public static boolean isContract(Path file) {
    return matchesAny(lists().contracts, file)
        && !matchesAny(lists().exclusions, file)
        && !isInstructorOnlyRpcFile(file);
  }

  /**
   * Whether the file is in an {@code rpc} package that the build leaves out of kit.jar, because
   * only the instructor's solution uses it.
   */
  private static boolean isInstructorOnlyRpcFile(Path file) {
    Path folder = file.getParent();
    if (folder == null
        || !folder.endsWith("rpc")
        || isCompiledIntoKit(file)
        || !Files.exists(KitJar.HOME.mainSources().resolve(file))) {
      return false;
    }
    // A package-info.java has no class file, so the other files of its package decide.
    return !file.endsWith("package-info.java")
        || SourceFolder.read(KitJar.HOME.mainSources().resolve(folder)).files().stream()
            .noneMatch(sibling -> isCompiledIntoKit(folder.resolve(sibling)));
  }

  /**
   * Whether {@code build/lab-tests} lists the file. Outside a handout that list is optional; an
   * instructor can use it to choose which of a package's tests are published.
   */
  public static boolean isListedTest(Path file) {
    return matchesAny(lists().tests, file);
  }

  /**
   * Whether the file is a lab's test or a helper for one. Outside a handout, that also covers
   * unlisted files in the test packages that {@code build/labs} names and in their helper packages,
   * except the kit's own tests.
   */
  public static boolean isLabTest(Path file) {
    return isListedTest(file)
        || (!KitJar.isInHandout()
            && (file.getNameCount() == 2 || file.startsWith(TEST_HELPERS))
            && TestPackages.ALL.contains(labPackageOf(file))
            && !isInternalTest(file)
            && Files.exists(KitJar.HOME.testSources().resolve(file)));
  }

  /** Whether the file's name keeps it out of handouts. */
  static boolean isInternalTest(Path file) {
    return file.getFileName().toString().startsWith(KIT_TEST_PREFIX) && !isListedTest(file);
  }

  /**
   * The lab package that a file belongs to: {@code raft} for both {@code raft/RaftTest.java} and
   * {@code labkit/labs/raft/ChurnClients.java}.
   */
  public static String labPackageOf(Path file) {
    boolean isHelper = file.startsWith(TEST_HELPERS) && !file.equals(TEST_HELPERS);
    return file.getName(isHelper ? TEST_HELPERS.getNameCount() : 0).toString();
  }

  /** Holder class, so that {@code build/labs} is read lazily. */
  private static final class TestPackages {

    static final Set<String> ALL =
        Uncheck.get(() -> Lab.all(KitJar.HOME)).stream()
            .map(Lab::testPackage)
            .collect(Collectors.toSet());
  }

  /** Whether the file is a contract in the kit's jar, a lab's test, or anything below labkit. */
  public static boolean isKitFile(Path file) {
    return (isContract(file) && isCompiledIntoKit(file))
        || isLabTest(file)
        || file.startsWith(KIT_PACKAGE);
  }

  // Needed because the patterns in build/kit-files can also match a file that a student has added.
  private static boolean isCompiledIntoKit(Path file) {
    String source = file.toString().replace(File.separatorChar, '/');
    return KitFiles.class.getResource("/" + source.replaceFirst("java$", "class")) != null;
  }

  /**
   * Whether this is the kit's contract file itself, not a copy. That happens when the solution is
   * inside the kit's own source folder.
   */
  static boolean isOriginalContract(Path actualPath, Path relativePath) {
    Path original = KitJar.HOME.mainSources().resolve(relativePath);
    return isContract(relativePath)
        && Files.exists(original)
        && Uncheck.get(() -> Files.isSameFile(actualPath, original));
  }

  /**
   * Given the copies' locations by relative path, returns the locations of those whose code matches
   * neither the kit's original nor the last release's.
   */
  static List<Path> editedCopies(Map<Path, Path> copies) {
    return copies.entrySet().stream()
        .filter(copy -> isEdited(copy.getKey(), SourceText.of(copy.getValue()).text()))
        .map(Map.Entry::getValue)
        .toList();
  }

  private static boolean isEdited(Path file, String text) {
    return !haveSameCode(Uncheck.get(() -> originalText(file)), text)
        && !ReleasedContracts.contains(file, text);
  }

  /** The kit's version of a file; empty if the kit no longer has it. */
  private static String originalText(Path file) throws IOException {
    List<Path> roots = new ArrayList<>(KitJar.HOME.testSourceRoots());
    // In a handout the main sources may have been edited, so the originals come from the jar.
    if (!KitJar.isInHandout()) {
      roots.addFirst(KitJar.HOME.mainSources());
      roots.addAll(TesterSources.roots()); // the modules under tester/
    }
    for (Path root : roots) {
      if (Files.exists(root.resolve(file))) {
        return SourceText.of(root.resolve(file)).text();
      }
    }
    if (!Files.exists(SOURCES_JAR)) {
      return "";
    }
    try (ZipFile jar = new ZipFile(SOURCES_JAR.toFile())) {
      ZipEntry entry = jar.getEntry(file.toString().replace(File.separatorChar, '/'));
      return entry == null ? "" : SourceText.of(jar.getInputStream(entry).readAllBytes()).text();
    }
  }

  private static boolean haveSameCode(String one, String other) {
    return one.equals(other) || SourceFingerprint.of(one).equals(SourceFingerprint.of(other));
  }

  public static List<Path> labTestSources(ProjectLayout project) {
    return SourceFolder.read(project.testSources()).files().stream()
        .filter(KitFiles::isLabTest)
        .map(project.testSources()::resolve)
        .toList();
  }

  /**
   * Whether the file is a contract, and this text's code matches neither the current version nor
   * the last release's. Comments and formatting do not count.
   */
  public static boolean isEditedContract(Path file, String text) {
    return isContract(file)
        && Files.exists(KitJar.HOME.mainSources().resolve(file))
        && isEdited(file, text);
  }

  /**
   * Whether a solution's file is a copy of one of the kit's, and so is never compiled. A copy may
   * have been edited or come from another version, so any file in a reserved package counts.
   */
  public static boolean isKitCopy(Path file) {
    return isKitFile(file) || isKitPackage(SolutionSources.packageOf(file));
  }

  /** Whether a dotted package name is one of the kit's packages or a subpackage of one. */
  static boolean isKitPackage(String packageName) {
    CodeOrigin origin = CodeOrigin.of(packageName + ".");
    return origin == CodeOrigin.KIT
        || origin == CodeOrigin.SIMULATED_KIT
        || packageName.startsWith(KIT_PACKAGE + "."); // test helpers run as user code
  }

  /** Whether the kit, its libraries or a lab's tests have a class with this dotted name. */
  static boolean hasClass(String className) {
    String path = className.replace('.', '/');
    if (path.chars().anyMatch(c -> c >= 0x80)) {
      return false; // Path.of rejects non-ASCII names in some locales
    }
    return KitFiles.class.getResource("/" + path + ".class") != null
        || isLabTest(Path.of(path + ".java"));
  }
}
