package released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import labkit.FileTree;
import labkit.Lab;
import labkit.MoreOf;
import labkit.ProjectLayout;
import labkit.Sampled;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.TestResult;
import labkit.rules.Rules;
import labkit.runner.BuiltKit;
import labkit.runner.ChildProcess;
import labkit.runner.ShellCommand;
import labkit.solution.SolutionBuild;
import labkit.workers.Jvm;
import mutants.Week;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Solutions written for any release pass with this kit. Each is the complete src/main/java of its
 * release, so it includes old copies of the kit's own files.
 */
class SolutionsTest {

  private static final String OLDEST = "81d483d";

  /** A release that had only Labs 3 and 4. */
  private static final String BEFORE_LAB_2 = "4575b3f";

  static Stream<String> solutions() {
    return Release.all().map(release -> "SOLUTION=" + release.file("java"));
  }

  static Stream<String> rafts() {
    return Release.containing("raft.jar").map(release -> "RAFT=" + release.file("raft.jar"));
  }

  @Test
  @Tag("long")
  void stillCompileWithLab4sTests(@TempDir Path folder) throws Exception {
    // Not this JVM, whose class path has the reference solution.
    Path tests = Path.of(Builder.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    List<String> command =
        Jvm.command(
            List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"),
            BuiltKit.CLASS_PATH + File.pathSeparator + tests,
            Builder.class);
    command.add(folder.toString());
    Release.all().forEach(release -> command.add(release.file("java").toString()));

    Process process = ChildProcess.of(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);

    assertThat(process.waitFor()).as(output).isZero();
  }

  /** Builds several solutions as make does, with one warm compiler. */
  static final class Builder {

    private Builder() {}

    /** Takes the output folder, and then each solution's folder. */
    public static void main(String[] arguments) throws Exception {
      Lab lab =
          Lab.all(ProjectLayout.CURRENT).stream()
              .filter(it -> it.name().equals("kvraft1"))
              .findFirst()
              .orElseThrow();
      for (String solution : List.of(arguments).subList(1, arguments.length)) {
        SolutionBuild.of(Map.of("SOLUTION", solution), lab, Rules.LATEST, Path.of(arguments[0]))
            .compile();
      }
    }
  }

  /** Each lab with every release whose code for it differs from today's, which make test runs. */
  private static List<Arguments> distinctSolutions() throws IOException {
    DistinctSolutions solutions = new DistinctSolutions();
    List<Arguments> cases = new ArrayList<>();
    for (Lab lab : Lab.all(ProjectLayout.CURRENT)) {
      if (!lab.isTorture() && solutions.isNew(lab, lab.defaultSolution())) {
        Stream<Release> releases = lab.isSolvedSeparately() ? Release.allOfLab6() : Release.all();
        for (Path sources : releases.map(release -> release.file("java")).toList()) {
          if (solutions.isNew(lab, sources)) {
            cases.add(Arguments.of(sources, lab.name()));
          }
        }
      }
    }
    return cases;
  }

  /** All of them unless a week is given, as for a {@link Sampled} test. */
  static List<Arguments> dueSolutions() throws IOException {
    return System.getenv().getOrDefault("WEEK", "").isEmpty()
        ? distinctSolutions()
        : Week.current().shareOf(distinctSolutions(), Sampled.WEEKS);
  }

  @ParameterizedTest
  @MethodSource("dueSolutions")
  @MoreOf("compiledRaftsPassLab4A")
  void passEachLabSimulated(Path sources, String lab) throws Exception {
    assertPasses("make SOLUTION=%s J=1 SEEDS=1-1 %s".formatted(sources, lab));
  }

  /** Each jar holds the Raft of a solution above, so this only has to show that it links. */
  @ParameterizedTest
  @MethodSource("rafts")
  @Sampled("65a6966")
  void compiledRaftsPassLab4A(String raft) throws Exception {
    assertPasses("make " + raft + " SIM=1 SEED=1 RUN='-run ^Test(Basic4A|Snapshot4C)$' rsm1");
  }

  /** Lab 4B's test needs all three layers. */
  @Test
  @MoreOf("compiledRaftsPassLab4A")
  void theOldestPassesInRealTime() throws Exception {
    assertPasses(
        "make SOLUTION="
            + Release.named(OLDEST).file("java")
            + " RUN='-run ^TestBasic4B$' kvraft1");
  }

  @ParameterizedTest
  @MethodSource({"solutions", "rafts"})
  @Sampled("RAFT=.*65a6966")
  void areNotRefusedByAGrader(String solution) throws Exception {
    assertThat(ShellCommand.run("make " + solution + " check-submission"))
        .satisfies(output -> assertThat(output.text()).contains("check-submission: accepted"))
        .satisfies(output -> assertThat(output.status()).isZero());
  }

  /** An old plan may list a test under a different part than today's plan does. */
  private static final String PLAN =
      """
      {"name": "released", "isolation": "none", "audit": "none", "seeds": 1, "parts": [
        {"name": "3A", "tests": [{"name": "TestBasicAgree3B", "points": 1}]},
        {"name": "4C", "tests": [{"name": "TestBasic4A", "points": 1, "after": "3A"},
                                {"name": "TestBasic4B", "points": 1}]}]}
      """;

  /** For the later ones, check-submission above compiles and verifies as the grader does. */
  @Test
  @MoreOf("areNotRefusedByAGrader")
  void theOldestGetsFullPoints(@TempDir Path folder) throws Exception {
    Path submissions = Files.createDirectory(folder.resolve("class"));
    FileTree.copy(Release.named(OLDEST).file("java"), submissions.resolve("ada"));
    Path plan = Files.writeString(folder.resolve("plan.json"), PLAN);
    ShellCommand.Result output =
        ShellCommand.run(
            "build/grade run --jobs 1 --submissions %s --plan %s --out %s"
                .formatted(submissions, plan, folder.resolve("marks")));
    assertThat(output.status()).as(output.text()).isZero();
    assertThat(folder.resolve("marks/grades.csv")).content().contains(",GRADED,3.0,3.0,");
    SubmissionResult result = SubmissionResult.read(folder.resolve("marks/ada"));
    assertThat(result.tests()).extracting(TestResult::part).containsExactly("3A", "4C", "4C");
    assertThat(result.parts()).extracting(PartResult::points).containsExactly(1.0, 2.0);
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
  @MoreOf("AllTargetTest.skipsALaterLabUntilTheSolutionHasCodeForIt")
  void targetAllSkipsLabsThatASolutionLacks() throws Exception {
    ShellCommand.Result output =
        ShellCommand.run(
            "make SOLUTION=%s SIM=1 RUN='-run ^(TestBasicAgree3B|TestBasic4[AB])$' all"
                .formatted(Release.named(BEFORE_LAB_2).file("java")));
    assertThat(output.text())
        .contains("note: skipping kvsrv1", "\nok  \tkvraft")
        .doesNotContain("FAIL");
    assertThat(output.status()).isZero();
  }

  @Test
  @MoreOf("AllTargetTest.skipsALabThatExtendsRaftIfAnotherRaftIsChosen")
  void targetAllSkipsLab6WithAnotherRaft() throws Exception {
    assertPasses(
        "make RAFT=src/test/fixtures/monitors J=1 SEEDS=1-1 RUN='-run Basic4B|Transfer6B' all");
  }

  // Lab 2 was added later, so an older solution may have its own package named kvsrv.
  @Test
  @Tag("long")
  void aSolutionMayHaveThePackageOfALaterLab(@TempDir Path folder) throws Exception {
    FileTree.copy(Release.named(BEFORE_LAB_2).file("java"), folder.resolve("java"));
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
