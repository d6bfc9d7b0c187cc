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
import labkit.ProjectLayout;
import labkit.TextFile;
import labkit.events.OneLine;
import labkit.files.SourceText;
import labkit.grader.grades.TestList;
import labkit.solution.KitFiles;
import labkit.solution.SourceUses;
import org.apache.commons.lang3.StringUtils;

/** Looks for an instructor's private files among those that students would get in a handout. */
final class SolutionLeaks {

  private static final int MAX_SOURCE_BYTES = 1 << 20;

  private final ProjectLayout project;
  private final List<String> errors = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /**
   * Checks the contracts, which are the interfaces and message types that students receive. Any
   * file in an {@code rpc} package counts as a contract, so a solution's file could end up there by
   * accident; it is suspect if no skeleton (starter code), test or other contract uses it. All labs
   * are checked, because every handout's {@code kit.jar} has all contracts.
   */
  SolutionLeaks(ProjectLayout project) throws IOException {
    this.project = project;
    List<String> listedFiles = TextFile.read(project.buildFile("kit-files")).lines().toList();
    List<String> publicSources = new ArrayList<>();
    Map<Path, String> unlistedRpcFiles = new HashMap<>();
    List<Path> contracts =
        javaFiles(project.mainSources()).stream().filter(KitFiles::isContract).toList();
    for (Path file : contracts) {
      String text = text(project.mainSources().resolve(file));
      if (isInRpcPackage(file) && !listedFiles.contains(file.toString())) {
        unlistedRpcFiles.put(file, text);
      } else {
        publicSources.add(text);
      }
    }
    javaFiles(project.skeletons())
        .forEach(file -> publicSources.add(text(project.skeletons().resolve(file))));
    KitFiles.labTestSources(project).forEach(file -> publicSources.add(text(file)));
    Set<Path> labsWithNonRpcContracts =
        contracts.stream()
            .filter(file -> !isInRpcPackage(file))
            .map(file -> file.getName(0))
            .collect(Collectors.toSet());

    for (Path file : SourceUses.unused(publicSources, unlistedRpcFiles)) {
      // A lab that keeps its whole contract in rpc may deliberately provide message types that no
      // test uses.
      boolean mayBeIntended =
          !labsWithNonRpcContracts.contains(file.getName(0))
              && !SourceUses.declaresClass(text(project.mainSources().resolve(file)));
      (mayBeIntended ? notes : errors).add(describeUnused(file));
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

  /** Possible leaks that may be intended, and so do not prevent a handout. */
  List<String> notes() {
    return List.copyOf(notes);
  }

  /**
   * A note for each copy of a solution's file or of a withheld test in a finished handout, even
   * inside an archive, and for each archive that cannot be searched.
   */
  List<String> copiesIn(Path handout, List<String> withheldTests) throws IOException {
    Map<String, Path> solutions = new HashMap<>();
    for (Path solution : solutionFiles()) {
      if (!text(solution).contains("Your code here")) { // starter code gives nothing away
        solutions.put(StringUtils.deleteWhitespace(text(solution)), solution);
      }
    }
    UnpackedFiles files = UnpackedFiles.below(handout);
    List<String> copies = new ArrayList<>();
    for (UnpackedFiles.Entry file : files.entries()) {
      String text =
          file.bytes().length > MAX_SOURCE_BYTES
              ? ""
              : StringUtils.deleteWhitespace(SourceText.of(file.bytes()).text());
      for (String test : withheldTests) {
        if (text.contains("void" + TestList.methodName(test) + "(")) {
          copies.add(
              "the handout's %s has the source of %s, which the plan withholds"
                  .formatted(OneLine.of(file.name()), test));
        }
      }
      Path solution = text.isEmpty() ? null : solutions.get(text);
      if (solution != null) {
        copies.add(
            "the handout's %s is identical to your solution's %s; make sure that students should see it"
                .formatted(OneLine.of(file.name()), solution));
      }
    }
    for (String name : files.unreadable()) {
      copies.add(
          "cannot open the handout's %s; make sure that it has no part of your solution"
              .formatted(OneLine.of(name)));
    }
    return copies;
  }

  private List<Path> solutionFiles() throws IOException {
    List<Path> files = new ArrayList<>();
    for (Path root : List.of(project.mainSources(), project.separateSolutions())) {
      if (Files.isDirectory(root)) {
        javaFiles(root).stream()
            .filter(file -> !KitFiles.isContract(file))
            .map(root::resolve)
            .forEach(files::add);
      }
    }
    return files;
  }

  private static boolean isInRpcPackage(Path file) {
    return file.getNameCount() == 3 && file.getName(1).toString().equals("rpc");
  }

  /** The Java files below a source root, relative to it, except package-info.java. */
  private static List<Path> javaFiles(Path root) throws IOException {
    return HandoutWriter.filesIn(root).stream()
        .filter(file -> file.toString().endsWith(".java") && !file.endsWith("package-info.java"))
        .map(root::relativize)
        .toList();
  }

  private static String text(Path file) {
    return SourceText.of(file).text();
  }
}
