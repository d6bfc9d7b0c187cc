package labkit.course.copies;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.FileTree;
import labkit.ProjectLayout;
import labkit.course.results.ClassResults;
import labkit.grader.compilation.StoredCode;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestList;

/**
 * Submissions with the same code, apart from comments and layout. The unit of comparison is a lab's
 * package: small files are often identical by chance, while a whole submission would hide a copied
 * Raft behind an original key/value server.
 *
 * @param kitSolution the path of the kit's solution that they contain; empty if they only match
 *     each other
 * @param packages the packages that are the same
 * @param ids the submissions, sorted
 */
public record Copies(String kitSolution, List<String> packages, List<String> ids) {

  private static final String FIXTURES = "src/test/fixtures";

  public Copies {
    packages = List.copyOf(packages);
    ids = List.copyOf(ids);
  }

  /** One package's code, which is either a kit solution's or has these fingerprints. */
  private record Code(String packageName, String kitSolution, Set<String> fingerprints) {}

  private record Group(String kitSolution, List<String> ids) {}

  /** Finds all copies in a class. Copies of the kit's solutions come first. */
  public static List<Copies> find(ClassResults all, TestList testList) throws IOException {
    Fingerprints fingerprints = new Fingerprints(testList.project());
    // Earlier kits stored the given packages among the student's sources.
    Set<String> compared =
        all.readPlan(testList).map(it -> it.submittedPackages(testList)).orElseGet(HashSet::new);
    Map<String, Map<String, Set<String>>> submissions = new LinkedHashMap<>();
    for (SubmissionResult result : all.results()) {
      // If the upload was unreadable, any stored sources are an earlier attempt's.
      if (!result.submissionHash().isEmpty()) {
        Path sources = new StoredCode(all.folder(result)).sources();
        submissions.put(result.id(), fingerprints.byPackage(sources, compared::contains));
      }
    }
    compared.removeIf(name -> submissions.values().stream().noneMatch(it -> it.containsKey(name)));
    Set<String> submitted = new HashSet<>();
    submissions.values().forEach(packages -> packages.values().forEach(submitted::addAll));
    Map<String, Map<String, Set<String>>> solutions =
        kitSolutions(testList.project(), fingerprints, compared, submitted);
    Map<Code, List<String>> idsByCode = new LinkedHashMap<>();
    submissions.forEach((id, packages) ->
        packages.forEach((name, files) ->
            idsByCode
                .computeIfAbsent(identify(name, files, solutions), _ -> new ArrayList<>())
                .add(id)));
    Map<Group, List<String>> packagesByGroup = new LinkedHashMap<>();
    idsByCode.forEach((code, ids) -> {
      if (ids.size() > 1 || !code.kitSolution.isEmpty()) {
        packagesByGroup
            .computeIfAbsent(new Group(code.kitSolution, ids), _ -> new ArrayList<>())
            .add(code.packageName);
      }
    });
    return packagesByGroup.entrySet().stream()
        .map(each -> new Copies(each.getKey().kitSolution, each.getValue(), each.getKey().ids))
        .sorted(Comparator.comparing(copies -> copies.kitSolution.isEmpty()))
        .toList();
  }

  /** Extra files do not hide a kit solution, since students may copy it over their own attempt. */
  private static Code identify(
      String packageName, Set<String> files, Map<String, Map<String, Set<String>>> solutions) {
    for (var solution : solutions.entrySet()) {
      Set<String> original = solution.getValue().get(packageName);
      if (original != null && files.containsAll(original)) {
        return new Code(packageName, solution.getKey(), Set.of());
      }
    }
    return new Code(packageName, "", files);
  }

  /**
   * Every solution that is published with the kit, by path, starting with the reference. A package
   * is left out if it has a file that nobody submitted, which saves reading most of them.
   */
  private static Map<String, Map<String, Set<String>>> kitSolutions(
      ProjectLayout project, Fingerprints fingerprints, Set<String> packages, Set<String> submitted)
      throws IOException {
    Path fixtures = project.root().resolve(FIXTURES);
    List<Path> folders = new ArrayList<>(List.of(project.mainSources()));
    folders.addAll(FileTree.entries(project.separateSolutions()));
    folders.addAll(FileTree.entries(fixtures));
    Map<String, Map<String, Set<String>>> solutions = new LinkedHashMap<>();
    for (Path folder : folders) {
      solutions.put(
          folder.toString(),
          fingerprints.byPackage(folder, packages::contains, submitted::contains));
    }
    for (Path release : FileTree.entries(fixtures.resolve("released"))) {
      if (release.getFileName().toString().matches("\\w+\\.zip")) {
        try (FileSystem zip = FileSystems.newFileSystem(release)) {
          solutions.put(
              release.toString(),
              fingerprints.byPackage(zip.getPath("java"), packages::contains, submitted::contains));
        }
      }
    }
    return solutions;
  }
}
