package labkit.grader.marks;

import labkit.grader.marks.SubmissionResult.PlanId;
import java.util.List;
import java.util.OptionalDouble;
import labkit.grader.marks.SubmissionResult.PartResult;
import labkit.grader.marks.TestResult.FailureGroup;

/** A result with something in each field. */
final class Samples {

  private Samples() {}

  static FailureGroup failure(int count, int run) {
    return new FailureGroup("check", "expected 7, found 8", "S1 votes twice", count, run, "ab12");
  }

  static TestResult test(FailureGroup... failures) {
    return new TestResult(
        "TestBasic4A", "4A", 97, 100, 0.91, 0.99, 0.87, 4.35, 5, List.of(failures));
  }

  static SubmissionResult result(String id, TestResult... tests) {
    return new SubmissionResult(
        id,
        "5a5a",
        "k1",
        new PlanId("lab4", "p1"),
        "key1",
        Isolation.BOX,
        SubmissionResult.Status.GRADED,
        List.of("One sentence."),
        OptionalDouble.of(12.5),
        100,
        List.of(new PartResult("4A", 10, 30, "")),
        List.of(tests),
        new SubmissionResult.Audit(SubmissionResult.Audit.Verdict.AGREES, List.of()),
        new SubmissionResult.Cost(2200, 812));
  }
}
