package released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import labkit.FileTree;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.Sampled;
import labkit.runner.ShellCommand;
import labkit.script.Script;
import labkit.script.ScriptFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A released script keeps its meaning when a user runs a copy of it. */
class ScriptsTest {

  static Stream<Release> releases() {
    return Release.containing("scripts");
  }

  static Stream<Arguments> folders() {
    return releases()
        .flatMap(release ->
            Release.sortedEntries(release.file("scripts")).stream()
                .filter(folder -> !folder.endsWith("production")) // it has only a table
                .map(folder -> Arguments.of(release, folder)));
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
    Lab lab =
        Lab.all(ProjectLayout.CURRENT).stream()
            .filter(each -> folder.endsWith(each.testPackage()))
            .findFirst()
            .orElseThrow();

    ShellCommand.Result printed =
        ShellCommand.run(
            "make SOLUTION=%s SCRIPT=%s SEED=1 %s"
                .formatted(release.file("java"), folder, lab.name()));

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
