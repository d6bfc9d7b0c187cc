package labkit.handout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.SourceText;
import labkit.solution.KitFiles;

/** Looks for an instructor's private files among those that a handout would contain. */
final class SolutionLeaks {

  private final ProjectLayout project;
  private final List<String> errors = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /** Checks the contracts of all labs, because each handout has them all in {@code kit.jar}. */
  SolutionLeaks(ProjectLayout project) throws IOException {
    this.project = project;
    List<String> named = Files.readAllLines(project.buildFile("kit-files"));
    List<String> roots = new ArrayList<>();
    Map<Path, String> byPattern = new HashMap<>();
    List<Path> contracts =
        javaFiles(project.mainSources()).stream().filter(KitFiles::isContract).toList();
    for (Path file : contracts) {
      String text = text(project.mainSources().resolve(file));
      if (isInRpcPackage(file) && !named.contains(file.toString())) {
        byPattern.put(file, text);
      } else {
        roots.add(text);
      }
    }
    javaFiles(project.skeletons())
        .forEach(file -> roots.add(text(project.skeletons().resolve(file))));
    KitFiles.tests().forEach(file -> roots.add(text(file)));
    Set<Path> labsWithNamedContracts =
        contracts.stream()
            .filter(file -> !isInRpcPackage(file))
            .map(file -> file.getName(0))
            .collect(Collectors.toSet());

    for (Path file : SourceUses.unused(roots, byPattern)) {
      // A lab that keeps its whole contract in rpc may offer message types that no test needs.
      boolean mayBeOffered =
          !labsWithNamedContracts.contains(file.getName(0))
              && !SourceUses.declaresClass(text(project.mainSources().resolve(file)));
      (mayBeOffered ? notes : errors).add(describeUnused(file));
    }
  }

  private String describeUnused(Path file) {
    return ("students get every file in an rpc package, but no skeleton or test uses %s. If it is part"
            + " of your solution, add the line !%s to build/kit-files; if students should have it,"
            + " add the line %s")
        .formatted(project.mainSources().resolve(file), file, file);
  }

  /** Reasons not to write a handout. */
  List<String> errors() {
    return List.copyOf(errors);
  }

  List<String> notes() {
    return List.copyOf(notes);
  }

  /**
   * The tests that an instructor has kept private by leaving them out of {@code build/lab-tests}.
   * This applies only to packages of which that file lists something. Paths are below the source
   * root.
   */
  Set<Path> privateTests() throws IOException {
    List<Path> tests = KitFiles.tests().stream().map(project.testSources()::relativize).toList();
    Set<Path> packagesWithList =
        tests.stream()
            .filter(KitFiles::isListedTest)
            .map(file -> file.getName(0))
            .collect(Collectors.toSet());
    List<String> roots = new ArrayList<>();
    for (Lab lab : Lab.all(project)) {
      roots.add(lab.testClass());
      lab.forScripts().ifPresent(scripts -> roots.add(scripts.testClass()));
      lab.forFolder().ifPresent(folder -> roots.add(folder.testClass()));
    }
    Map<Path, String> unlisted = new HashMap<>();
    for (Path file : tests) {
      String text = text(project.testSources().resolve(file));
      if (packagesWithList.contains(file.getName(0)) && !KitFiles.isListedTest(file)) {
        unlisted.put(file, text);
      } else {
        roots.add(text);
      }
    }
    return SourceUses.unused(roots, unlisted);
  }

  /** A note for each file of a finished handout that is identical to a file of the solution. */
  List<String> copiesIn(Path handout) throws IOException {
    List<Path> files = HandoutCommand.filesIn(handout);
    List<String> copies = new ArrayList<>();
    for (Path relative : javaFiles(project.mainSources())) {
      Path solution = project.mainSources().resolve(relative);
      if (KitFiles.isContract(relative) || text(solution).contains("Your code here")) {
        continue;
      }
      for (Path file : files) {
        if (Files.size(file) == Files.size(solution) && Files.mismatch(file, solution) < 0) {
          copies.add(
              "the handout's %s is identical to your solution's %s; make sure that students should see it"
                  .formatted(handout.relativize(file), solution));
        }
      }
    }
    return copies;
  }

  private static boolean isInRpcPackage(Path file) {
    return file.getNameCount() == 3 && file.getName(1).toString().equals("rpc");
  }

  /** The Java files with types below a source root, relative to it. */
  private static List<Path> javaFiles(Path root) throws IOException {
    return HandoutCommand.filesIn(root).stream()
        .filter(file -> file.toString().endsWith(".java") && !file.endsWith("package-info.java"))
        .map(root::relativize)
        .toList();
  }

  private static String text(Path file) {
    return SourceText.of(file).text();
  }
}
