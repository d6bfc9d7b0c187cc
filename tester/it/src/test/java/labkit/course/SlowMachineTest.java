package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import labkit.course.GradeCommand.Output;
import labkit.engine.Reply;
import labkit.grader.ScriptedMachine;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.sandbox.Sandboxes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A machine that cannot keep up leaves a correct solution incomplete, and the next run grades it. A
 * submission that is itself to blame gets a grade.
 */
@Tag("long")
class SlowMachineTest extends GradingTestBase {

  /** Nothing but the time limit stops its tests. */
  private static final String TWO_PARTS =
      """
      {"name": "two", "seeds": 20, "isolation": "none", "audit": "none",
       "stops": {"firstFailed": 0, "alike": 0}, "parts": [
        {"name": "3A", "tests": [{"name": "TestInitialElection3A", "points": 2}]},
        {"name": "3B", "tests": [{"name": "TestBasicAgree3B", "points": 3}]}]}
      """;

  private static final String AUDITED =
      """
      {"name": "one", "seeds": 1, "isolation": "none", "audit": "processes", "parts": [
        {"name": "3A", "tests": [{"name": "TestInitialElection3A", "points": 2}]}]}
      """;

  private static final Duration LIMIT = Duration.ofMinutes(10);

  private ScriptedMachine scripted = useScriptedMachine();

  @BeforeEach
  void submit() throws IOException {
    submitStubs("ada", "raft");
  }

  // ---- Time limits

  @Test
  void runningOutOfTimeWithoutAFailureIsNoGrade() throws Exception {
    scripted.replyInTurn(new Reply.Computes(Duration.ofSeconds(30), Reply.PASS));

    Output output = runWithinLimit();
    grade("export", "prairielearn", out.toString());

    assertThat(output.status()).isEqualTo(GraderCommand.EXIT_INCOMPLETE);
    assertThat(scripted.now()).isEqualTo(LIMIT);
    assertThat(out.resolve("ada/exports/prairielearn.json"))
        .content()
        .contains("\"gradable\": false");
    assertIncompleteUntilRerun("no failure of this submission explains it", 5);
  }

  @Test
  void anEndlessLoopCostsOnlyItsOwnPart() throws Exception {
    scripted.replyWith(run -> run.task().test().endsWith("3A") ? Reply.SPIN : Reply.PASS);

    assertThat(runWithinLimit().status()).isZero();

    assertThat(result("ada").parts()).extracting(PartResult::points).containsExactly(0.0, 3.0);
    assertThat(scripted.runs())
        .as("some time is left to search for a replay command")
        .anyMatch(run -> run.task().seed() == 1);
  }

  @Test
  void anEndlessLoopOnAMachineThatStallsIsNoGrade() throws Exception {
    scripted.replyWith(run -> {
      scripted.stall(Duration.ofSeconds(5));
      return run.task().test().endsWith("3A") ? Reply.SPIN : Reply.PASS;
    });

    assertThat(runWithinLimit().status()).isEqualTo(GraderCommand.EXIT_INCOMPLETE);

    assertThat(result("ada").status()).isEqualTo(Status.INCOMPLETE);
    assertThat(out.resolve("grades.csv")).content().contains("the machine stalled");
  }

  private Output runWithinLimit() throws Exception {
    writePlan(TWO_PARTS);
    return run("--time-limit=" + LIMIT.toSeconds());
  }

  // ---- Processes that keep dying

  @Test
  void aCompilerThatKeepsDyingAccusesNobody() throws Exception {
    writePlan(AUDITED);
    scripted.useTools(Sandboxes::withDyingTools);

    run();

    assertIncompleteUntilRerun("Java keeps dying", 2);
  }

  @Test
  void workersThatKeepDyingStopNoOtherSubmission() throws Exception {
    writePlan(AUDITED);
    submitStubs("bob", "raft");
    scripted.replyWith(run -> run.submission().equals("ada") ? Reply.KILLED : Reply.PASS);

    assertThat(run().status()).isEqualTo(GraderCommand.EXIT_INCOMPLETE);

    assertThat(result("bob").points()).hasValue(2);
    assertIncompleteUntilRerun("keeps killing the test process", 2);
  }

  @Test
  void auditsThatKeepFailingAccuseNobodyIfTheReferenceFailsToo() throws Exception {
    writePlan(AUDITED);
    scripted.replyWith(run -> run.isAudit() ? Reply.failure("a server died") : Reply.PASS);

    run();

    assertIncompleteUntilRerun("even the reference solution fails", 2);
  }

  @Test
  void auditsThatKeepFailingNeedReviewOnAHealthyMachine() throws Exception {
    writePlan(AUDITED);
    scripted.replyWith(run ->
        run.isAudit() && run.submission().equals("ada") ? Reply.failure("no leader") : Reply.PASS);

    assertThat(run().status()).isOne();

    assertThat(result("ada").status()).isEqualTo(Status.REVIEW);
  }

  private void assertIncompleteUntilRerun(String reason, int points) throws Exception {
    assertThat(result("ada").status()).isEqualTo(Status.INCOMPLETE);
    assertThat(out.resolve("grades.csv")).content().contains(reason);
    scripted = useScriptedMachine();
    assertThat(run().status()).isZero();
    assertThat(result("ada").points()).hasValue(points);
  }
}
