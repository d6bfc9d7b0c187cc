package labkit.cluster.internal;

import labkit.cluster.ThreadOwner;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.LogLine;
import labkit.events.OneLine;
import labkit.usercode.UserCode;

/**
 * Treats what a solution prints like its {@code Trace.log} lines: each line gets a time and a
 * server, and goes into the run's log and timeline. Thread-safe.
 */
public final class PrintedLines {

  /** Keeps a loop that prints from flooding the monitors' queue and evicting all other events. */
  private static final int MAX_RECORDED_PER_SECOND = 5000;

  private static final int MAX_RECORDED_LENGTH = 1000;
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  // Guarded by this.
  private long currentSecond;
  private int linesInSecond;

  PrintedLines() {}

  /** Records a line that the calling thread has printed, and returns it as it should be shown. */
  public static String record(String line) {
    ThreadOwner owner = Ownership.currentOwner();
    if (owner == null
        || !(owner instanceof ServerInstance || isInSolution(owner.testRun().parts()))) {
      return line;
    }
    EventLog events = owner.testRun().events();
    long nanos = events.nowNanos();
    int count = owner.testRun().parts().printedLines().count(nanos);
    if (!owner.isGone() && count <= MAX_RECORDED_PER_SECOND) {
      String text =
          count < MAX_RECORDED_PER_SECOND
              ? OneLine.abbreviate(line, MAX_RECORDED_LENGTH, line.length())
              : "(the kit omits the other lines that were printed in this second)";
      events.add(new Event.Logged(owner.server(), /* topic= */ "", text));
    }
    return LogLine.time(nanos) + " " + LogLine.server(owner.server()) + " " + line;
  }

  /** A clerk runs on one of the test's threads. */
  private static boolean isInSolution(RunParts run) {
    return StackWalker.getInstance()
        .walk(frames ->
            frames.anyMatch(it -> UserCode.isSolution(it.getClassName(), run.testClass())));
  }

  private synchronized int count(long nanos) {
    if (nanos / NANOS_PER_SECOND > currentSecond) {
      currentSecond = nanos / NANOS_PER_SECOND;
      linesInSecond = 0;
    }
    return ++linesInSecond;
  }
}
