package released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.Sampled;
import labkit.files.FileTree;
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

  /** The first release that had scripts, and the last. */
  static List<Arguments> folders() throws IOException {
    List<Arguments> cases = new ArrayList<>();
    for (String commit : List.of("2a5a5ba", Release.last().toString())) {
      for (Path folder : Release.sortedEntries(Release.named(commit).file("scripts"))) {
        if (!scriptsIn(folder).isEmpty()) {
          cases.add(Arguments.of(folder));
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
  void stillPassOnTheReference(Path folder) throws Exception {
    ShellCommand.Result printed =
        ShellCommand.run("make SCRIPT=%s SEED=1 %s".formatted(folder, labOf(folder).name()));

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
