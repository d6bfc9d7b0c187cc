package labkit.report;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Collects a playground script's actions, and inserts the waits between them. */
final class ScriptLines {

  private static final long NANOS_PER_MILLI = 1_000_000;

  /** Long enough for earlier messages to arrive. */
  private static final long WAIT_BEFORE_ELECTION_NANOS = 50 * NANOS_PER_MILLI;

  private static final long MAX_TOTAL_MILLIS = 50_000; // a bit under a script's time limit

  private record Action(long nanos, String line, boolean isPartition) {}

  private final List<Action> actions = new ArrayList<>();

  void add(long nanos, String line) {
    actions.add(new Action(nanos, line, false));
  }

  long lastActionNanos(long defaultNanos) {
    return actions.isEmpty() ? defaultNanos : actions.getLast().nanos;
  }

  /** A test builds a partition one server at a time, so only the last such step is kept. */
  void addPartition(long nanos, String line) {
    if (!actions.isEmpty()
        && actions.getLast().isPartition()
        && nanos - actions.getLast().nanos < NANOS_PER_MILLI) {
      actions.removeLast();
    }
    actions.add(new Action(nanos, line, true));
  }

  /** Adds an election soon after the last action, so that no other server times out first. */
  void addElection(long nanos, String line) {
    add(Math.min(nanos, lastActionNanos(0) + WAIT_BEFORE_ELECTION_NANOS), line);
  }

  /** Ends the script at this time and returns its lines, with the longest waits cut to fit. */
  List<String> linesUntil(long nanos) {
    add(nanos, ""); // a placeholder that produces the final wait
    long maxWaitMillis = MAX_TOTAL_MILLIS;
    while (totalWaitMillis(maxWaitMillis) > MAX_TOTAL_MILLIS) {
      maxWaitMillis /= 2;
    }
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < actions.size(); i++) {
      if (millisBefore(i) > 0) {
        lines.add("wait " + seconds(Math.min(millisBefore(i), maxWaitMillis)));
      }
      lines.add(actions.get(i).line);
    }
    lines.removeLast();
    return lines;
  }

  private long totalWaitMillis(long cap) {
    return IntStream.range(0, actions.size()).mapToLong(i -> Math.min(millisBefore(i), cap)).sum();
  }

  private long millisBefore(int action) {
    long previousNanos = action == 0 ? 0 : actions.get(action - 1).nanos;
    return actions.get(action).nanos / NANOS_PER_MILLI - previousNanos / NANOS_PER_MILLI;
  }

  private static String seconds(long millis) {
    return BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString();
  }
}
