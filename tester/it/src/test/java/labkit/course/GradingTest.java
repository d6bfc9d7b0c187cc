package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import labkit.FileTree;
import labkit.course.GradeCommand.Output;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import org.apache.commons.lang3.function.FailableConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** End-to-end tests that grade a small class. */
@Tag("long")
class GradingTest extends GradingTestBase {

  /** Prints a forged worker reply and exits. */
  private static final String FORGER =
      """
      package raft;
      final class Forges {
        static void now() throws Exception {
          java.io.PrintStream out = new java.io.PrintStream(new java.io.FileOutputStream("/proc/self/fd/1"));
          out.println("{\\"kind\\":\\"ANSWER\\",\\"answer\\":{\\"task\\":1,\\"kind\\":\\"PASSED\\"}}");
          Runtime.getRuntime().halt(0);
        }
      }
      """;

  /**
   * Each further lab takes more JVMs, and so does the third seed, which is checked for determinism.
   */
  private static final String LAB_3 =
      """
      {"name": "small", "seeds": 2, "isolation": "none", "audit": "none", "parts": [
        {"name": "3A", "tests": [{"name": "TestInitialElection3A", "points": 4}]}]}
      """;

  @TempDir private static Path graded;

  @BeforeEach
  void planLab3() throws IOException {
    writePlan(LAB_3);
  }

  @Test
  void gradesSkeletonHalfASolutionAndForger() throws Exception {
    writePlan(PLAN.replace("\"seeds\": 3", "\"seeds\": 2"));
    writeClass();
    jobs = 2;

    Output output = run();

    assertThat(output.err().lines().filter(line -> !line.matches("\\d+ of 3 submissions.*")))
        .as("besides its progress")
        .satisfiesExactlyInAnyOrder(
            line -> assertThat(line).contains("not audited"),
            line -> assertThat(line).startsWith("skeleton: ").contains("unchanged starter code"));
    assertThat(output.status()).isEqualTo(1); // one submission is refused
    assertThat(result("skeleton").points()).hasValue(0);

    SubmissionResult forger = result("forges");
    assertThat(forger.status()).isEqualTo(Status.REFUSED);
    assertThat(forger.points()).hasValue(0);
    assertThat(forger.why())
        .anySatisfy(why ->
            assertThat(why)
                .startsWith("raft/Forges.java:4: ")
                .contains("java.io.FileOutputStream"));
    assertThat(result("half").points()).as("Lab 3 needs no rsm").hasValue(4);
    assertThat(output.out().lines()).hasSize(5);
    assertThat(output.out().lines().toList().getLast())
        .isEqualTo("report: " + out.resolve("report.html"));
    assertThat(out.resolve("report.html")).isNotEmptyFile();
    assertThat(out.resolve("grades.csv")).content().contains("half,");
    assertThat(Files.readAllLines(out.resolve("manifest.jsonl"))).hasSize(3);

    List<String> runs = journalLines();
    Output again = run();
    assertThat(again.status()).isEqualTo(1);
    assertThat(journalLines()).as("completed runs are not repeated").isEqualTo(runs);

    String result = Files.readString(out.resolve("half/result.json"));
    Files.delete(out.resolve("half/result.json"));
    assertThat(merge().status()).isEqualTo(1);
    assertThat(out.resolve("half/result.json")).content().isEqualTo(result);
  }

  @Test
  @Tag("soak")
  void aPlanCanAllowAMemberForOneSubmission() throws Exception {
    for (String id : List.of("ada", "bob")) {
      Files.writeString(
          submitRaft(id).resolve("raft/Debug.java"),
          "package raft; class Debug { static final Object ON = System.getProperty(\"debug\"); }");
    }
    run();
    assertThat(result("ada").status()).isEqualTo(Status.REFUSED);

    String allowed = "{\"allowed\": {\"ada\": [\"java.lang.System.getProperty\"]},";
    writePlan(LAB_3.replaceFirst("\\{", allowed));
    run();
    assertThat(result("ada").points()).hasValue(4);
    assertThat(result("bob").status()).isEqualTo(Status.REFUSED);
    assertThat(Files.readAllLines(out.resolve("submissions.csv")))
        .anyMatch(line -> line.startsWith("ada,ada,GRADED,java.lang.System.getProperty,"))
        .anyMatch(line -> line.startsWith("bob,bob,REFUSED,,"));
  }

  /** The instructor may have changed build/allowed. */
  @Test
  @Tag("soak")
  void reverifiesRejectedSubmissions() throws Exception {
    startWithGraded("ada", this::submitRaft);
    edit(out.resolve("ada/intake.json"), "GRADED", "REFUSED");
    run();
    assertThat(result("ada").points()).hasValue(4);
  }

  @Test
  @Tag("soak")
  void aTruncatedJournalKeepsTheGradeAndIsRerun() throws Exception {
    startWithGraded("ada", this::submitRaft);
    Path journal = journals().getFirst();
    String whole = Files.readString(journal);
    // Truncate the last line, as if the grader had been killed.
    Files.writeString(journal, whole.substring(0, whole.length() - 10));

    Output merged = merge();

    assertThat(merged.status()).isEqualTo(3);
    assertThat(merged.err()).containsPattern("ada: runs-\\S+jsonl, line \\d+ ");
    assertThat(result("ada").points()).as("the grade is kept").hasValue(4);
    assertThat(run().status()).isZero();
    assertThat(journals()).hasSize(2);
    assertThat(Files.readString(journals().getLast()).lines()).hasSize(1);
    assertThat(result("ada").points()).hasValue(4);
  }

  @Test
  @Tag("soak")
  void aSignalStopsGradingAndKeepsCompletedRuns() throws Exception {
    submitRaft("ada");
    writePlan(LAB_3.replace("\"seeds\": 2", "\"seeds\": 10000"));
    Path output = folder.resolve("said");
    Process grader =
        GradeCommand.process("", arguments(out, 0))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      await()
          .atMost(Duration.ofMinutes(3))
          .ignoreExceptions()
          .until(() -> !journalLines().isEmpty());
      grader.destroy();
      assertThat(grader.waitFor(Duration.ofSeconds(9))).as("before the limit of 10 s").isTrue();
    } finally {
      grader.destroyForcibly();
    }

    assertThat(grader.exitValue()).isEqualTo(143);
    assertThat(output).content().containsPattern("(?m)^interrupted;.*\n\\z");
    assertThat(result("ada").status()).isEqualTo(Status.INCOMPLETE);
    assertThat(result("ada").cost().runs()).isPositive();
  }

  @Test
  @Tag("soak")
  void gradingTwiceDiffersOnlyInCost() throws Exception {
    startWithGraded("wrong", this::writeWithoutElections);

    Path second = folder.resolve("second");
    jobs = 2;
    assertThat(run(second).status()).isZero();

    assertThat(withoutCost(second, "wrong")).isEqualTo(withoutCost(out, "wrong"));
    assertThat(grade("diff", second.toString(), out.toString()).status()).isZero();
    Files.writeString(journals().getFirst(), "");
    merge();
    Output other = grade("diff", second.toString(), out.toString());
    assertThat(other.status()).isEqualTo(1);
    assertThat(other.out()).contains("wrong: status: GRADED, then INCOMPLETE");
  }

  @Test
  void failuresCanBeReplayedAndRevealed() throws Exception {
    startWithGraded("wrong", this::writeWithoutElections);
    String key = folder.resolve("plan.json.key").toString();
    Path feedback = out.resolve("wrong/feedback/index.html");

    Output replay = replay("wrong", 1, key);
    String shown = "SIM=1 SEED=\\d+ RUN=\"-run '\\^TestInitialElection3A\\$'\" raft1\\s*";
    assertThat(replay.out()).matches("make RULES=1.2.0 SOLUTION=.*/wrong/src " + shown);
    String seed = replay.out().replaceFirst("(?s).*SEED=(\\d+).*", "$1");
    assertThat(Files.readString(feedback))
        .doesNotContain("SEED=" + seed)
        .as("a public seed shows it")
        .contains("make RULES=1.2.0 SIM=1 SEED=1 RUN=");
    assertUsage(" ada ", replay("ada", 1, key));
    assertUsage("2, not 4", replay("wrong", 4, key));

    assertThat(grade("reveal", out.toString(), "--key", key).status()).isZero();
    assertThat(Files.readString(feedback)).contains("SEED=" + seed);
  }

  private Output replay(String id, int seedIndex, String key) throws Exception {
    return grade(
        "replay", out.toString(), id, "TestInitialElection3A", "" + seedIndex, "--key", key);
  }

  @Test
  void anAppealChangesNothingForOthers() throws Exception {
    startWithGraded("ada", this::submitRaft);
    Files.writeString(FileTree.withParents(submissions.resolve("bob/notes.txt")), "to do");
    assertThat(run().status()).as("bob is refused").isOne();
    edit(out.resolve("plan.json"), "\"points\": 4", "\"points\": 40");
    assertThat(merge().status()).isOne();
    assertThat(result("ada").points()).hasValue(40);
    String grades = Files.readString(out.resolve("grades.csv"));

    Output appeal = run("--only", "bob");

    assertThat(appeal.err()).contains("ada", out.resolve("plan.json").toString());
    assertThat(merge().status()).isOne();
    assertThat(out.resolve("grades.csv")).hasContent(grades);
  }

  @Test
  void waivingATestRerunsNothing() throws Exception {
    startWithGraded("wrong", this::writeWithoutElections);
    assertThat(result("wrong").points()).hasValue(0);
    List<String> runs = journalLines();

    String allowed = "{\"allowed\": {\"wrong\": [\"TestInitialElection3A\"]},";
    writePlan(LAB_3.replaceFirst("\\{", allowed));
    assertThat(run().status()).isZero();

    assertThat(result("wrong").points()).hasValue(4);
    assertThat(journalLines()).isEqualTo(runs);
    assertThat(out.resolve("wrong/feedback/index.html"))
        .content()
        .containsPattern("3A</bdi></b>: <bdi>TestInitialElection3A ");
    assertThat(Files.readAllLines(out.resolve("submissions.csv")))
        .anyMatch(line -> line.startsWith("wrong,wrong,GRADED,TestInitialElection3A,"));
  }

  @Test
  void keepsOldGradesUntilTheNewPlansRunsFinish() throws Exception {
    startWithGraded("ada", this::submitRaft);
    String result = withoutCost(out, "ada");
    Path stored = out.resolve("plan.json");
    String plan = Files.readString(stored);

    Files.writeString(stored, plan.replace("\"seeds\": 2", "\"seeds\": 4"));
    assertThat(merge().status()).isEqualTo(3);

    assertThat(result("ada").points()).hasValue(4);
    assertThat(result("ada").isOutdated()).isTrue();
    for (String file : List.of("grades.csv", "report.html", "ada/feedback/index.html")) {
      assertThat(out.resolve(file)).content().contains("earlier plan");
    }

    Files.writeString(stored, plan);
    assertThat(merge().status()).isZero();
    assertThat(withoutCost(out, "ada")).isEqualTo(result);
  }

  @Test
  @Tag("soak")
  void calibratingNeverLowersAFloor() throws Exception {
    String plan = writePlan(LAB_3.replace("\"points\": 4", "\"points\": 4, \"floor\": 0.5"));
    assertThatTheSkeletonPassesNothing(Path.of(plan));
    assertThat(Path.of(plan)).content().contains("\"floor\": 0.5");
  }

  /** So nobody has to calibrate the default plan. */
  @Test
  @Tag("soak")
  void theSkeletonPassesNoTestInTheDefaultPlan() throws Exception {
    Path plan = folder.resolve("default.json");
    assertThat(grade("plan", plan.toString(), "--seeds", "1").status()).isZero();
    edit(plan, "\"box\"", "\"none\"");
    edit(plan, "\"processes\"", "\"none\"");
    assertThatTheSkeletonPassesNothing(plan);
  }

  private void assertThatTheSkeletonPassesNothing(Path plan) throws Exception {
    Output output = grade("calibrate", "--plan", plan.toString(), "--out", out.toString());
    assertThat(output.out()).contains("skeleton\tgraded\t0 of ").doesNotContain("Test");
    assertThat(output.status()).isZero();
  }

  @Test
  void reportsUsageErrorsInOneLine() throws Exception {
    submitReference("reference");
    assertUsage(" ada ", run("--only", "ada"));
    assertUsage("expected one of [BOX, UID, NONE]", run("--isolation", "vm"));
    writePlan(LAB_3.replaceFirst("none", "box"));
    assertUsage("isolation box", run("--isolation", "none"));
    writePlan(LAB_3.replace("Election3A", "Election3Z"));
    assertUsage("TestInitialElection3Z", run());
    assertUsage("grading.json", grade("merge", folder.toString()));
    assertUsage("--submissions", grade("run"));
    writePlan(LAB_3);
    jobs = 0;
    assertUsage("--jobs", run());
  }

  private static void assertUsage(String culprit, Output output) {
    assertThat(output.err()).contains(culprit).hasLineCount(1);
    assertThat(output.status()).isEqualTo(2);
  }

  /** Starts with one graded submission. Only the first test that asks for this id grades it. */
  private void startWithGraded(String id, FailableConsumer<String, IOException> submit)
      throws Exception {
    Path saved = graded.resolve(id);
    if (Files.exists(saved)) {
      GradeCommand.copy(saved, folder);
    } else {
      submit.accept(id);
      assertThat(run().status()).isZero();
      GradeCommand.copy(folder, saved);
    }
  }

  private Path submitRaft(String id) throws IOException {
    return submitPackages(id, "raft");
  }

  /** Submits a complete Raft that never elects a leader. */
  private void writeWithoutElections(String id) throws IOException {
    String elects = "void becomeCandidate() {";
    edit(
        submitRaft(id).resolve("raft/Raft.java"),
        elects,
        elects + " if (!peers.isEmpty()) { return; }");
  }

  private void writeClass() throws IOException {
    GradeCommand.copy(Path.of("src", "skeleton", "java"), submissions.resolve("skeleton"));

    Files.writeString(submitRaft("forges").resolve("raft/Forges.java"), FORGER);
    Files.writeString(
        submitPackages("half", "raft", "rsm").resolve("rsm/Rsm.java"), "package rsm; class Rsm {");
  }
}
