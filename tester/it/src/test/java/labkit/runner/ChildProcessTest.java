package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whatever variables the tests are run with, they look at the same. */
class ChildProcessTest {

  private static final Path TESTS = Path.of("tester/it/src/test/java");

  @Test
  void knowsWhatTheRunnerAndTheMakefilesRead() {
    assertThat(ChildProcess.variables())
        .containsAll(Flags.variables())
        .contains("RUN", "SOLUTION", "RAFT", "PARTS", "OUT", "AOT", "HISTORY", "MISTAKE")
        .contains("LIBS", "LIBS_OF_POM", "LAB_TYPED", "MAKEFLAGS", "N")
        .doesNotContain("PATH", "HOME", "JAVA_HOME", "MVN", "LABS", "MAVEN", "KIT");
  }

  @Test
  void aProcessGetsNoneOfThem() {
    assertThat(ChildProcess.of(List.of("true")).environment().keySet())
        .contains("PATH")
        .doesNotContainAnyElementsOf(ChildProcess.variables());
  }

  @Test
  void noTestStartsAProcessInAnotherWay() throws IOException {
    try (Stream<Path> files = Files.walk(TESTS)) {
      assertThat(
              files
                  .filter(file -> file.toString().endsWith(".java"))
                  .filter(ChildProcessTest::startsProcesses)
                  .map(file -> TESTS.relativize(file).toString()))
          .containsExactlyInAnyOrder(
              "labkit/runner/ChildProcess.java",
              "fixtures/InTrouble.java",
              "labkit/grader/hostile/Packages.java",
              "labkit/grader/hostile/Sources.java",
              "labkit/grader/SubmissionRunnerTest.java");
    }
  }

  private static boolean startsProcesses(Path file) {
    try {
      String text = Files.readString(file);
      return text.contains("new ProcessBuilder" + "(") || text.contains("getRuntime()" + ".exec(");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
