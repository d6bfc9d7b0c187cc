package labkit.grader.grades;

import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import labkit.KitVersion;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.SubmissionResult.PlanId;
import labkit.grader.grades.TestResult.FailureGroup;
import labkit.sandbox.Isolation;

/** Sample results with every field filled in, and sample plans. */
public final class Samples {

  private Samples() {}

  /** Adds the version of this kit's tests to a plan's text. */
  public static String forTheseTests(String plan) {
    return plan.replaceFirst("\\{", "{\"rules\": \"" + KitVersion.ofTests() + "\", ");
  }

  public static Plan forTheseTests(Plan plan) {
    return plan.forTheseTests();
  }

  static FailureGroup failure(int count, int run) {
    return new FailureGroup(
        "check", "expected 7, found 8", "S1 votes twice", null, count, run, "ab12");
  }

  static TestResult test(FailureGroup... failures) {
    return new TestResult(
        "TestBasic4A", "4A", 97, 100, 0.91, 0.99, 0.87, 4.35, 5, List.of(failures));
  }

  public static SubmissionResult result(String id, TestResult... tests) {
    return result(id, "5a5a", "k1", new PlanId("lab4", "p1"), 12.5, tests);
  }

  public static SubmissionResult result(String id, Plan plan, TestResult... tests) {
    return result(id, "5a5a", "k1", new PlanId(plan.name(), plan.hash()), 12.5, tests);
  }

  /** A result with these points out of 100. */
  public static SubmissionResult graded(
      String id, String files, String kit, Plan plan, int points) {
    return result(id, files, kit, new PlanId(plan.name(), plan.hash()), points);
  }

  private static SubmissionResult result(
      String id, String files, String kit, PlanId plan, double points, TestResult... tests) {
    return new SubmissionResult(
        id,
        files,
        kit,
        KitVersion.number(),
        plan,
        "key1",
        Isolation.BOX,
        SubmissionResult.Status.GRADED,
        List.of("One sentence."),
        OptionalDouble.of(points),
        100,
        List.of(new PartResult("4A", 10, 30, "")),
        List.of(tests),
        List.of(),
        new SubmissionResult.Audit(SubmissionResult.Audit.Verdict.AGREES, List.of()),
        new SubmissionResult.Cost(2200, 812),
        null,
        /* decision= */ null,
        /* notes= */ null);
  }

  /** The result as a kit before 2.1.0 kept it after a change to the plan. */
  public static SubmissionResult outdated(SubmissionResult result) {
    return result.asOutdated();
  }

  /** A copy of the plan with these per-submission allowances. */
  public static Plan allowing(Plan plan, Map<String, List<String>> allowed) {
    return new Plan(
        plan.name(),
        plan.raftSetting(),
        plan.isolation(),
        plan.audit(),
        plan.limits(),
        plan.stops(),
        plan.parts(),
        allowed,
        plan.givenPackages(),
        plan.testsVersion(),
        /* changes= */ null,
        plan.byHand());
  }
}
