package architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.FileTree;
import labkit.runner.ShellCommand;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code .ci/run all} repeats whatever has not passed on today's files, and nothing else. */
@Tag("long")
class ResumedChecksTest {

  /** Logs its arguments, and fails if they contain $FAILS. Each soak class reports $REPORT. */
  private static final String FAKE_MAKE =
      """
      #!/bin/sh
      echo "$*" >>target/calls
      case $* in *soak*)
        mkdir -p target/surefire-reports
        for class in A B; do echo "$REPORT" >target/surefire-reports/TEST-a.${class}Test.xml; done
      esac
      case $* in
        *"${FAILS:-nothing}"*) exit 1 ;;
        *soak*) touch target/surefire-reports/complete ;;
      esac
      """;

  private static final String SOAK_CLASS = "@Tag(\"soak\") class %s {}";
  private static final String CLASS_A = "tester/it/src/test/java/a/ATest.java";
  private static final String SOAK_A = "SHARD=1/2 soak-kit-tests TEST=a/ATest.java";
  private static final String SOAK_B = "SHARD=2/2 soak-kit-tests TEST=a/BTest.java";
  private static final String CI_TESTS = "-k LONG=1 test smoke";

  @TempDir private Path folder;

  @BeforeEach
  void writeProject() throws IOException {
    for (String script : List.of(".ci/run", ".ci/passed.sh", "build/soak-classes")) {
      write(script, Files.readString(Path.of(script)));
    }
    for (String idle : List.of("build/browser", "build/box", "tester/junit/try-project")) {
      write(idle, "");
    }
    write("build/jdk", "echo jdk");
    write("jdk/release", "25");
    assertThat(write("bin/make", FAKE_MAKE).toFile().setExecutable(true)).isTrue();
    write(CLASS_A, SOAK_CLASS.formatted("ATest"));
    write("tester/it/src/test/java/a/BTest.java", SOAK_CLASS.formatted("BTest"));
  }

  @Test
  void repeatsOnlyTheStageThatFailed() throws Exception {
    ShellCommand.Result failed = runAll("FAILS=SHARD=3/4");
    assertThat(failed.status()).isEqualTo(1);
    assertThat(failed.text()).containsPattern("mutants:3/4 +FAILED .*\n +make J=2 SHARD=3/4");

    assertThat(callsOfPassingRun()).containsExactly("J=2 SHARD=3/4 mutants");
    assertThat(callsOfPassingRun()).isEmpty();
  }

  @Test
  void anEditedTestClassIsRepeatedWithCiButWithoutTheMutants() throws Exception {
    callsOfPassingRun();
    write(CLASS_A, SOAK_CLASS.formatted("ATest") + " // edited");

    assertThat(callsOfPassingRun())
        .contains(SOAK_A, CI_TESTS)
        .doesNotContain(SOAK_B)
        .noneMatch(call -> call.contains("mutants"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"tester/core/src/main/java/New.java", "jdk/release"})
  @Tag("soak")
  void anyOtherChangeRepeatsEverything(String file) throws Exception {
    List<String> everything = callsOfPassingRun();
    write(file, "changed");

    assertThat(callsOfPassingRun()).containsExactlyInAnyOrderElementsOf(everything);
  }

  @ParameterizedTest
  @ValueSource(strings = {"FAILS=soak", "REPORT='<failure/>'", "REPORT='<skipped/>'"})
  void aClassIsRepeatedUnlessAllOfItPassed(String variables) throws Exception {
    runAll(variables);

    assertThat(callsOfPassingRun()).containsExactly(SOAK_A, SOAK_B);
  }

  @Test
  void theMutantsNeverUseToolsThatFailedToBuild() throws Exception {
    runAll("FAILS=tools");

    assertThat(calls()).contains("J=2 mechanical-mutants").noneMatch(call -> call.contains("-o"));
  }

  private List<String> callsOfPassingRun() throws Exception {
    ShellCommand.Result result = runAll("");
    assertThat(result.status()).as(result.text()).isZero();
    return calls();
  }

  private ShellCommand.Result runAll(String variables) throws IOException, InterruptedException {
    write("target/calls", "");
    return ShellCommand.runIn(folder, variables + " PATH=\"$PWD/bin:$PATH\" bash .ci/run all");
  }

  private List<String> calls() throws IOException {
    return Files.readAllLines(folder.resolve("target/calls"));
  }

  private Path write(String file, String text) throws IOException {
    return Files.writeString(FileTree.withParents(folder.resolve(file)), text);
  }
}
