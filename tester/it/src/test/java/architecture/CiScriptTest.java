package architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.files.FileTree;
import labkit.runner.ShellCommand;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code .ci/run} runs every stage, and fails if any of them does. */
class CiScriptTest {

  /** Logs its arguments, and fails if they contain $FAILS. */
  private static final String FAKE_MAKE =
      """
      #!/bin/sh
      echo "$*" >>calls
      case $* in *"${FAILS:-nothing}"*) exit 1 ;; esac
      """;

  @TempDir private Path folder;

  @BeforeEach
  void writeProject() throws IOException {
    for (String script : List.of(".ci/run", "tester/tools/suites")) {
      write(script, Files.readString(Path.of(script)));
    }
    for (String idle : List.of("tester/tools/browser", "build/box", "tester/junit/try-project")) {
      write(idle, "");
    }
    assertThat(write("bin/make", FAKE_MAKE).toFile().setExecutable(true)).isTrue();
  }

  @Test
  void allAddsTheWeeklyStagesAndNamesTheCommandOfOneThatFailed() throws Exception {
    ShellCommand.Result failed = run("FAILS=RACE=1", "all");

    assertThat(failed.status()).isEqualTo(1);
    assertThat(failed.text()).containsPattern("races +FAILED .*\n +make J=2 RACE=1 mutants\n");
    assertThat(Files.readAllLines(folder.resolve("calls")))
        .contains("lint", "-k LONG=1 test smoke", "J=2 mutants", "soak-kit-tests");
  }

  @Test
  void aStageThatFailsInTheBackgroundFailsTheRunUntilItPasses() throws Exception {
    assertThat(run("FAILS=lint", "").status()).isEqualTo(1);
    assertThat(run("", "").status()).isZero();
  }

  @Test
  void runsASuiteByItsName() throws Exception {
    assertThat(run("", "test:modules test:course").status()).isZero();
    assertThat(Files.readAllLines(folder.resolve("calls")))
        .endsWith("-k LONG=1 SUITE=modules test smoke", "SUITE=course ci-kit-tests");
  }

  @Test
  void listsTheSuitesIfOneIsUnknown() throws Exception {
    ShellCommand.Result refused = run("", "test:cours");

    assertThat(refused.status()).isEqualTo(2);
    assertThat(refused.text()).contains("test:cours;", " course").hasLineCount(1);
  }

  private ShellCommand.Result run(String variables, String stages) throws Exception {
    return ShellCommand.runIn(
        folder, variables + " PATH=\"$PWD/bin:$PATH\" bash .ci/run " + stages);
  }

  private Path write(String file, String text) throws IOException {
    return Files.writeString(FileTree.withParents(folder.resolve(file)), text);
  }
}
