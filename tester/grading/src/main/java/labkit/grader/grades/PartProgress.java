package labkit.grader.grades;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.StoredRun.Outcome;

/** How far the runs of one part have got, and what has failed so far. */
public record PartProgress(LabPart part, List<TestProgress> tests) {

  /** Once a part's failures have taken this long, more of them are not worth waiting for. */
  private static final Duration SLOW_FAILURES = Duration.ofSeconds(10);

  /**
   * The same for one test.
   *
   * @param runs the runs so far, on the student's Raft first
   * @param failure the first failed run on the last Raft that the plan tries, once it is clear that
   *     the test passes on none
   */
  public record TestProgress(
      PlannedTest test, List<StoredRun> runs, boolean isFinished, Optional<StoredRun> failure) {

    public String name() {
      return test.name();
    }
  }

  public static List<PartProgress> of(Scorer scorer, RunJournal journal) {
    return scorer.plan().parts().stream()
        .map(part ->
            new PartProgress(
                part, part.tests().stream().map(test -> of(test, scorer, journal)).toList()))
        .toList();
  }

  private static TestProgress of(PlannedTest test, Scorer scorer, RunJournal journal) {
    Plan plan = scorer.plan();
    List<RaftImplementation> rafts = plan.rafts(scorer.testList().lab(test.name()));
    List<StoredRun> runs =
        rafts.stream().flatMap(raft -> journal.runsOf(test, raft).stream()).toList();
    Optional<StoredRun> failure = Optional.empty();
    for (RaftImplementation raft : rafts) {
      failure = runs.stream().filter(it -> it.key().raft() == raft && it.hasFailed()).findFirst();
      if (failure.isEmpty()
          && journal.countedRuns(test, raft, plan.stops()).skipped() < test.seeds()) {
        break; // it has passed on this Raft, or still may
      }
    }
    return new TestProgress(test, runs, scorer.nextRaftToRun(test, journal).isEmpty(), failure);
  }

  /** This part after more runs of one test, which may belong to another part. */
  public PartProgress updated(PlannedTest test, Scorer scorer, RunJournal journal) {
    return new PartProgress(
        part,
        tests.stream()
            .map(it -> it.name().equals(test.name()) ? of(test, scorer, journal) : it)
            .toList());
  }

  public boolean isFinished() {
    return tests.stream().allMatch(TestProgress::isFinished);
  }

  /** The failures, in the plan's order of tests. */
  public List<StoredRun> failures() {
    return tests.stream().flatMap(test -> test.failure().stream()).toList();
  }

  /** A part's first test is its most basic one, so if that never passes, most others will fail. */
  public boolean failsFromTheStart() {
    TestProgress first = tests.getFirst();
    return first.failure.isPresent() && first.runs.stream().noneMatch(StoredRun::hasPassed);
  }

  /** Whether a run has hung or killed its worker, or the failed runs have taken a long time. */
  public boolean hasSlowFailures() {
    List<StoredRun> failed =
        tests.stream().flatMap(test -> test.runs().stream()).filter(StoredRun::hasFailed).toList();
    return failed.stream().anyMatch(run -> run.outcome() == Outcome.CRASHED)
        || failed.stream().mapToLong(StoredRun::cpuMs).sum() >= SLOW_FAILURES.toMillis();
  }
}
