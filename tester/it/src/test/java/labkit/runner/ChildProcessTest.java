package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import labkit.files.FileTree;
import org.junit.jupiter.api.Test;

/** Child processes behave the same regardless of the variables that the tests were started with. */
class ChildProcessTest {

  private static final List<Path> ROOTS =
      List.of(Path.of("tester/it/src/test/java"), Path.of("tester/mutation/src/main/java"));

  @Test
  void removesTheVariablesThatTheRunnerAndMakefilesRead() {
    assertThat(ChildProcess.removedVariables())
        .containsAll(FlagParser.variableNames())
        .contains("RUN", "SOLUTION", "RAFT", "PARTS", "AOT", "HISTORY", "MUTANT")
        .contains("LIBS", "LIBS_OF_POM", "LAB_TYPED", "MAKEFLAGS", "N")
        .doesNotContain("PATH", "HOME", "JAVA_HOME", "MVN", "LABS", "MAVEN", "KIT");
  }

  @Test
  void childInheritsNoRemovedVariable() {
    assertThat(ChildProcess.of(List.of("true")).environment().keySet())
        .contains("PATH")
        .doesNotContainAnyElementsOf(ChildProcess.removedVariables());
  }

  @Test
  void testsStartProcessesOnlyThroughChildProcess() throws IOException {
    List<String> starters = new ArrayList<>();
    for (Path root : ROOTS) {
      FileTree.files(root).stream()
          .filter(file -> file.toString().endsWith(".java"))
          .filter(ChildProcessTest::startsProcesses)
          .forEach(file -> starters.add(root.relativize(file).toString()));
    }

    assertThat(starters)
        .containsExactlyInAnyOrder(
            "labkit/runner/ChildProcess.java",
            "fixtures/UnusualFailures.java",
            "labkit/grader/hostile/HostileArchives.java",
            "labkit/grader/hostile/HostileSources.java",
            "labkit/grader/RealWorkersTest.java");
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
