package labkit.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import labkit.GoldenFile;
import labkit.KitVersion;
import labkit.runner.ShellCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The {@code ./lab} commands that run no tests. */
class LabCommandTest {

  @Test
  void printsTheKitAndJavaVersions() throws Exception {
    ShellCommand.Result printed = ShellCommand.run("./lab --version");

    assertThat(printed.text()).containsPattern(Pattern.quote(KitVersion.number()) + ", Java \\d+");
    assertThat(printed.status()).isZero();
  }

  @Test
  @Tag("long")
  void helpListsTheLabsWithoutAliases() throws Exception {
    assertThat(ShellCommand.run("./lab").text())
        .contains("--version", "  torture ", "  torture4 ")
        .doesNotContain("torture3", "  LAB ");
  }

  @Test
  void helpNeedsNoBuild(@TempDir Path clone) throws Exception {
    ShellCommand.run("tar -cf - lab build/usage | tar -xf - -C '%s'".formatted(clone));

    assertThat(ShellCommand.runIn(clone, "sh lab help").text())
        .startsWith("Usage: make")
        .contains("build/labs lists the labs");
  }

  @ParameterizedTest
  @ValueSource(strings = {"./lab raft1 3A", "make help raft1 3A"})
  @Tag("long")
  void refusesAnUnknownWordBeforeAnythingRuns(String command) throws Exception {
    ShellCommand.Result printed = ShellCommand.run(command);

    assertThat(printed.text()).contains("-run 3A").doesNotContain("=== RUN", "Usage:");
    assertThat(printed.status()).isEqualTo(2);
  }

  /** Otherwise make and ./lab could pass a target back and forth forever. */
  @Test
  void makeDoesNotOfferTheTargetsThatItPassesToLab() throws Exception {
    assertThat(ShellCommand.run("make -s list-targets").text().split("\\s+"))
        .contains("lint", "mutants", "handout")
        .doesNotContain("raft1", "all", "check", "why", "play", "Makefile");
  }

  @ParameterizedTest
  @CsvSource({"study!, jdk, ends in '!'", "a:b, kit, contains ':'"})
  void namesAFolderThatJavaCannotHandle(
      String name, String script, String problem, @TempDir Path root) throws Exception {
    Path folder = Files.createDirectories(root.resolve(name).resolve("kit"));
    ShellCommand.Result printed =
        ShellCommand.run("kit=$PWD && cd '%s' && sh \"$kit/build/%s\"".formatted(folder, script));

    assertThat(printed.text()).hasLineCount(1).contains(problem, name);
    assertThat(printed.status()).isNotZero();
  }

  @Test
  @EnabledOnOs(OS.LINUX) // macOS does not allow such names
  void namesAFolderThatIsNotUtf8(@TempDir Path root) throws Exception {
    String command =
        "kit=$PWD && cd '"
            + root
            + "' && name=$(printf 'caf\\351') && mkdir $name &&"
            + " (cd $name && sh \"$kit/build/jdk\" 2>&1 | iconv -c -f UTF-8 -t UTF-8); rmdir $name";

    assertThat(ShellCommand.run(command).text()).contains("not valid UTF-8");
  }

  @Tag("golden")
  @Test
  @Tag("long")
  void usageErrorsMatchGoldenFile() throws Exception {
    StringBuilder errors = new StringBuilder();
    for (String arguments :
        List.of(
            "why",
            "play raft1 rsm1",
            "play raft2",
            "raft1 -watch -sim=false",
            "FOLDER=docs raft1",
            "SCRIPT=x mr",
            "check",
            "-run raft1",
            "why raft1 rsm1",
            "all -watch")) {
      ShellCommand.Result printed = ShellCommand.run("./lab " + arguments);
      assertThat(printed.status()).as(arguments).isEqualTo(2);
      // A line about building the kit may come first.
      errors.append(arguments + "\n    " + printed.text().lines().toList().getLast() + "\n");
    }

    GoldenFile.assertMatches("lab-usage-errors", errors.toString());
  }
}
