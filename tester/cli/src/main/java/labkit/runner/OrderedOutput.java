package labkit.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import labkit.runner.RunList.Run;
import labkit.verdict.TaskResult;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the output of concurrent tests, and reports each test in one piece once all tests
 * before it in the {@link RunList} have been reported. Not thread-safe.
 */
final class OrderedOutput {

  /** A run that has started, and the lines that it has printed so far. */
  static final class PendingRun {

    final Run run;
    final long startNanos = System.nanoTime();
    private final long index; // its position in the RunList
    private final List<String> lines = new ArrayList<>();

    PendingRun(long index, Run run) {
      this.index = index;
      this.run = run;
    }
  }

  private record Finished(PendingRun pending, TaskResult result, boolean isInconclusive) {}

  private final PerRunReport reporter;
  private final NavigableMap<Long, Finished> finished = new TreeMap<>();
  private long nextIndex;

  /** The run whose output is printed as it arrives, if any. */
  private @Nullable PendingRun liveRun;

  OrderedOutput(PerRunReport reporter) {
    this.reporter = reporter;
  }

  void printed(PendingRun pending, String line) {
    if (pending == liveRun) {
      reporter.printed(line);
    } else {
      pending.lines.add(line);
    }
  }

  /** A failure is inconclusive if an overloaded machine may have caused it. */
  void ended(PendingRun pending, TaskResult result, boolean isInconclusive) {
    finished.put(pending.index, new Finished(pending, result, isInconclusive));
    for (Finished next; (next = finished.remove(nextIndex)) != null; ) {
      nextIndex++;
      print(next);
    }
    if (pending == liveRun) {
      printFinished(); // no other run will finish, so there is nothing left to wait for
    }
  }

  /** Reports all finished runs now, because the runs before them will never finish. */
  void printFinished() {
    while (!finished.isEmpty()) {
      print(finished.pollFirstEntry().getValue());
    }
  }

  /** Stops holding back this run's lines. Only for a command's sole run, or on shutdown. */
  void printLive(PendingRun pending) {
    printStart(pending);
    liveRun = pending;
  }

  private void print(Finished done) {
    printStart(done.pending);
    reporter.runEnded(done.pending.run, done.result, done.isInconclusive);
  }

  private void printStart(PendingRun pending) {
    if (pending != liveRun) {
      reporter.runStarted(pending.run, pending.startNanos);
      pending.lines.forEach(reporter::printed);
    }
  }
}
