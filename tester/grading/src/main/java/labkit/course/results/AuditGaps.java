package labkit.course.results;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.grader.grades.AuditCheck;
import labkit.grader.grades.Audits;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.AuditMode;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Audit;
import labkit.grader.grades.TestList;
import labkit.grader.grades.TestResult;

/**
 * Finds the points that were awarded without an audit, so that the instructor can be told. Gaps are
 * derived rather than stored, so they are also found in an earlier kit's results.
 */
public final class AuditGaps {

  private static final int MAX_IDS_IN_WARNING = 5;
  private static final int MAX_LENGTH = 1_000;

  private AuditGaps() {}

  enum Cause {
    DISABLED("not audited for shared memory, because the plan sets \"audit\" to \"none\""),
    UNSUPPORTED(
        "not audited for shared memory, because the audit does not cover custom labs or extensions"),
    NO_USABLE_TEST(
        "not fully audited for shared memory, because the solution does not reliably pass the tests that the audit needs"),
    EARLIER_GRADE(
        "not fully audited for shared memory, because the grade comes from an earlier kit or plan"),
    SHARED_CLIENT_PROCESS(
        "audited only for memory that servers share, because Lab 5's controllers and clerks run in one process");

    private final String text;

    Cause(String text) {
      this.text = text;
    }
  }

  /** Submissions whose points in the same parts lack an audit for the same reason. */
  public record Gap(String description, List<SubmissionResult> results) {

    /** One line for the terminal. */
    public String warning() {
      String who =
          results.size() > MAX_IDS_IN_WARNING
              ? results.size() + " submissions, listed in the class report"
              : results.stream().map(SubmissionResult::id).collect(Collectors.joining(", "));
      return "warning: %s (%s)".formatted(description, PlainText.sanitizeLine(who, MAX_LENGTH));
    }
  }

  public static List<Gap> find(ClassResults all, TestList testList) throws IOException {
    Optional<Plan> plan = all.readPlan(testList);
    Map<String, List<SubmissionResult>> gaps = new LinkedHashMap<>();
    for (SubmissionResult result : all.results()) {
      if (result.points().orElse(0) > 0 && !result.isDecided()) {
        List<String> descriptions =
            plan.isPresent()
                ? describe(Audits.read(all.folder(result), plan.get(), testList, result))
                : describeWithoutPlan(result);
        descriptions.forEach(
            text -> gaps.computeIfAbsent(text, _ -> new ArrayList<>()).add(result));
      }
    }
    return gaps.entrySet().stream()
        .map(gap -> new Gap(PlainText.sanitizeLine(gap.getKey(), MAX_LENGTH), gap.getValue()))
        .toList();
  }

  private static List<String> describeWithoutPlan(SubmissionResult result) {
    return result.audit().verdict() == Audit.Verdict.NOT_RUN
        ? List.of("points were not audited for shared memory")
        : List.of();
  }

  private static List<String> describe(Audits audits) {
    return partsByCause(audits).entrySet().stream()
        .map(gap ->
            gap.getKey() == Cause.DISABLED
                ? "points were " + gap.getKey().text
                : "points in %s were %s"
                    .formatted(String.join(", ", gap.getValue()), gap.getKey().text))
        .toList();
  }

  static Map<Cause, Set<String>> partsByCause(Audits audits) {
    Map<Cause, Set<String>> parts = new EnumMap<>(Cause.class);
    for (TestResult test : audits.earningTests().toList()) {
      causeFor(test, audits)
          .ifPresent(
              cause -> parts.computeIfAbsent(cause, _ -> new LinkedHashSet<>()).add(test.part()));
    }
    return parts;
  }

  private static Optional<Cause> causeFor(TestResult test, Audits audits) {
    if (audits.plan().audit() == AuditMode.NONE) {
      return Optional.of(Cause.DISABLED);
    }
    if (!audits
        .testList()
        .has(test.name())) { // renamed or removed since, so only the verdict is known
      return Optional.of(Cause.EARLIER_GRADE)
          .filter(_ -> audits.result().audit().verdict() == Audit.Verdict.NOT_RUN);
    }
    if (audits.isAudited(test)) {
      boolean isLab5 = audits.testList().declaringPackage(test.name()).equals("shardkv");
      return isLab5 ? Optional.of(Cause.SHARED_CLIENT_PROCESS) : Optional.empty();
    }
    if (AuditCheck.of(test.name(), audits.testList()).isEmpty()) {
      return Optional.of(Cause.UNSUPPORTED);
    }
    return Optional.of(
        audits.checksOf(test).contains(List.<String>of())
            ? Cause.NO_USABLE_TEST
            : Cause.EARLIER_GRADE);
  }
}
