package labkit.grader;

import java.util.List;
import java.util.Optional;
import labkit.events.Screen;
import labkit.grader.grades.CompletedRun;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.PartProgress.TestProgress;
import labkit.runner.ProgressLine;

/**
 * What {@code make grade} prints on stderr while it runs: whether the last failure is fixed, the
 * first new failure, and a progress line. Thread-safe.
 */
final class LiveReport {

  private final PartByPart order;
  private final FailureLines failureLines;

  // Guarded by this.
  private final ProgressLine progress;
  private boolean hasReportedSuspect;
  private boolean hasReportedFailure;

  LiveReport(PartByPart order, FailureLines failureLines, boolean isTerminal) {
    this.order = order;
    this.failureLines = failureLines;
    progress = ProgressLine.onStderr(isTerminal);
  }

  synchronized void show(String activity) {
    progress.showNow(activity);
  }

  synchronized void clear() {
    progress.clear();
  }

  /** Says at once that the run which failed last time has passed, if its test has more to do. */
  synchronized void acknowledge(CompletedRun run, List<PartProgress> parts) {
    if (run.hasPassed()
        && order.suspects().indexOf(run.key()) == 0
        && order.suspectTests(parts).stream()
            .limit(1)
            .anyMatch(test -> !test.isFinished() && test.failure().isEmpty())) {
      print(
          "%s now passes with seed %d, which failed last time. Trying its other seeds."
              .formatted(run.key().test(), run.key().seedNumber()));
    }
  }

  synchronized void update(List<PartProgress> parts) {
    Optional<TestProgress> suspect = order.suspectTests(parts).stream().findFirst();
    if (suspect.isPresent() && !hasReportedSuspect) {
      reportSuspect(suspect.get());
    }
    order
        .current(parts)
        .ifPresent(part -> {
          // Otherwise an earlier part may yet fail, which would matter more.
          reportFailure(order.stopsEarly() ? List.of(part) : parts);
          if (suspect.filter(test -> !test.isFinished() && !hasReportedSuspect).isPresent()) {
            progress.show(suspect.get().name() + ", which failed last time");
          } else {
            showProgress(part);
          }
        });
  }

  private void reportSuspect(TestProgress test) {
    if (test.failure().isPresent()) {
      hasReportedSuspect = true;
      if (order.stopsEarly()) {
        print(test.name() + " still fails.");
      }
    } else if (test.isFinished()) {
      hasReportedSuspect = true;
      if (test.runs().stream().anyMatch(CompletedRun::hasPassed)) {
        print(test.name() + " now passes.");
      }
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
      print(failure.key().test() + " fails.");
      failureLines.describe(failure, Screen.ROWS / 2).forEach(this::print);
      print("Still grading, to count the points. Press Ctrl-C to stop.");
    }
  }

  private void showProgress(PartProgress part) {
    long finished = part.tests().stream().filter(TestProgress::isFinished).count();
    int runs = part.tests().stream().mapToInt(test -> test.runs().size()).sum();
    progress.show(
        "%s: %d runs, %d of %d tests finished"
            .formatted(part.part().name(), runs, finished, part.tests().size()));
  }

  private void print(String line) {
    progress.clear();
    System.err.println(line);
  }
}
