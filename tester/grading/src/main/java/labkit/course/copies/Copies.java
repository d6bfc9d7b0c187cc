package labkit.course.copies;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.ProjectLayout;
import labkit.Resources;
import labkit.course.results.ClassResults;
import labkit.files.FileTree;
import labkit.grader.compilation.StoredCode;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestList;

/**
 * Submissions with the same code, apart from comments and layout. The unit of comparison is a lab's
 * package: small files are often identical by chance, while a whole submission would hide a copied
 * Raft behind an original key/value server.
 *
 * @param kitSolution the path or commit of the kit's solution that they contain; empty if they only
 *     match each other
 * @param packages the packages that are the same
 * @param ids the submissions, sorted
 */
public record Copies(String kitSolution, List<String> packages, List<String> ids) {

  private static final String FIXTURES = "src/test/fixtures";

  public Copies {
    packages = List.copyOf(packages);
    ids = List.copyOf(ids);
  }

  private record Group(String kitSolution, List<String> ids) {}

  /** Finds all copies in a class. Copies of the kit's solutions come first. */
  public static List<Copies> find(ClassResults all, TestList testList) throws IOException {
    FingerprintCache cache = FingerprintCache.read(all.resultsFolder());
    Fingerprints fingerprints = new Fingerprints(testList.project(), cache);
    // Earlier kits stored the given packages among the student's sources.
    Set<String> compared =
        all.readPlan(testList).map(it -> it.submittedPackages(testList)).orElseGet(HashSet::new);
    Map<String, Map<String, Set<String>>> submissions = new LinkedHashMap<>();
    for (SubmissionResult result : all.results()) {
      // If the upload was unreadable or is still pending, the sources may be an earlier attempt's.
      if (!result.submissionHash().isEmpty() && result.status() != Status.INCOMPLETE) {
        Path sources = new StoredCode(all.folder(result)).sources();
        submissions.put(result.id(), fingerprints.byPackage(sources, compared::contains));
      }
    }
    compared.removeIf(name -> submissions.values().stream().noneMatch(it -> it.containsKey(name)));
    Set<String> submitted = new HashSet<>();
    submissions.values().forEach(packages -> packages.values().forEach(submitted::addAll));
    List<SolvedPackage> solutions =
        kitSolutions(testList.project(), fingerprints, compared, submitted);
    if (all.isComputed() && Files.isWritable(all.resultsFolder())) {
      cache.write(all.resultsFolder());
    }

    Map<SolvedPackage, List<String>> idsByCode = new LinkedHashMap<>();
    submissions.forEach((id, packages) ->
        packages.forEach((name, files) ->
            idsByCode
                .computeIfAbsent(identify(name, files, solutions), _ -> new ArrayList<>())
                .add(id)));
    Map<Group, List<String>> packagesByGroup = new LinkedHashMap<>();
    idsByCode.forEach((code, ids) -> {
      if (ids.size() > 1 || !code.kitSolution().isEmpty()) {
        packagesByGroup
            .computeIfAbsent(new Group(code.kitSolution(), ids), _ -> new ArrayList<>())
            .add(code.name());
      }
    });
    return packagesByGroup.entrySet().stream()
        .map(each -> new Copies(each.getKey().kitSolution, each.getValue(), each.getKey().ids))
        .sorted(Comparator.comparing(copies -> copies.kitSolution.isEmpty()))
        .toList();
  }

  /** Extra files do not hide a kit solution, since students may copy it over their own attempt. */
  private static SolvedPackage identify(
      String name, Set<String> files, List<SolvedPackage> solutions) {
    return solutions.stream()
        .filter(it -> it.name().equals(name) && files.containsAll(it.fingerprints()))
        .findFirst()
        .orElse(new SolvedPackage("", name, files));
  }

  /**
   * Every solution that is published with the kit, starting with the reference. A package is left
   * out if it has a file that nobody submitted, which saves reading most of them.
   */
  private static List<SolvedPackage> kitSolutions(
      ProjectLayout project, Fingerprints fingerprints, Set<String> packages, Set<String> submitted)
      throws IOException {

    List<Path> folders = new ArrayList<>(List.of(project.mainSources()));
    folders.addAll(FileTree.entries(project.separateSolutions()));
    folders.addAll(FileTree.entries(project.root().resolve(FIXTURES)));
    List<SolvedPackage> solutions = new ArrayList<>();
    for (Path folder : folders) {
      fingerprints
          .byPackage(folder, packages::contains, submitted::contains)
          .forEach(
              (name, files) -> solutions.add(new SolvedPackage(folder.toString(), name, files)));
    }
    for (String line :
        Resources.text(Copies.class, Fingerprints.RELEASED_SOLUTIONS).lines().toList()) {
      List<String> words = List.of(line.split(" "));
      solutions.add(
          new SolvedPackage(
              "commit " + words.get(0), words.get(1), Set.copyOf(words.subList(2, words.size()))));
    }
    return solutions;
  }

  /**
   * One package's code, as the fingerprints of its files.
   *
   * @param kitSolution where the kit has published it: a path, or an earlier commit. Empty for a
   *     student's own code.
   */
  private record SolvedPackage(String kitSolution, String name, Set<String> fingerprints) {}
}
