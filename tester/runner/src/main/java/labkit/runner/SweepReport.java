package labkit.runner;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import labkit.runner.RunList.Run;
import labkit.runner.execution.Failure;
import labkit.runner.execution.TestMethod;
import labkit.runner.workers.TaskResult;

/**
 * Reports a sweep: a line for each test when all its seeds have run, in the order of the tests, and
 * the overall result at the end. What the tests print is dropped. Thread-safe.
 */
final class SweepReport extends Reporter {

  /**
   * Of so many failed tests all kinds of failures are shown; of each further one only the first.
   */
  private static final int FULL_REPORTS = 3;

  /** The tallies of the tests that are not reported yet, in order. Guarded by this. */
  private final SequencedMap<String, TestTally> open = new LinkedHashMap<>();

  // Guarded by this.
  private final Map<Run, Long> startNanosOfRuns = new LinkedHashMap<>();
  private boolean isOver;
  private int nameWidth;
  private int failedTests;
  private int shortened;

  SweepReport(Flags flags, Console console) {
    super(flags, console);
  }

  @Override
  synchronized void runStarted(Suite suite) {
    super.runStarted(suite);
    SeedRange seeds = Objects.requireNonNull(flags.seeds);
    for (TestMethod test : suite.asked()) {
      long count =
          Suite.seeds(flags, seeds, test.name()).stream().mapToLong(SeedRange::count).sum();
      open.put(test.name(), new TestTally(test, count));
      nameWidth = Math.max(nameWidth, test.name().length());
    }
    reportComplete();
  }

  @Override
  synchronized void started(Run run) {
    if (isOver) {
      return;
    }
    startNanosOfRuns.put(run, System.nanoTime());
    TestTally tally = tally(run);
    if (!tally.isStarted()) {
      tally.started();
      console.testStartedBesideOthers(run.test());
    }
    showProgress();
  }

  @Override
  synchronized void ended(Run run, TaskResult result) {
    if (isOver) {
      return;
    }
    tally(run).ended(run.seed(), result);
    long start = Objects.requireNonNull(startNanosOfRuns.remove(run), "it had not started");
    hasPassed |= result.kind() == TaskResult.Kind.PASSED;
    hasInapplicableRun |= result.kind() == TaskResult.Kind.SKIPPED; // disabled tests get no runs
    if (result.isFailure()) {
      failed = true;
      console.seedFailed(run.test(), run.seed(), secondsSince(start), result.theFailure().lines());
    }
    reportComplete();
    showProgress();
  }

  private TestTally tally(Run run) {
    return Objects.requireNonNull(open.get(run.test()), "all its seeds had ended");
  }

  private void reportComplete() {
    while (!open.isEmpty() && open.firstEntry().getValue().isComplete()) {
      report(open.pollFirstEntry().getValue());
    }
  }

  private void report(TestTally tally) {
    progressLine.clear();
    if (tally.isStarted()) {
      console.testContinues(tally.test.name());
    } else {
      console.testStarted(tally.test.name());
    }
    List<String> warnings = new ArrayList<>(tally.skipLines());
    warnings.addAll(tally.warningLines());
    if (flags.verbose || tally.failed > 0 || !warnings.isEmpty()) {
      console.line(tally.line(nameWidth));
    }
    warnings.forEach(console::line);
    failureLines(tally).forEach(console::line);
    console.testEnded(tally.action(), tally.seconds());
  }

  private List<String> failureLines(TestTally tally) {
    failedTests += tally.failed > 0 ? 1 : 0;
    if (flags.json || failedTests <= FULL_REPORTS || !tally.hasKindsOfFailures()) {
      return tally.failureLines(commands);
    }
    shortened++;
    return tally.firstFailureLines(commands);
  }

  private void showProgress() {
    Map.Entry<String, TestTally> first = open.firstEntry();
    if (first != null) {
      progressLine.show(first.getValue().progress());
    }
  }

  @Override
  boolean isLast(TaskResult result) {
    return flags.failfast && result.isFailure();
  }

  @Override
  void broken(Failure why) {
    failedOutsideTests(why);
  }

  @Override
  synchronized void cutShort(Failure why) {
    isOver = true;
    failed = true;
    reportOpen();
    why.lines().forEach(this::line);
    if (why.kind() != Failure.Kind.STOPPED) {
      line("running: " + whatRuns());
    }
  }

  private void reportOpen() {
    List<TestTally> begun = open.values().stream().filter(tally -> tally.done() > 0).toList();
    begun.forEach(this::report);
    for (TestTally tally : open.values()) {
      if (tally.done() == 0 && tally.isStarted()) {
        console.testContinues(tally.test.name());
        console.testEnded(tally.action(), tally.seconds());
      }
    }
    if (open.size() > begun.size()) {
      line("tests not run: " + (open.size() - begun.size()));
    }
    open.clear();
  }

  @Override
  synchronized void runEnded() {
    isOver = true;
    failed |=
        !open.isEmpty() || !(hasPassed || hasInapplicableRun); // what was not run has not passed
    reportOpen();
    progressLine.clear();
    if (shortened > 0) {
      console.line(
          shortened == 1
              ? "note: one test shows only its first failure; run it on its own to see the rest"
              : "note: %d tests show only their first failure; run one on its own to see the rest"
                  .formatted(shortened));
    }
    printResult(secondsSince(startNanos));
  }

  private String whatRuns() {
    String running =
        startNanosOfRuns.keySet().stream()
            .map(run -> run.test() + " with seed " + run.seed())
            .collect(Collectors.joining(", "));
    return running.isEmpty() ? "no test" : running;
  }
}
