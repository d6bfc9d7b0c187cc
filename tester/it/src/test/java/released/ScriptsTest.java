package released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import labkit.FileTree;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.Sampled;
import labkit.runner.ShellCommand;
import labkit.script.Script;
import labkit.script.ScriptFile;
import org.apache.commons.lang3.function.Failable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A released script keeps its meaning when a user runs a copy of it. */
class ScriptsTest {

  static Stream<Release> releases() {
    return Release.containing("scripts");
  }

  /** Leaves out a folder if neither its scripts nor their solution changed in that release. */
  static List<Arguments> folders() throws IOException {
    DistinctSolutions solutions = new DistinctSolutions();
    List<Arguments> cases = new ArrayList<>();
    for (Release release : releases().toList()) {
      for (Path folder : Release.sortedEntries(release.file("scripts"))) {
        String[] scripts =
            scriptsIn(folder).stream()
                .map(file -> Failable.get(() -> Files.readString(file)))
                .sorted()
                .toArray(String[]::new);
        if (scripts.length > 0 && solutions.isNew(labOf(folder), release.file("java"), scripts)) {
          cases.add(Arguments.of(release, folder));
        }
      }
    }
    return cases;
  }

  private static Lab labOf(Path folder) throws IOException {
    return Lab.all(ProjectLayout.CURRENT).stream()
        .filter(lab -> folder.endsWith(lab.testPackage()))
        .findFirst()
        .orElseThrow();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void stillParse(Release release) throws Exception {
    List<Path> files = scriptsIn(release.file("scripts"));
    assertThat(files).isNotEmpty();
    for (Path file : files) {
      assertThat(Script.parse(ScriptFile.of(file)).lines()).as(file.toString()).isNotEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("folders")
  @Sampled("2a5a5ba.*/kvraft")
  void stillPassOnTheSolutionOfTheirRelease(Release release, Path folder) throws Exception {

    ShellCommand.Result printed =
        ShellCommand.run(
            "make SOLUTION=%s SCRIPT=%s SEED=1 %s"
                .formatted(release.file("java"), folder, labOf(folder).name()));

    assertThat(printed.text().lines().filter(line -> line.startsWith("--- PASS")))
        .as(printed.text())
        .hasSameSizeAs(scriptsIn(folder));
    assertThat(printed.status()).isZero();
  }

  /** Leaves out the tables of choices, which only the kit reads. */
  private static List<Path> scriptsIn(Path folder) throws IOException {
    return FileTree.files(folder).stream()
        .filter(file -> file.toString().endsWith(ScriptFile.EXTENSION))
        .toList();
  }
}
