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
 * Reports a sweep, which runs each test with many seeds. It summarizes each test, in order, once
 * all its seeds have run, and discards the tests' own output. Thread-safe.
 */
final class SweepReport extends Reporter {

  /** Only this many failing tests list several kinds of failure; later ones list their first. */
  private static final int MAX_FULL_REPORTS = 3;

  // Guarded by this.
  private final SequencedMap<String, TestTally> unreported = new LinkedHashMap<>();
  private final Map<Run, Long> runStartNanos = new LinkedHashMap<>();
  private boolean isFinished;
  private int nameWidth;
  private int failedTests;
  private int abbreviatedTests;

  SweepReport(Flags flags, Console console) {
    super(flags, console);
  }

  @Override
  synchronized void commandStarted(Suite suite) {
    super.commandStarted(suite);
    SeedRange seeds = Objects.requireNonNull(flags.seeds);
    for (TestMethod test : suite.selected()) {
      long count =
          Suite.selectedSeeds(flags, seeds, test.name()).stream().mapToLong(SeedRange::count).sum();
      unreported.put(test.name(), new TestTally(test, count));
      nameWidth = Math.max(nameWidth, test.name().length());
    }
    reportCompletedTests();
  }

  @Override
  synchronized void runStarted(Run run) {
    if (isFinished) {
      return;
    }
    runStartNanos.put(run, System.nanoTime());
    TestTally tally = tally(run);
    if (!tally.isStarted()) {
      tally.markStarted();
      console.concurrentTestStarted(run.test());
    }
    showProgress();
  }

  @Override
  synchronized void runEnded(Run run, TaskResult result) {
    if (isFinished) {
      return;
    }
    tally(run).addResult(run.seed(), result);
    long start = Objects.requireNonNull(runStartNanos.remove(run), "it had not started");
    hasPassedRun |= result.kind() == TaskResult.Kind.PASSED;
    hasInapplicableRun |= result.kind() == TaskResult.Kind.SKIPPED; // disabled tests get no runs
    if (result.isFailure()) {
      hasFailed = true;
      console.seedFailed(
          run.test(), run.seed(), secondsSince(start), result.requireFailure().lines());
    }
    reportCompletedTests();
    showProgress();
  }

  private TestTally tally(Run run) {
    return Objects.requireNonNull(unreported.get(run.test()), "all its seeds had ended");
  }

  private void reportCompletedTests() {
    while (!unreported.isEmpty() && unreported.firstEntry().getValue().isComplete()) {
      report(unreported.pollFirstEntry().getValue());
    }
  }

  private void report(TestTally tally) {
    progressLine.clear();
    if (tally.isStarted()) {
      console.testResumed(tally.test.name());
    } else {
      console.testStarted(tally.test.name());
    }
    List<String> warnings = new ArrayList<>(tally.skipLines());
    warnings.addAll(tally.warningLines());
    if (flags.verbose || tally.failedSeeds > 0 || !warnings.isEmpty()) {
      console.println(tally.summaryLine(nameWidth));
    }
    warnings.forEach(console::println);
    failureLines(tally).forEach(console::println);
    console.testEnded(tally.jsonAction(), tally.seconds());
  }

  private List<String> failureLines(TestTally tally) {
    failedTests += tally.failedSeeds > 0 ? 1 : 0;
    if (flags.json || failedTests <= MAX_FULL_REPORTS || !tally.hasSeveralFailureKinds()) {
      return tally.failureLines(commands);
    }
    abbreviatedTests++;
    return tally.failureLines(commands, 1);
  }

  private void showProgress() {
    if (!unreported.isEmpty()) {
      progressLine.show(unreported.firstEntry().getValue().progressText());
    }
  }

  @Override
  boolean shouldStopAfter(TaskResult result) {
    return flags.failfast && result.isFailure();
  }

  @Override
  void infrastructureFailed(Failure reason) {
    failedOutsideTests(reason);
  }

  @Override
  synchronized void aborted(Failure reason) {
    isFinished = true;
    hasFailed = true;
    reportRemaining();
    reason.lines().forEach(this::println);
    if (reason.kind() != Failure.Kind.STOPPED) {
      String running =
          runStartNanos.keySet().stream()
              .map(run -> run.test() + " with seed " + run.seed())
              .collect(Collectors.joining(", "));
      println("running: " + (running.isEmpty() ? "no test" : running));
    }
  }

  /** Reports the tests that have some results, and counts the rest as not run. */
  private void reportRemaining() {
    List<TestTally> partlyRun =
        unreported.values().stream().filter(tally -> tally.finishedSeeds() > 0).toList();
    partlyRun.forEach(this::report);
    for (TestTally tally : unreported.values()) {
      if (tally.finishedSeeds() == 0 && tally.isStarted()) {
        console.testResumed(tally.test.name());
        console.testEnded(tally.jsonAction(), tally.seconds());
      }
    }
    if (unreported.size() > partlyRun.size()) {
      println("tests not run: " + (unreported.size() - partlyRun.size()));
    }
    unreported.clear();
  }

  @Override
  synchronized void commandEnded() {
    isFinished = true;
    // A test that never ran did not pass.
    hasFailed |= !unreported.isEmpty() || !(hasPassedRun || hasInapplicableRun);
    reportRemaining();
    if (abbreviatedTests > 0) {
      println(
          abbreviatedTests == 1
              ? "note: one test shows only its first failure; run it on its own to see the rest"
              : "note: %d tests show only their first failure; run one on its own to see the rest"
                  .formatted(abbreviatedTests));
    }
    printResult(secondsSince(startNanos));
  }
}
