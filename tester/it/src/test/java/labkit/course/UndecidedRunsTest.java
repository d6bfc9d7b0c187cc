package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import labkit.engine.Reply;
import labkit.grader.grades.SubmissionResult.Status;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** A run that a check could not judge costs no points, and earns none without a review. */
@ResourceLock(Resources.SYSTEM_ERR)
@ResourceLock(Resources.SYSTEM_OUT)
class UndecidedRunsTest extends GradingTestBase {

  private static final String REASON =
      "3 runs of TestBasic4A neither passed nor failed (a check crashed); if they count as passed, the tests give 10 of 10 points";

  @BeforeEach
  void submit() throws Exception {
    submitStubs("ada", "raft", "rsm");
    useScriptedMachine()
        .replyWith(run ->
            run.task().test().equals("TestBasic4A")
                ? new Reply.IsUndecided("a check crashed")
                : Reply.PASS);
  }

  @Test
  void theSubmissionHasNoGradeUntilTheInstructorDecides() throws Exception {
    run();
    assertThat(result("ada").status()).isEqualTo(Status.REVIEW);
    assertThat(result("ada").why()).containsExactly(REASON);

    grade("decide", out.toString(), "ada", "10", "The code is correct.");
    run();
    assertThat(result("ada").points()).hasValue(10);

    grade("decide", out.toString(), "ada", "--remove");
    assertThat(result("ada").why()).containsExactly(REASON);
  }

  @Test
  void aHostGetsTheReasonAndNoScore() throws Exception {
    run();

    grade("export", "gradescope", out.toString());
    grade("export", "prairielearn", out.toString());

    assertThat(out.resolve("ada/exports/gradescope.json")).doesNotExist();
    assertThat(out.resolve("ada/exports/prairielearn.json"))
        .content()
        .contains("\"gradable\": false", REASON);
  }

  @Test
  void aWaivedTestNeedsNoReview() throws Exception {
    writePlan(PLAN.replace("\"parts\"", "\"allowed\": {\"ada\": [\"TestBasic4A\"]}, \"parts\""));

    run();

    assertThat(result("ada").points()).hasValue(10);
  }
}
