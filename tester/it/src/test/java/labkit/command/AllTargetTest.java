package labkit.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import labkit.runner.ShellCommand;
import mutants.SolutionSources;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adding a lab breaks no {@code make all} command that worked without it. */
class AllTargetTest {

  private static final ProjectLayout PROJECT = ProjectLayout.CURRENT;

  /** Shared, so that each lab is compiled once. */
  @TempDir private static Path labs3And4;

  @TempDir private Path solution;

  @BeforeAll
  static void writeLabs3And4() throws IOException {
    SolutionSources.writePackages(labs3And4, "raft", "rsm", "kvraft");
  }

  @Test
  void runsEveryLabOnTheReference() throws IOException {
    assertThat(labsWith(Map.of()))
        .contains("mr", "kvsrv1", "raft1", "rsm1", "kvraft1", "shardkv", "production")
        .isEqualTo(labsWith(Map.of("SOLUTION", "src/main/java")));
  }

  @Test
  void skipsALaterLabUntilTheSolutionHasCodeForIt() throws IOException {
    Map<String, String> variables = Map.of("SOLUTION", solution.toString());
    FileTree.copy(PROJECT.mainSources(), solution); // includes Lab 6's contracts
    Files.writeString(solution.resolve("production/Unrelated.java"), "");
    assertThat(labsWith(variables)).contains("shardkv").doesNotContain("production");

    Files.writeString(solution.resolve("production/Node.java"), "");
    assertThat(labsWith(variables)).contains("production");
  }

  @Test
  void skipsALabThatExtendsRaftIfAnotherRaftIsChosen() throws IOException {
    assertThat(labsWith(Map.of("RAFT", "src/test/fixtures/monitors")))
        .contains("kvraft1", "shardkv")
        .doesNotContain("production");
  }

  @Test
  @Tag("long")
  void skipsALabInWhichThePatternSelectsNoTest() throws Exception {

    ShellCommand.Result some =
        ShellCommand.run("make SOLUTION='%s' RUN='-run TestBasic4A' all".formatted(labs3And4));

    assertThat(some.text())
        .contains("skipping raft1", "--- PASS: TestBasic4A")
        .doesNotContain("FAIL");
    assertThat(some.status()).isZero();
  }

  @Test
  @Tag("long")
  void aPatternMustSelectATestInSomeLabAndInEachNamedLab() throws Exception {

    String make = "make SOLUTION='%s' ".formatted(labs3And4);

    for (String arguments : List.of("RUN='-skip .' all", "RUN='-run TestBasic4A' raft1 rsm1")) {
      ShellCommand.Result none = ShellCommand.run(make + arguments);
      assertThat(none.text()).contains("no tests to run");
      assertThat(none.status()).isNotZero();
    }
  }

  private static List<String> labsWith(Map<String, String> variables) throws IOException {
    return new MultiTargetRun(
            PROJECT, CommandLineArgs.parse(List.of()), Variables.of(variables, Map.of()))
        .studentLabs(Lab.all(PROJECT)).stream().map(Lab::name).toList();
  }
}
