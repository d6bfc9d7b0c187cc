package labkit.handout;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.ProjectLayout;
import labkit.TextFile;
import labkit.UsageException;
import labkit.files.SourceText;
import labkit.solution.KitFiles;
import labkit.solution.PrivateTests;
import labkit.solution.SourceUses;

/** Finds an instructor's files of which the kit cannot tell whether they are secret. */
record DoubtfulFiles(ProjectLayout project) {

  /** Throws a {@link UsageException} that says how to declare each one public or private. */
  void requireNone() throws IOException {
    List<String> problems = new ArrayList<>();
    unusedRpcFiles().forEach(file -> problems.add(describeUnused(file)));
    PrivateTests tests = new PrivateTests(project);
    Set<Path> withheld = tests.files();
    tests.unlistedTests().stream()
        .filter(file -> !withheld.contains(file))
        .forEach(file -> problems.add(describeNeeded(file)));
    if (!problems.isEmpty()) {
      throw new UsageException(String.join("\n", problems));
    }
  }

  /**
   * Any file in an {@code rpc} package counts as a contract, so a solution's file could end up
   * there by accident. It is suspect if no skeleton, test or other contract uses it. All labs are
   * checked, because every handout's {@code kit.jar} has all contracts.
   */
  private Set<Path> unusedRpcFiles() throws IOException {
    List<String> listedFiles = TextFile.read(project.buildFile("kit-files")).lines().toList();
    List<String> publicSources = new ArrayList<>();
    Map<Path, String> unlistedRpcFiles = new HashMap<>();
    for (Path file : SourceFiles.javaIn(project.mainSources())) {
      if (KitFiles.isContract(file)) {
        String text = text(project.mainSources().resolve(file));
        if (isInRpcPackage(file) && !listedFiles.contains(file.toString())) {
          unlistedRpcFiles.put(file, text);
        } else {
          publicSources.add(text);
        }
      }
    }
    SourceFiles.javaIn(project.skeletons())
        .forEach(file -> publicSources.add(text(project.skeletons().resolve(file))));
    KitFiles.labTestSources(project).forEach(file -> publicSources.add(text(file)));
    return SourceUses.unused(publicSources, unlistedRpcFiles);
  }

  private String describeNeeded(Path file) {
    return ("%s is private, but a published lab needs it. If students should have it, add the line %s"
            + " to build/lab-tests; otherwise remove its name from the published tests")
        .formatted(project.testSources().resolve(file), file);
  }

  private String describeUnused(Path file) {
    return ("students get every file in an rpc package, but no skeleton or test uses %s. If it is part"
            + " of your solution, add the line !%s to build/kit-files; if students should have it,"
            + " add the line %s")
        .formatted(project.mainSources().resolve(file), file, file);
  }

  private static boolean isInRpcPackage(Path file) {
    return file.getNameCount() == 3 && file.getName(1).toString().equals("rpc");
  }

  private static String text(Path file) {
    return SourceText.of(file).text();
  }
}
