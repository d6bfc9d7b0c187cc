package labkit.grader.compilation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import labkit.KitJar;
import labkit.KitModule;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.files.FileChecksum;
import labkit.files.FileTree;
import labkit.grader.grades.InvalidatesStoredRunsIfChanged;
import labkit.grader.grades.PublishedTests;
import labkit.grader.grades.ShortHash;
import labkit.grader.grades.TestList;
import labkit.packaging.Archive;

/**
 * Hashes everything that a run depends on besides the submission and the grading plan. Stored runs
 * are reused only while this hash stays the same.
 *
 * @param jar the compiled kit, which also contains the scripts that tests run
 * @param files the tests' sources and the workers' JVM flags
 */
public record KitHash(Path jar, List<Path> libraries, List<Path> files, List<Lab> labs) {

  static KitHash of(ProjectLayout project) throws IOException {
    List<Path> files = new ArrayList<>(TestList.read(project).sources());
    for (Lab lab : Lab.all(project)) {
      if (lab.isSolvedSeparately()) { // its tests are compiled against the skeleton
        files.addAll(FileTree.files(project.skeletons().resolve(lab.testPackage())));
      }
    }
    files.add(KitJar.HOME.buildFile("sim.args"));
    files.add(KitJar.HOME.buildFile("jvm.args"));
    return new KitHash(KitJar.path(), kitLibraries(), files, Lab.all(project));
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
    // Only the feature release counts, since a security update can arrive in the middle of grading.
    ShortHash hash = new ShortHash().add("JDK " + jdk.feature()).add(solutionHash);
    Archive.read(jar, KitHash::affectsRuns).forEach((name, bytes) -> hash.add(name).add(bytes));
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
