package released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.MoreOf;
import labkit.ProjectLayout;
import labkit.Sampled;
import labkit.runner.ShellCommand;
import mutants.SolutionSources;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Solutions written for the last release pass with this kit. The main one is the complete
 * src/main/java of that release, so it includes old copies of the kit's own files.
 */
class SolutionsTest {

  private static final Path SOURCES = Release.last().file("java");
  private static final String RAFT = "RAFT=" + Release.last().file("raft.jar");

  static Stream<Arguments> labs() throws IOException {
    return Lab.all(ProjectLayout.CURRENT).stream()
        .filter(lab -> !lab.isTorture())
        .map(lab ->
            Arguments.of(
                lab.name(), lab.isSolvedSeparately() ? Release.last().file("lab6") : SOURCES));
  }

  @ParameterizedTest
  @MethodSource("labs")
  @Sampled("rsm1")
  void passEachLabSimulated(String lab, Path sources) throws Exception {
    assertPasses("make SOLUTION=%s J=1 SEEDS=1-1 %s".formatted(sources, lab));
  }

  /** The jar holds the Raft of the solution above, so this only has to show that it links. */
  @Test
  @Tag("long")
  void theCompiledRaftPassesLab4A() throws Exception {
    assertPasses("make " + RAFT + " SIM=1 SEED=1 RUN='-run ^Test(Basic4A|Snapshot4C)$' rsm1");
  }

  static Stream<String> solutions() {
    return Stream.of("SOLUTION=" + SOURCES, RAFT);
  }

  @ParameterizedTest
  @MethodSource("solutions")
  @Sampled("SOLUTION=")
  void areNotRefusedByAGrader(String solution) throws Exception {
    assertThat(ShellCommand.run("make " + solution + " check-submission"))
        .satisfies(output -> assertThat(output.text()).contains("check-submission: accepted"))
        .satisfies(output -> assertThat(output.status()).isZero());
  }

  private static void assertPasses(String command) throws IOException, InterruptedException {
    ShellCommand.Result output = ShellCommand.run(command);
    assertThat(output.text())
        .contains("\nok  \t")
        .doesNotContain("FAIL")
        .doesNotContain(
            "warning:", "after kill()", "note: kill()", "note: busy loop", "note: deadlock");
    assertThat(output.status()).isZero();
  }

  @Test
  @MoreOf("AllTargetTest.skipsALabThatExtendsRaftIfAnotherRaftIsChosen")
  void targetAllSkipsLab6WithAnotherRaft() throws Exception {
    assertPasses(
        "make RAFT=src/test/fixtures/monitors J=1 SEEDS=1-1 RUN='-run Basic4B|Transfer6B' all");
  }

  // A course may skip Lab 2, so a solution may have its own package named kvsrv.
  @Test
  @Tag("long")
  void aSolutionMayHaveThePackageOfAnotherLab(@TempDir Path folder) throws Exception {
    SolutionSources.writePackages(folder.resolve("java"), "raft");
    Path own = Files.createDirectory(folder.resolve("java/kvsrv"));
    Files.writeString(
        own.resolve("KvServer.java"),
        "package kvsrv; public class KvServer { public static final int NOBODY = -1; }");
    Path user = folder.resolve("java/raft/Voter.java");
    Files.writeString(user, "package raft; class Voter { int vote = kvsrv.KvServer.NOBODY; }");
    assertPasses(
        "make SOLUTION=" + folder.resolve("java") + " SIM=1 RUN='-run ^TestBasicAgree3B$' raft1");
  }

  // Confirms that the other tests would fail if a contract were removed.
  @Test
  @Tag("long")
  void aSolutionThatImportsARemovedTypeFails(@TempDir Path folder) throws Exception {
    Path raft = Files.createDirectory(folder.resolve("raft")).resolve("Raft.java");
    Files.writeString(raft, "package raft; import labrpc.Gone; class Raft {}");
    ShellCommand.Result output =
        ShellCommand.run("make SOLUTION=" + folder + " SIM=1 RUN='-run ^TestBasicAgree3B$' raft1");
    assertThat(output.text()).contains("Raft.java:1: error: cannot find symbol");
    assertThat(output.status()).isEqualTo(2);
  }
}
