package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.KitVersion;
import labkit.MoreOf;
import labkit.course.GradeCommand.Output;
import labkit.engine.Reply;
import labkit.files.FileTree;
import labkit.grader.ScriptedMachine;
import labkit.grader.ScriptedMachine.Run;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.Samples;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.sandbox.Sandbox;
import labkit.sandbox.Sandboxes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Grades a small class from the command line. Workers are scripted, except in calibration. */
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

  private static final String LAB_3 =
      Samples.forTheseTests(
          """
          {"name": "small", "seeds": 2, "isolation": "none", "audit": "none", "parts": [
            {"name": "3A", "tests": [{"name": "TestInitialElection3A", "points": 4}]}]}
          """);

  private final ScriptedMachine scripted = useScriptedMachine();

  @BeforeEach
  void planLab3() throws IOException {
    writePlan(LAB_3);
  }

  @Test
  void gradesSkeletonHalfASolutionAndForger() throws Exception {
    writePlan(PLAN.replace("\"seeds\": 3", "\"seeds\": 2"));
    scripted.useTools(Sandbox::forOwnCode);
    scripted.replyWith(run ->
        run.submission().equals("half") && Files.exists(run.classes().resolve(packageOf(run)))
            ? Reply.PASS
            : Reply.failure("not implemented"));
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

    List<String> runs = journalLines();
    Output again = run();
    assertThat(again.status()).isEqualTo(1);
    assertThat(journalLines()).as("completed runs are not repeated").isEqualTo(runs);

    String result = Files.readString(out.resolve("half/result.json"));
    Files.delete(out.resolve("half/result.json"));
    assertThat(merge().status()).isEqualTo(1);
    assertThat(out.resolve("half/result.json")).content().isEqualTo(result);
  }

  private static String packageOf(Run run) {
    return run.task().test().endsWith("3A") ? "raft" : "rsm";
  }

  @Test
  void aPlanCanAllowAMemberForOneSubmission() throws Exception {
    scripted.useTools(Sandbox::forOwnCode);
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

  /** The compiler may have been cut short. */
  @Test
  void compilesARejectedSubmissionAgain() throws Exception {
    scripted.useTools(() -> Sandboxes.rejectingWith("raft/Raft.java:1: error: wrong"));
    submitStubs("ada", "raft");
    assertThat(run().status()).isOne();

    scripted.useTools(Sandboxes::acceptingEverything);
    run();
    assertThat(result("ada").points()).hasValue(4);
  }

  @Test
  void aTruncatedJournalIsReportedAndRerun() throws Exception {
    startWithGraded("ada");
    Path journal = journals().getFirst();
    String whole = Files.readString(journal);
    // Truncate the last line, as if the grader had been killed.
    Files.writeString(journal, whole.substring(0, whole.length() - 10));

    Output merged = merge();

    assertThat(merged.status()).isEqualTo(3);
    assertThat(merged.err()).containsPattern("ada: runs-\\S+jsonl, line \\d+ ");
    assertThat(result("ada").status()).isEqualTo(Status.INCOMPLETE);
    assertThat(run().status()).isZero();
    assertThat(journals()).hasSize(2);
    assertThat(Files.readString(journals().getLast()).lines()).hasSize(1);
    assertThat(result("ada").points()).hasValue(4);
  }

  @Test
  void gradingTwiceDiffersOnlyInCost() throws Exception {
    startWithGraded("wrong");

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
    startWithGraded("wrong");
    String key = folder.resolve("plan.json.key").toString();
    Path feedback = out.resolve("wrong/feedback/index.html");

    Output replay = replay("wrong", 1, key);
    String shown = "SIM=1 SEED=\\d+ RUN=\"-run '\\^TestInitialElection3A\\$'\" raft1\\s*";
    assertThat(replay.out()).matches("make SOLUTION=.*/wrong/src ISOLATION=none " + shown);
    String seed = replay.out().replaceFirst("(?s).*SEED=(\\d+).*", "$1");
    assertThat(Files.readString(feedback))
        .doesNotContain("SEED=" + seed)
        .as("a public seed shows it")
        .contains("make SIM=1 SEED=1 RUN=");
    assertUsage(" ada ", replay("ada", 1, key));
    assertUsage("2, not 4", replay("wrong", 4, key));

    assertThat(grade("reveal", out.toString(), "--key", key).status()).isZero();
    assertThat(Files.readString(feedback)).contains("SEED=" + seed);
  }

  @Test
  void revealingNeitherPreventsNorErasesPublicCommands() throws Exception {
    scripted.replyInTurn(Reply.failure("no leader"));
    submitStubs("wrong", "raft");
    assertThat(grade(arguments(out, 0)).status()).isZero();
    String[] reveal = {"reveal", out.toString(), "--key", folder + "/plan.json.key"};
    assertThat(grade(reveal).status()).isZero();
    assertThat(publicCommands("wrong")).isEmpty();

    assertThat(run().status()).isZero();
    List<String> found = publicCommands("wrong");
    assertThat(found).singleElement().asString().contains(" SEED=1 ");

    assertThat(grade(reveal).status()).isZero();
    assertThat(publicCommands("wrong")).isEqualTo(found);

    Path roster = Files.writeString(folder.resolve("roster.csv"), "ID\nwrong\n");
    grade("gradebook", out.toString(), roster.toString());
    String secret = "SEED=\\d{12}";
    assertThat(out.resolve("wrong/feedback/index.html")).content().containsPattern(secret);
    assertThat(LmsImporters.pages(folder.resolve("roster-feedback.zip")).get("wrong_row2.html"))
        .contains(" SEED=1 ")
        .doesNotContainPattern(secret);
  }

  /** The commands that may go into the feedback that is uploaded to an LMS. */
  private List<String> publicCommands(String id) throws IOException {
    return ReplaysFile.read(out.resolve(id), result(id)).withoutRevealed().replays().stream()
        .map(ReplaysFile.Replay::command)
        .toList();
  }

  private Output replay(String id, int seedIndex, String key) throws Exception {
    return grade(
        "replay",
        out.toString(),
        id,
        "TestInitialElection3A",
        "" + seedIndex,
        "--command",
        "--key",
        key);
  }

  @Test
  void anAppealChangesNothingForOthers() throws Exception {
    startWithGraded("ada");
    Files.writeString(FileTree.withParents(submissions.resolve("bob/notes.txt")), "to do");
    assertThat(run().status()).as("bob is refused").isOne();
    edit(out.resolve("plan.json"), "\"points\": 4", "\"points\": 40");
    assertThat(merge().status()).isOne();
    assertThat(result("ada").points()).hasValue(40);
    String grades = Files.readString(out.resolve("grades.csv"));

    Output appeal = run("--only", "bob");

    assertThat(appeal.out()).doesNotContain("ada");
    assertThat(merge().status()).isOne();
    assertThat(out.resolve("grades.csv")).hasContent(grades);
  }

  @Test
  void waivingATestRerunsNothing() throws Exception {
    startWithGraded("wrong");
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
  void regradingRunsOnlyANewUploadAndNewSeeds() throws Exception {
    submitStubs("bob", "raft");
    startWithGraded("ada");
    int before = scripted.runs().size();

    edit(submissions.resolve("bob/raft/Raft.java"), "{}", "{ int term; }");
    assertThat(run().status()).isZero();
    assertThat(scripted.runs().stream().skip(before).map(Run::submission)).containsOnly("bob");

    int runs = journalLines().size();
    writePlan(LAB_3.replace("\"seeds\": 2", "\"seeds\": 3"));
    assertThat(run().status()).isZero();
    assertThat(journalLines()).as("one more for each").hasSize(runs + 2);
  }

  @Test
  void undoingAChangeToThePlanRestoresTheGrades() throws Exception {
    startWithGraded("ada");
    String result = withoutCost(out, "ada");
    assertThat(result("ada").kitVersion()).isEqualTo(KitVersion.number());

    writePlan(LAB_3.replace("\"seeds\": 2", "\"seeds\": 4"));
    assertThat(merge().status()).isEqualTo(3);
    assertThat(out.resolve("grades.csv")).content().contains("ada,INCOMPLETE,,");

    writePlan(LAB_3);
    assertThat(merge().status()).isZero();
    assertThat(withoutCost(out, "ada")).isEqualTo(result);
  }

  @Test
  void calibratingNeverLowersAFloor() throws Exception {
    machine = GradeCommand.compilingInProcess(Sandbox::forOwnCode);
    String plan = writePlan(LAB_3.replace("\"points\": 4", "\"points\": 4, \"floor\": 0.5"));
    assertThatTheSkeletonPassesNothing(Path.of(plan));
    assertThat(Path.of(plan)).content().contains("\"floor\": 0.5");
  }

  /** So nobody has to calibrate the default plan. */
  @Test
  @MoreOf("calibratingNeverLowersAFloor")
  void theSkeletonPassesNoTestInTheDefaultPlan() throws Exception {
    machine = GradeCommand.compilingInProcess(Sandbox::forOwnCode);
    Path plan = folder.resolve("default.json");
    assertThat(grade("plan", plan.toString(), "--seeds", "1").status()).isZero();
    edit(plan, "\"box\"", "\"none\"");
    edit(plan, "\"processes\"", "\"none\"");
    assertThatTheSkeletonPassesNothing(plan);
  }

  private void assertThatTheSkeletonPassesNothing(Path plan) throws Exception {
    Output output = grade("calibrate", "--plan", plan.toString());
    assertThat(output.out()).contains("skeleton\tgraded\t0 of ").doesNotContain("Test");
    assertThat(output.status()).isZero();
  }

  @Test
  void reportsUsageErrorsInOneLine() throws Exception {
    submitStubs("reference", "raft");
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

  /** Grades one submission. The one called wrong never elects a leader. */
  private void startWithGraded(String id) throws Exception {
    scripted.replyWith(
        run -> run.submission().equals("wrong") ? Reply.failure("no leader") : Reply.PASS);
    submitStubs(id, "raft");
    assertThat(run().status()).isZero();
  }

  private Path submitRaft(String id) throws IOException {
    return submitPackages(id, "raft");
  }

  private void writeClass() throws IOException {
    GradeCommand.copy(Path.of("src", "skeleton", "java"), submissions.resolve("skeleton"));

    Files.writeString(submitRaft("forges").resolve("raft/Forges.java"), FORGER);
    Files.writeString(
        submitPackages("half", "raft", "rsm").resolve("rsm/Rsm.java"), "package rsm; class Rsm {");
  }
}
