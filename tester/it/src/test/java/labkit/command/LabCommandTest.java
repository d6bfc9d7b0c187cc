package labkit.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import labkit.GoldenFile;
import labkit.KitVersion;
import labkit.runner.ShellCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The {@code ./lab} commands that run no tests. */
class LabCommandTest {

  @Test
  void printsTheKitAndJavaVersions() throws Exception {
    ShellCommand.Result printed = ShellCommand.run("./lab --version");

    assertThat(printed.text()).containsPattern(Pattern.quote(KitVersion.number()) + ", Java \\d+");
    assertThat(printed.status()).isZero();
  }

  /** The script prints the help itself, unless there are other arguments. */
  @Test
  void scriptAndProgramPrintTheSameHelpWithoutAliases() throws Exception {
    String help = ShellCommand.run("./lab help").text();

    assertThat(help).contains("--version", "  torture ", "  torture4 ").doesNotContain("torture3");
    assertThat(ShellCommand.run("./lab V=1 help").text()).endsWith(help);
  }

  @Tag("golden")
  @Test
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
            "check")) {
      ShellCommand.Result printed = ShellCommand.run("./lab " + arguments);
      assertThat(printed.status()).as(arguments).isEqualTo(2);
      // A line about building the kit may come first.
      errors.append(arguments + "\n    " + printed.text().lines().toList().getLast() + "\n");
    }

    GoldenFile.assertMatches("lab-usage-errors", errors.toString());
  }
}
