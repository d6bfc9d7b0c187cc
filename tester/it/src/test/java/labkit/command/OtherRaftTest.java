package labkit.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import labkit.runner.ShellCommand;
import mutants.SolutionSources;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Code that does not compile as a whole, as with {@code RAFT=} and a solution that extends its own
 * Raft.
 */
@Tag("long")
class OtherRaftTest {

  @Test
  void explainsWhyAnOrdinaryRaftDoesNotFit() throws Exception {
    ShellCommand.Result printed =
        ShellCommand.run("./lab RAFT=src/main/java class-path production");

    assertThat(printed.text()).contains("leave out RAFT").doesNotContain("error:");
    assertThat(printed.status()).isOne();
  }

  @Test
  void acceptsARaftThatHasTheAdditions() throws Exception {
    ShellCommand.Result printed =
        ShellCommand.run("./lab RAFT=src/solutions/production class-path production");

    assertThat(printed.status()).as(printed.text()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"raft, RAFT=", "rsm, RAFT=src/main/java SOLUTION="})
  void stillShowsRealCompileErrors(String broken, String variables, @TempDir Path folder)
      throws Exception {
    SolutionSources.writePackages(folder, "raft", "rsm");
    Files.writeString(
        folder.resolve(broken + "/Typo.java"), "package " + broken + "; class Typo {");

    assertThat(ShellCommand.run("./lab " + variables + folder + " class-path rsm1").text())
        .containsOnlyOnce("Typo.java:1: error:")
        .doesNotContain("leave out RAFT");
  }

  @Test
  void leavesOutABrokenPackageThatTheLabDoesNotUse(@TempDir Path folder) throws Exception {
    SolutionSources.writePackages(folder, "kvsrv");
    Files.writeString(
        Files.createDirectory(folder.resolve("scratch")).resolve("Typo.java"),
        "package scratch; class Typo {");

    ShellCommand.Result printed =
        ShellCommand.run("./lab SOLUTION=" + folder + " class-path kvsrv1");

    assertThat(printed.text())
        .containsSubsequence("left out: ", "Typo.java")
        .doesNotContain("error:");
    assertThat(printed.status()).isZero();
  }
}
