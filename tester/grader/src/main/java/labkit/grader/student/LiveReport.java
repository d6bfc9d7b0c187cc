package labkit.grader.student;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import labkit.TestName;
import labkit.events.Screen;
import labkit.grader.grades.CompletedRun;
import labkit.grader.grades.CompletedRun.RunKey;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.PartProgress.TestProgress;
import labkit.runner.ProgressLine;

/**
 * What {@code make grade} prints on stderr while it runs: compile errors, whether the last failure
 * is fixed, the first new failure, and a progress line. Thread-safe.
 */
final class LiveReport {

  private final PartByPart order;
  private final FailureLines failureLines;

  /** A test also fails if its lab does not compile, but the table explains that better. */
  private final Predicate<CompletedRun> isCompiled;

  // Guarded by this.
  private final Consumer<String> out;
  private final ProgressLine progress;
  private boolean hasReportedSuspect;
  private boolean hasReportedCleared;
  private boolean hasReportedFailure;

  LiveReport(
      PartByPart order,
      FailureLines failureLines,
      Predicate<CompletedRun> isCompiled,
      ProgressLine progress,
      Consumer<String> out) {
    this.isCompiled = isCompiled;
    this.order = order;
    this.failureLines = failureLines;
    this.progress = progress;
    this.out = out;
  }

  synchronized void show(String activity) {
    progress.showNow(activity);
  }

  synchronized void clear() {
    progress.clear();
  }

  /** The other parts are still graded, which can take minutes. */
  synchronized void reportCompileErrors(List<String> errors) {
    if (!errors.isEmpty()) {
      print("Some of your code is missing or does not compile.");
      errors.forEach(error -> FailureLines.detail(error).forEach(this::print));
    }
  }

  /** Says whether what failed last time is fixed, as soon as that is known. */
  synchronized void reportOnLastFailure(Optional<CompletedRun> latest, List<PartProgress> parts) {
    Optional<TestProgress> suspect = undecidedSuspect(parts);
    if (suspect.isEmpty()) {
      return;
    }
    TestProgress test = suspect.get();
    RunKey failed = order.suspects().getFirst();
    hasReportedSuspect = test.failure().isPresent() || test.isFinished();
    if (test.failure().isPresent()) {
      if (order.stopsEarly() && isCompiled.test(test.failure().get())) {
        print(test.name() + " still fails.");
      }
    } else if (test.isFinished()) {
      if (test.runs().stream().anyMatch(CompletedRun::hasPassed)) {
        print(test.name() + " now passes.");
      }
    } else if (!hasReportedCleared
        && latest.filter(run -> run.key().equals(failed) && run.hasPassed()).isPresent()) {
      print(
          "%s now passes with seed %d, which failed last time. Trying its other seeds."
              .formatted(test.name(), failed.seedNumber()));
    }
  }

  /** Says that what failed last time has passed, although its test has no verdict yet. */
  synchronized void reportCleared(RunKey key) {
    if (hasReportedSuspect
        || hasReportedCleared
        || !order.suspects().stream().limit(1).toList().contains(key)) {
      return;
    }
    hasReportedCleared = true;
    print(
        TestName.of(key.test()).isExploration()
            ? key.test() + " now passes the scenario that failed last time. Trying its others."
            : "%s now passes with seed %d, which failed last time. Checking it further."
                .formatted(key.test(), key.seedNumber()));
  }

  private Optional<TestProgress> undecidedSuspect(List<PartProgress> parts) {
    return hasReportedSuspect ? Optional.empty() : order.suspectTests(parts).stream().findFirst();
  }

  /** Shows the first failure, unless the table is about to, and the progress. */
  synchronized void update(List<PartProgress> parts) {
    Optional<PartProgress> current = order.current(parts);
    if (current.isPresent()) {
      // A failure in a later part can wait, because the current one may yet fail.
      reportFailure(order.stopsEarly() ? List.of(current.get()) : parts);
      progress.show(
          undecidedSuspect(parts)
              .map(test -> "trying " + test.name() + ", which failed last time")
              .orElseGet(() -> describe(current.get())));
    }
  }

  private void reportFailure(List<PartProgress> parts) {
    Optional<PartProgress> failing =
        parts.stream()
            .filter(part -> order.selection().includes(part) && !part.failures().isEmpty())
            .findFirst();
    if (failing.isPresent() && !hasReportedFailure) {
      hasReportedFailure = true;
      CompletedRun failure = failureLines.mostUsefulFirst(failing.get().failures()).getFirst();
      if (isCompiled.test(failure)) {
        print(failure.key().test() + " fails.");
        failureLines.describe(failure, Screen.ROWS / 2).forEach(this::print);
      } else {
        print(failure.key().test() + " needs code that is missing or does not compile.");
      }
      print("Still grading, to count the points. Press Ctrl-C to stop.");
    }
  }

  private static String describe(PartProgress part) {
    long finished = part.tests().stream().filter(TestProgress::isFinished).count();
    int runs = part.tests().stream().mapToInt(test -> test.runs().size()).sum();
    return "%s: %d runs, %d of %d tests finished"
        .formatted(part.part().name(), runs, finished, part.tests().size());
  }

  private void print(String line) {
    progress.clear();
    out.accept(line);
  }
}
