package labkit.grader.marks;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.grader.marks.DecidedRun.GradingIdentity;
import labkit.grader.marks.Plan.LabPart;
import labkit.grader.marks.Plan.PlannedTest;
import labkit.grader.marks.Plan.RaftChoice;
import labkit.grader.marks.RunJournal.TestRecord;
import labkit.grader.marks.SubmissionResult.Audit;
import labkit.grader.marks.SubmissionResult.Cost;
import labkit.grader.marks.SubmissionResult.PartResult;
import labkit.grader.marks.SubmissionResult.PlanId;
import labkit.grader.marks.SubmissionResult.Status;
import labkit.grader.marks.TestResult.FailureGroup;
import org.apache.commons.statistics.interval.BinomialConfidenceInterval;
import org.apache.commons.statistics.interval.Interval;
import org.jspecify.annotations.Nullable;

/**
 * Computes the results of submissions by a plan.
 *
 * @param key the hash of the key of the hidden seeds
 * @param kitVersion the version of the kit that ran the tests; null if it is unknown
 */
public record Marks(
    Plan plan, TestList testList, String kit, String key, @Nullable String kitVersion) {

  private static final double ERROR = 0.05;

  /** The limit for a test that fails with at least one seed. */
  private static final double MOST_WITH_A_FAILURE = 0.9;

  private static final double DIGITS = 1e4;

  /** For runs by a kit whose version is unknown. */
  public Marks(Plan plan, TestList testList, String kit, String key) {
    this(plan, testList, kit, key, null);
  }

  /** Identifies the runs that count for these files of a submission. */
  public GradingIdentity identity(String submission) {
    return new GradingIdentity(submission, plan.hashOfRuns(), kit, key);
  }

  /** The result of a submission, before its audit. It has no mark if runs are missing. */
  public SubmissionResult of(IntakeFile intake, RunJournal journal) {
    if (!intake.isRun()) {
      List<PartResult> parts =
          plan.parts().stream()
              .map(part -> new PartResult(part.name(), 0, rounded(part.of()), ""))
              .toList();
      return result(intake, journal, intake.status(), intake.why(), parts, List.of());
    }
    List<ScoredTest> tests = new ArrayList<>();
    List<String> missing = new ArrayList<>();
    for (LabPart part : plan.parts()) {
      for (PlannedTest test : part.tests()) {
        best(part, test, journal).ifPresentOrElse(tests::add, () -> missing.add(test.name()));
      }
    }
    return missing.isEmpty()
        ? result(
            intake,
            journal,
            Status.GRADED,
            List.of(),
            PartMarks.of(plan, testList, intake.id(), tests),
            tests)
        : result(
            intake, journal, Status.INCOMPLETE, List.of(missing(missing)), List.of(), List.of());
  }

  private static String missing(List<String> tests) {
    String others =
        tests.size() == 1
            ? ""
            : " and %d other test%s".formatted(tests.size() - 1, tests.size() == 2 ? "" : "s");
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
    double of = rounded(plan.of());
    double points = rounded(parts.stream().mapToDouble(PartResult::points).sum());
    return new SubmissionResult(
        intake.id(),
        intake.submission(),
        kit,
        kitVersion,
        new PlanId(plan.name(), plan.hash()),
        key,
        journal.isolation().orElse(plan.isolation()),
        status,
        why,
        status == Status.INCOMPLETE
            ? OptionalDouble.empty()
            : OptionalDouble.of(Math.min(points, of)),
        of,
        parts,
        tests.stream().map(ScoredTest::result).filter(TestResult::applies).toList(),
        tests.stream().flatMap(test -> test.skipped().stream()).toList(),
        Audit.NOT_RUN,
        new Cost(journal.size(), journal.cpuSeconds()),
        null);
  }

  // ---- Tests

  /**
   * The first Raft on which runs of a test are missing; empty if its result is decided. A test that
   * passes all its applicable runs on one Raft needs no other.
   */
  public Optional<RaftChoice> missing(PlannedTest test, RunJournal journal) {
    for (RaftChoice raft : plan.rafts(testList.lab(test.name()))) {
      TestRecord record = journal.record(test, raft, plan.stops());
      if (record.missing().isPresent()) {
        return Optional.of(raft);
      }
      if (record.passed() > 0 && record.passed() + record.skipped() == test.seeds()) {
        break;
      }
    }
    return Optional.empty();
  }

  /** The best result over the Rafts of the plan; empty if runs are missing. */
  private Optional<ScoredTest> best(LabPart part, PlannedTest test, RunJournal journal) {
    return missing(test, journal).isPresent()
        ? Optional.empty()
        : plan.rafts(testList.lab(test.name())).stream()
            .map(raft -> journal.record(test, raft, plan.stops()))
            .filter(record -> record.missing().isEmpty())
            .map(record -> new ScoredTest(result(part, test, record), skipped(part, record)))
            .reduce((best, next) -> isBetter(next.result(), best.result()) ? next : best);
  }

  /** A Raft on which no run applies must not hide the failures on the other one. */
  private static boolean isBetter(TestResult next, TestResult best) {
    return next.credit() > best.credit() || best.seeds() == 0 || best.lacksClasses();
  }

  private static TestResult result(LabPart part, PlannedTest test, TestRecord record) {
    int passed = record.passed();
    int seeds = test.seeds() - record.skipped();
    if (seeds == 0) {
      return new TestResult(test.name(), part.name(), 0, 0, 0, 1, 0, 0, test.points(), List.of());
    }
    Interval interval = BinomialConfidenceInterval.WILSON_SCORE.fromErrorRate(seeds, passed, ERROR);
    double floor = part.withFailures() == null ? test.floor() : 0;
    double credit = credit(passed, seeds, floor);
    return new TestResult(
        test.name(),
        part.name(),
        passed,
        seeds,
        Math.max(0, rounded(interval.getLowerBound())),
        Math.min(1, rounded(interval.getUpperBound())),
        credit,
        rounded(credit * test.points()),
        test.points(),
        similar(record, DecidedRun::hasFailed).map(Marks::group).toList());
  }

  /**
   * The credit for a test, from 0 to 1.
   *
   * @param floor the share of seeds that the skeleton passes, which is worth nothing
   */
  private static double credit(int passed, int seeds, double floor) {
    if (passed == seeds) {
      return 1;
    }
    double rate = (double) passed / seeds;
    return rate <= floor ? 0 : rounded(MOST_WITH_A_FAILURE * (rate - floor) / (1 - floor));
  }

  /** Rounds to the digits that results have. */
  static double rounded(double value) {
    return Math.round(value * DIGITS) / DIGITS;
  }

  /** Groups some of the runs by their cause. The first run describes its group. */
  private static Stream<List<DecidedRun>> similar(TestRecord record, Predicate<DecidedRun> filter) {
    Map<String, List<DecidedRun>> similar =
        record.runs().stream()
            .filter(filter)
            .collect(
                Collectors.groupingBy(
                    DecidedRun::likeness, LinkedHashMap::new, Collectors.toList()));
    return similar.values().stream();
  }

  private static List<SkippedRuns> skipped(LabPart part, TestRecord record) {
    return similar(record, DecidedRun::isSkipped)
        .map(runs -> {
          DecidedRun first = runs.getFirst();
          return new SkippedRuns(
              first.key().test(), part.name(), first.reason(), runs.size(), first.key().k());
        })
        .toList();
  }

  private static FailureGroup group(List<DecidedRun> runs) {
    DecidedRun first = runs.getFirst();
    return new FailureGroup(
        first.kind(),
        first.reason(),
        first.firstWrong(),
        runs.size(),
        first.key().k(),
        first.hash());
  }
}
