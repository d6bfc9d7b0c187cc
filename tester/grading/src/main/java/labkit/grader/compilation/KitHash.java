package labkit.grader.compilation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.KitJar;
import labkit.KitModule;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.TestName;
import labkit.files.FileChecksum;
import labkit.files.FileTree;
import labkit.grader.compilation.TestFingerprints.Fingerprint;
import labkit.grader.grades.InvalidatesStoredRunsIfChanged;
import labkit.grader.grades.PublishedTests;
import labkit.grader.grades.ShortHash;
import labkit.grader.grades.TestList;
import labkit.grader.submissions.FileNames;
import labkit.packaging.Archive;
import org.apache.commons.io.FilenameUtils;

/**
 * Hashes everything that runs depend on besides the submission and the grading plan: all together,
 * to identify a kit, and test by test, to tell which stored runs are still valid.
 *
 * @param jar the compiled kit, which also contains the scripts that tests run
 * @param files the tests' sources and the workers' JVM flags
 */
@InvalidatesStoredRunsIfChanged
public record KitHash(Path jar, List<Path> libraries, List<Path> files, List<Lab> labs) {

  private static final String SCRIPTS = "scripts";

  static KitHash of(ProjectLayout project) throws IOException {
    List<Path> files = new ArrayList<>(TestList.read(project).sources());
    for (Lab lab : Lab.all(project)) {
      if (lab.isSolvedSeparately()) { // its tests are compiled against the skeleton
        files.addAll(FileTree.files(project.skeletons().resolve(lab.testPackage())));
      }
    }
    files.addAll(workerFlags());
    return new KitHash(KitJar.path(), kitLibraries(), files, Lab.all(project));
  }

  private static List<Path> workerFlags() {
    return List.of(KitJar.HOME.buildFile("sim.args"), KitJar.HOME.buildFile("jvm.args"));
  }

  private static List<Path> kitLibraries() {
    return KitJar.classPath().stream()
        .filter(entry -> Files.isRegularFile(entry) && !entry.endsWith(KitJar.path()))
        .toList();
  }

  /** The hash of a handout's kit. */
  static String ofHandout(ProjectLayout handout) throws IOException {
    ShortHash hash = new ShortHash().add("JDK " + Runtime.version().feature());
    List<Path> archives = new ArrayList<>(List.of(KitJar.path(), PublishedTests.archive(handout)));
    archives.addAll(kitLibraries());
    Lab.allPackages(handout).stream()
        .map(handout::givenJar)
        .filter(Files::exists)
        .forEach(archives::add);
    for (Path archive : archives) {
      hash.add(FileChecksum.of(archive));
    }
    for (String name : List.of("sim.args", "jvm.args")) {
      hash.add(Files.readAllBytes(handout.buildFile(name)));
    }
    return hash.toString();
  }

  /** Includes the reference solution's hash, because students may be given its packages. */
  String compute(String solutionHash) throws IOException {
    return compute(solutionHash, Runtime.version());
  }

  String compute(String solutionHash, Runtime.Version jdk) throws IOException {
    return compute(solutionHash, jdk, Archive.read(jar, KitHash::affectsRuns));
  }

  private String compute(String solutionHash, Runtime.Version jdk, Map<String, byte[]> entries)
      throws IOException {
    // Only the feature release counts, since a security update can arrive in the middle of grading.
    ShortHash hash = new ShortHash().add("JDK " + jdk.feature()).add(solutionHash);
    entries.forEach((name, bytes) -> hash.add(name).add(bytes));
    for (Path file : files) {
      hash.add(file.toString()).add(Files.readAllBytes(file));
    }
    for (Lab lab : labs) {
      hash.add(lab.name()).add(lab.testClass()).add(String.join(",", lab.packages()));
    }
    // Use only file names, in sorted order, because an exported autograder has the libraries in
    // another folder and order.
    for (Path library :
        libraries.stream().sorted(Comparator.comparing(Path::getFileName)).toList()) {
      // SHA-256 of all libraries would delay every start.
      hash.add(library.getFileName() + " " + FileChecksum.of(library));
    }
    return hash.toString();
  }

  /** For each test, a hash of what its runs depend on, apart from any supplied packages. */
  SortedMap<String, String> byTest(TestList testList, Path testClasses) throws IOException {
    SortedMap<String, byte[]> entries = new TreeMap<>(Archive.read(jar, KitHash::affectsRuns));
    Map<String, byte[]> scripts = new TreeMap<>(FileNames.filesUnder(SCRIPTS, entries));
    entries.keySet().removeAll(scripts.keySet());
    String common =
        new KitHash(jar, libraries, workerFlags(), List.of())
            .compute("", Runtime.version(), entries);
    Set<String> methods =
        testList.names().stream().map(TestList::methodName).collect(Collectors.toSet());
    TestFingerprints code = new TestFingerprints(testClasses, methods);
    SortedMap<String, String> hashes = new TreeMap<>();
    for (String test : testList.names()) {
      Lab lab = testList.lab(test);
      Fingerprint fingerprint = code.of(testList.method(test), lab.testClassOf(test));
      ShortHash hash = new ShortHash().add(common).add(fingerprint.hash());
      hash.add(lab.name()).add(String.join(",", lab.packages()));
      scripts.forEach((name, bytes) -> {
        if (mayUse(test, fingerprint, name, testList)) {
          hash.add(name).add(bytes);
        }
      });
      hashes.put(test, hash.toString());
    }
    return hashes;
  }

  /** A test names the script that it plays. An exploration may use any file for its package. */
  private static boolean mayUse(String test, Fingerprint code, String script, TestList testList) {
    return code.strings().contains(script)
        || code.strings().contains(FilenameUtils.getBaseName(script))
        || (TestName.of(test).isExploration()
            && Stream.of(testList.lab(test).testPackage(), testList.declaringPackage(test))
                .anyMatch(name -> script.startsWith(SCRIPTS + "/" + name + "/")));
  }

  /** Scoring, explanations and pages can be corrected without repeating any run. */
  private static boolean affectsRuns(String name) {
    return switch (KitModule.ofEntry(name).decides()) {
      case RUNS -> true;
      case POINTS -> name.endsWith(".class") && isAnnotated(name);
      case NOTHING -> false;
    };
  }

  private static boolean isAnnotated(String classFile) {
    String topLevel = classFile.replaceFirst("[$.].*", "").replace('/', '.');
    try {
      return Class.forName(topLevel, false, KitHash.class.getClassLoader())
          .isAnnotationPresent(InvalidatesStoredRunsIfChanged.class);
    } catch (ClassNotFoundException _) {
      return true; // when in doubt, repeat the runs
    }
  }
}
