package labkit.solution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.Resources;
import labkit.files.SourceText;

/** The files of tests that an instructor keeps out of every handout. */
public record PrivateTests(ProjectLayout project) {

  private static final Set<Path> BUNDLED =
      Resources.requiredText("labkit/solution/bundled-tests.txt")
          .lines()
          .map(Path::of)
          .collect(Collectors.toUnmodifiableSet());

  /**
   * The tests that an instructor has kept private by leaving them out of {@code build/lab-tests},
   * unless a public test uses them. Paths are relative to the source root.
   */
  public Set<Path> files() throws IOException {
    Set<Path> unlisted = unlistedTests();
    if (unlisted.isEmpty()) {
      return Set.of();
    }
    List<String> publicSources = new ArrayList<>();
    // A public lab's scripts and folder jobs need these classes, so their names count as a use.
    for (Lab lab : Lab.all(project)) {
      if (!unlisted.contains(testFile(lab))) {
        lab.withScriptTestClass().ifPresent(scripts -> publicSources.add(scripts.testClass()));
        lab.withFolderTestClass().ifPresent(folder -> publicSources.add(folder.testClass()));
      }
    }
    Map<Path, String> candidates = new HashMap<>();
    for (Path file : allTests()) {
      String text = SourceText.of(project.testSources().resolve(file)).text();
      if (unlisted.contains(file)) {
        candidates.put(file, text);
      } else {
        publicSources.add(text);
      }
    }
    return SourceUses.unused(publicSources, candidates);
  }

  /** The labs whose tests students may have. */
  public List<Lab> publicLabs(List<Lab> labs) throws IOException {
    Set<Path> withheld = files();
    return labs.stream()
        .filter(lab -> !withheld.contains(testFile(lab)))
        .filter(lab -> !KitFiles.isInternalTest(testFile(lab)))
        .toList();
  }

  /**
   * The tests that {@code build/lab-tests} leaves out, if it exists. It need not list the kit's own
   * tests for a package from which it lists none.
   */
  public SortedSet<Path> unlistedTests() {
    if (Files.notExists(project.buildFile("lab-tests"))) {
      return new TreeSet<>();
    }
    Set<String> packagesWithList = packagesWithListedTests();
    return allTests().stream()
        .filter(file -> packagesWithList.contains(KitFiles.labPackageOf(file)) || !isBundled(file))
        .filter(file -> !KitFiles.isListedTest(file) && !file.endsWith("package-info.java"))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Whether a file came with the kit, unlike one that an instructor has added. */
  public static boolean isBundled(Path file) {
    return BUNDLED.contains(file);
  }

  private Set<String> packagesWithListedTests() {
    return allTests().stream()
        .filter(KitFiles::isListedTest)
        .map(KitFiles::labPackageOf)
        .collect(Collectors.toSet());
  }

  private List<Path> allTests() {
    return KitFiles.labTestSources(project).stream()
        .map(project.testSources()::relativize)
        .toList();
  }

  private Path testFile(Lab lab) {
    return project.testSources().relativize(project.testSource(lab.testClass()));
  }
}
