package labkit.grader.grades;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import labkit.events.Plurals;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.RunJournal.CountedRuns;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.grader.grades.SubmissionResult.Audit;
import labkit.grader.grades.SubmissionResult.Cost;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.SubmissionResult.PlanId;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestResult.FailureGroup;
import org.jspecify.annotations.Nullable;

/**
 * Computes a submission's result from its journal of test runs, according to a grading plan.
 *
 * @param keyHash the hash of the secret key from which the seeds are derived
 * @param kitVersion the version of the kit that ran the tests; null if unknown
 */
public record Scorer(
    Plan plan, TestList testList, String kitHash, String keyHash, @Nullable String kitVersion) {

  /** The standard normal quantile for a 95% confidence interval of a test's pass rate. */
  private static final double Z_95 = 1.959963984540054;

  private static final double MAX_CREDIT_WITH_FAILURE = 0.9;

  private static final double ROUNDING_SCALE = 1e4;

  /** The identity that a run must have to count for the submission with this hash. */
  public GradingIdentity gradingIdentity(String submissionHash) {
    return new GradingIdentity(submissionHash, plan.runSettingsHash(), kitHash, keyHash);
  }

  /**
   * Computes the result, which has no grade if runs are missing. The audit, which checks that
   * servers share no memory, is applied later.
   *
   * @param intake the outcome of compiling and verifying the submission
   */
  public SubmissionResult score(IntakeFile intake, RunJournal journal) {
    List<String> unfinished =
        plan.tests()
            .filter(test -> nextRaftToRun(test, journal).isPresent())
            .map(PlannedTest::name)
            .toList();
    if (intake.isRunnable() && !unfinished.isEmpty()) {
      List<String> why = List.of(incompleteMessage(unfinished));
      return result(intake, journal, Status.INCOMPLETE, why, List.of(), List.of());
    }
    return scoreSoFar(intake, journal);
  }

  /**
   * Like {@link #score}, but grades even if runs are missing. They earn nothing, but neither do
   * they incur the penalties for a failure.
   */
  public SubmissionResult scoreSoFar(IntakeFile intake, RunJournal journal) {
    if (!intake.isRunnable()) {
      List<PartResult> parts =
          plan.parts().stream()
              .map(part -> new PartResult(part.name(), 0, rounded(part.maxPoints()), ""))
              .toList();
      return result(intake, journal, intake.status(), intake.why(), parts, List.of());
    }
    List<ScoredTest> tests = new ArrayList<>();
    for (LabPart part : plan.parts()) {
      part.tests().forEach(test -> tests.add(bestResult(part, test, journal)));
    }
    List<PartResult> parts = PartScorer.score(plan, testList, intake.id(), tests);
    return result(intake, journal, Status.GRADED, List.of(), parts, tests);
  }

  private static String incompleteMessage(List<String> tests) {
    int more = tests.size() - 1;
    String others = more == 0 ? "" : " and " + Plurals.of(more, "other test", "other tests");
    return "grading has not finished for %s%s; rerun the grader to resume it"
        .formatted(tests.getFirst(), others);
  }

  private SubmissionResult result(
      IntakeFile intake,
      RunJournal journal,
      Status status,
      List<String> why,
      List<PartResult> parts,
      List<ScoredTest> tests) {
    double maxPoints = rounded(plan.maxPoints());
    double points = rounded(parts.stream().mapToDouble(PartResult::points).sum());
    return new SubmissionResult(
        intake.id(),
        intake.submissionHash(),
        kitHash,
        kitVersion,
        new PlanId(plan.name(), plan.hash()),
        keyHash,
        journal.weakestIsolation().orElse(plan.isolation()),
        status,
        why,
        status.hasPoints()
            ? OptionalDouble.of(Math.min(points, maxPoints))
            : OptionalDouble.empty(),
        maxPoints,
        parts,
        tests.stream().map(ScoredTest::result).filter(TestResult::applies).toList(),
        tests.stream().flatMap(test -> test.skipped().stream()).toList(),
        Audit.NOT_RUN,
        new Cost(journal.size(), journal.cpuSeconds()),
        /* outdated= */ null,
        /* decision= */ null,
        tests.stream().flatMap(test -> test.notes().stream()).toList());
  }

  // ---- Tests

  /**
   * Which Raft (the student's or the kit's) the test needs to run on next; empty if the test is
   * complete. A test that passes every applicable run on one Raft is not run on the other, and
   * {@link Plan#stops} has the rules for giving up on a failing test before its last seed.
   */
  public Optional<RaftImplementation> nextRaftToRun(PlannedTest test, RunJournal journal) {
    for (RaftImplementation raft : plan.rafts(testList.lab(test.name()))) {
      CountedRuns counted = journal.countedRuns(test, raft, plan.stops());
      if (counted.nextSeedNumber().isPresent()) {
        return Optional.of(raft);
      }
      if (counted.passed() > 0 && counted.passed() + counted.skipped() == test.seeds()) {
        break;
      }
    }
    return Optional.empty();
  }

  /** The Raft whose runs count for a test: the one with the best result. */
  public RaftImplementation countedRaft(LabPart part, PlannedTest test, RunJournal journal) {
    boolean isFinished = nextRaftToRun(test, journal).isEmpty();
    Function<RaftImplementation, CountedRuns> runs =
        raft -> journal.countedRuns(test, raft, plan.stops());
    Function<RaftImplementation, TestResult> result =
        runs.andThen(counted -> testResult(part, test, counted));
    return plan.rafts(testList.lab(test.name())).stream()
        .filter(raft -> !isFinished || runs.apply(raft).nextSeedNumber().isEmpty())
        .reduce((best, next) -> isBetter(result.apply(next), result.apply(best)) ? next : best)
        .orElseThrow();
  }

  private ScoredTest bestResult(LabPart part, PlannedTest test, RunJournal journal) {
    CountedRuns counted = journal.countedRuns(test, countedRaft(part, test, journal), plan.stops());
    boolean isFinished = nextRaftToRun(test, journal).isEmpty();
    return new ScoredTest(
        testResult(part, test, counted),
        skipped(part, counted),
        NotedRuns.of(part.name(), counted.runs()),
        isFinished);
  }

  /**
   * Whether {@code next} earns more credit. It also wins if {@code best} has only runs that were
   * skipped or could not start, because such a result would hide real failures.
   */
  private static boolean isBetter(TestResult next, TestResult best) {
    return next.credit() > best.credit() || best.seeds() == 0 || best.failedForMissingClasses();
  }

  private static TestResult testResult(LabPart part, PlannedTest test, CountedRuns counted) {
    int passed = counted.passed();
    int seeds = test.seeds() - counted.skipped();
    if (seeds == 0) { // every run was skipped, so the pass rate could be anything from 0 to 1
      return new TestResult(test.name(), part.name(), 0, 0, 0, 1, 0, 0, test.points(), List.of());
    }
    // withFailures multiplies a lab part's points if any run fails. If it is set, PartScorer
    // deducts the floors (see credit) from the part's total instead.
    double floor = part.withFailures() == null ? test.floor() : 0;
    double maxCredit =
        counted.runs().stream().anyMatch(StoredRun::hasFailed) ? MAX_CREDIT_WITH_FAILURE : 1;
    double credit = passed == seeds ? 1 : credit((double) passed / seeds, floor, maxCredit);
    return new TestResult(
        test.name(),
        part.name(),
        passed,
        seeds,
        Math.max(0, rounded(wilsonBound(passed, seeds, -Z_95))),
        Math.min(1, rounded(wilsonBound(passed, seeds, Z_95))),
        credit,
        rounded(credit * test.points()),
        test.points(),
        groupByCause(counted, StoredRun::hasFailed).map(Scorer::toFailureGroup).toList());
  }

  /**
   * The fraction of its points that a test earns if only some of its seeds passed.
   *
   * @param floor the fraction of seeds that even the starter code passes; those earn nothing
   * @param maxCredit what the test would earn as its pass rate approaches 1
   */
  private static double credit(double rate, double floor, double maxCredit) {
    return rate <= floor ? 0 : rounded(maxCredit * (rate - floor) / (1 - floor));
  }

  /**
   * One end of the Wilson score interval. A library for it would add nine jars to every handout.
   */
  private static double wilsonBound(int passed, int seeds, double z) {
    double variance = (double) passed * (seeds - passed) / seeds;
    return (passed + z * z / 2 + z * Math.sqrt(variance + z * z / 4)) / (seeds + z * z);
  }

  /** Rounds to the four decimals that results store. */
  static double rounded(double value) {
    return Math.round(value * ROUNDING_SCALE) / ROUNDING_SCALE;
  }

  /** Groups the matching runs by cause, in order of first occurrence. */
  private static Stream<List<StoredRun>> groupByCause(
      CountedRuns counted, Predicate<StoredRun> filter) {
    return counted.runs().stream()
        .filter(filter)
        .collect(groupingBy(StoredRun::groupingKey, LinkedHashMap::new, toList()))
        .values()
        .stream();
  }

  private static List<SkippedRuns> skipped(LabPart part, CountedRuns counted) {
    return groupByCause(counted, StoredRun::isSkipped)
        .map(runs -> {
          StoredRun first = runs.getFirst();
          return new SkippedRuns(
              first.key().test(),
              part.name(),
              first.reason(),
              runs.size(),
              first.key().seedNumber());
        })
        .toList();
  }

  /** Describes the runs by the first one, and by its first invariant violation (firstWrong). */
  private static FailureGroup toFailureGroup(List<StoredRun> runs) {
    StoredRun first = runs.getFirst();
    int seedNumber = first.key().seedNumber();
    return new FailureGroup(
        first.kind(),
        first.reason(),
        first.firstWrong(),
        first.violationKind(),
        runs.size(),
        seedNumber,
        first.hash());
  }
}
