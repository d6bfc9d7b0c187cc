package labkit.grader.grades;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.grader.grades.AuditFile.Finding;
import labkit.grader.grades.Plan.AuditMode;
import labkit.grader.grades.SubmissionResult.Audit;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.SubmissionResult.Status;

/**
 * Decides what is left of a submission's audit, and applies the findings to its result. The audit
 * catches servers that share memory, by running a few tests (probes) with each server in its own
 * process. Every test that earns points calls for one or more {@link AuditCheck}s.
 */
public record Audits(Plan plan, TestList testList, SubmissionResult result, AuditFile file) {

  /** Reads the findings from the submission's folder. */
  public static Audits read(Path folder, Plan plan, TestList testList, SubmissionResult result)
      throws IOException {
    return new Audits(plan, testList, result, AuditFile.read(folder, result, plan));
  }

  /** The probes to run next; none once one has failed, since a person must then review. */
  public List<String> pendingTests() {
    if (!isEnabled() || !failedTests().isEmpty()) {
      return List.of();
    }
    return earningTests()
        .flatMap(test -> checksOf(test).stream())
        .flatMap(probes -> probes.stream().limit(1))
        .filter(probe -> file.findingFor(probe).isEmpty())
        .distinct()
        .toList();
  }

  /** The probes that will be pending if every run of the plan passes. */
  public static List<String> expectedTests(Plan plan, TestList testList) {
    return plan.tests()
        .filter(test -> plan.audit() != AuditMode.NONE && test.points() > 0)
        .flatMap(test ->
            AuditCheck.of(test.name(), testList).stream()
                .flatMap(check ->
                    Stream.concat(
                            check.standIns().stream()
                                .filter(probe -> plan.test(probe).isPresent())
                                .filter(probe -> suits(plan, testList, probe, test.name())),
                            check.probes().stream().filter(testList::has))
                        .limit(1)))
        .distinct()
        .toList();
  }

  /** Whether the plan has this test, and it passed on every seed. */
  public boolean alwaysPassed(String test) {
    return resultOf(test).filter(TestResult::hasPassed).isPresent();
  }

  /** Applies the findings. The result is incomplete until the audit has finished. */
  public SubmissionResult apply() {
    return pendingTests().isEmpty()
        ? applyFindingsSoFar()
        : result.withoutGrade(
            Status.INCOMPLETE,
            "the audit has not finished; rerun the grader to resume it",
            Audit.NOT_RUN);
  }

  /** For a result whose audit may have had other probes than this kit would choose. */
  public SubmissionResult applyStoredVerdict() {
    return switch (result.audit().verdict()) {
      case AGREES -> noteCustomLabs(result, plan.labs(testList));
      case DIFFERS -> forReview(result.audit().tests());
      case NOT_RUN -> apply();
    };
  }

  /** Applies the findings without waiting for the pending probes. */
  public SubmissionResult applyFindingsSoFar() {
    if (!isEnabled()) {
      return result;
    }
    List<String> failed = failedTests();
    if (!failed.isEmpty()) {
      return forReview(failed);
    }
    Audit audit = findings().isEmpty() ? Audit.NOT_RUN : new Audit(Audit.Verdict.AGREES, List.of());
    return noteCustomLabs(result.withAudit(audit), plan.labs(testList));
  }

  private SubmissionResult forReview(List<String> failed) {
    return result.withoutGrade(
        Status.REVIEW,
        "the submission fails %s when each server runs in a separate process; check whether the servers share state"
            .formatted(String.join(", ", failed)),
        new Audit(Audit.Verdict.DIFFERS, failed));
  }

  public static SubmissionResult noteCustomLabs(SubmissionResult result, List<Lab> labs) {
    SubmissionResult noted = result;
    for (Lab lab : labs) {
      if (!AuditCheck.supports(lab)) {
        noted =
            noted.withNote(
                "lab '%s' was not audited; run it with PROCESS=1 to check whether its servers share state"
                    .formatted(lab.name()));
      }
    }
    return noted;
  }

  private boolean isEnabled() {
    return plan.audit() != AuditMode.NONE && result.status() == Status.GRADED;
  }

  public Stream<TestResult> earningTests() {
    List<String> parts =
        result.parts().stream().filter(part -> part.points() > 0).map(PartResult::name).toList();
    return result.tests().stream().filter(test -> test.points() > 0 && parts.contains(test.part()));
  }

  public boolean isAudited(TestResult test) {
    List<List<String>> checks = checksOf(test);
    return isEnabled()
        && !checks.isEmpty()
        && checks.stream().allMatch(probes -> probes.stream().anyMatch(this::passedInProcesses));
  }

  private boolean passedInProcesses(String probe) {
    return file.findingFor(probe).filter(Finding::hasPassed).isPresent();
  }

  /** For each of a test's checks, the probes that this submission may be able to pass. */
  public List<List<String>> checksOf(TestResult test) {
    return AuditCheck.of(test.name(), testList).stream()
        .map(check ->
            Stream.concat(
                    check.standIns().stream().filter(probe -> canStandIn(probe, test.name())),
                    check.probes().stream())
                .filter(this::isUsable)
                .toList())
        .toList();
  }

  private boolean canStandIn(String probe, String test) {
    return alwaysPassed(probe) && suits(plan, testList, probe, test);
  }

  private static boolean suits(Plan plan, TestList testList, String probe, String test) {
    return testList.has(probe)
        && plan.rafts(testList.lab(probe)).equals(plan.rafts(testList.lab(test)));
  }

  private boolean isUsable(String probe) {
    return testList.has(probe)
        && !file.isUnusable(probe)
        && resultOf(probe).map(test -> test.passed() > 0).orElse(true);
  }

  private Optional<TestResult> resultOf(String test) {
    return result.tests().stream().filter(each -> each.name().equals(test)).findFirst();
  }

  /** Leaves out findings that mattered only to an earlier plan. */
  private List<Finding> findings() {
    return file.findings().stream()
        .filter(finding -> alwaysPassed(finding.test()) || isProbe(finding.test()))
        .toList();
  }

  private boolean isProbe(String name) {
    return earningTests()
        .flatMap(test -> checksOf(test).stream())
        .anyMatch(it -> it.contains(name));
  }

  private List<String> failedTests() {
    return findings().stream().filter(finding -> !finding.hasPassed()).map(Finding::test).toList();
  }
}
