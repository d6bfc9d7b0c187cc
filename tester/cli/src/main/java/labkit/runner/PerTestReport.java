package labkit.runner;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import labkit.events.Report;
import labkit.execution.Failure;
import labkit.execution.TestMethod;
import labkit.report.Screen;
import labkit.runner.RunList.Run;
import labkit.verdict.TaskResult;

/**
 * Summarizes each test, in order, once all its runs have ended, and discards the tests' own output.
 * Thread-safe.
 */
abstract sealed class PerTestReport extends Reporter permits SweepReport, ExplorationReport {

  // Guarded by this.
  private final SequencedMap<String, TestTally> unreported = new LinkedHashMap<>();
  private final Map<Run, Long> runStartNanos = new LinkedHashMap<>();
  private boolean isFinished;
  private int nameWidth;

  PerTestReport(Flags flags, Console console) {
    super(flags, console);
  }

  abstract long runCount(TestMethod test);

  /** Called for each run, before its test is summarized. */
  abstract void onResult(Run run, TaskResult result, double seconds);

  abstract Report summarize(TestTally tally, int nameWidth);

  /** What the progress line says while this is the next test to be summarized; may be empty. */
  abstract String progressText(TestTally tally);

  abstract Optional<String> closingNote();

  @Override
  synchronized void commandStarted(Suite suite) {
    super.commandStarted(suite);
    for (TestMethod test : suite.selected()) {
      unreported.put(test.name(), new TestTally(test, runCount(test)));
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
    countFinishedRun();
    outcomes.add(result.kind());
    hasFailed |= result.isFailure();
    onResult(run, result, secondsSince(start));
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
    Screen.wrap(summarize(tally, nameWidth), columns()).forEach(console::println);
    console.testEnded(tally.jsonAction(), tally.seconds());
  }

  final void showProgress() {
    String text = unreported.isEmpty() ? "" : progressText(unreported.firstEntry().getValue());
    if (!text.isEmpty()) {
      progressLine.show(text);
    }
  }

  @Override
  boolean shouldStopAfter(TaskResult result) {
    return flags.failfast && result.isFailure();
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
    // Each test's summary says how many of its runs are missing.
    hasFailed |= !unreported.isEmpty() || outcomes.isEmpty();
    reportRemaining();
    Screen.wrap(closingNote().stream().toList(), columns()).forEach(this::println);
    printResult(secondsSince(startNanos));
  }
}
