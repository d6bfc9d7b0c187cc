package labkit.report;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** The actions of a script, with the time that goes on between them. */
final class ScriptLines {

  private static final long NANOS_PER_MILLI = 1_000_000;

  /** How much of the time before an election is left: what was sent before has arrived then. */
  private static final long BEFORE_ELECTION_NANOS = 50 * NANOS_PER_MILLI;

  /** A little less than a script may wait. */
  private static final long MOST_MILLIS = 50_000;

  private record Action(long nanos, String line) {

    boolean isPartition() {
      return line.startsWith("partition ") || line.equals("heal");
    }
  }

  private final List<Action> actions = new ArrayList<>();

  void add(long nanos, String line) {
    actions.add(new Action(nanos, line));
  }

  /** The time of the last action; this one if there is none yet. */
  long lastNanos(long otherwise) {
    return actions.isEmpty() ? otherwise : actions.getLast().nanos;
  }

  /** A test cuts and heals one server after another: only the last line of a moment counts. */
  void addPartition(long nanos, String line) {
    if (!actions.isEmpty()
        && actions.getLast().isPartition()
        && nanos - actions.getLast().nanos < NANOS_PER_MILLI) {
      actions.removeLast();
    }
    add(nanos, line);
  }

  /** Timeouts differ, so a server is elected as soon as it could be: no other one comes before. */
  void addElection(long nanos, String line) {
    add(Math.min(nanos, lastNanos(0) + BEFORE_ELECTION_NANOS), line);
  }

  /** All lines. If the run was longer than a script may be, only the longest waits are shorter. */
  List<String> until(long nanos) {
    add(nanos, "");
    long mostMillis = MOST_MILLIS;
    while (waits(mostMillis) > MOST_MILLIS) {
      mostMillis /= 2;
    }
    List<String> lines = new ArrayList<>();
    long beforeMillis = 0;
    for (Action action : actions) {
      long atMillis = action.nanos / NANOS_PER_MILLI;
      if (atMillis > beforeMillis) {
        lines.add("wait " + seconds(Math.min(atMillis - beforeMillis, mostMillis)));
        beforeMillis = atMillis;
      }
      lines.add(action.line);
    }
    lines.removeLast();
    return lines;
  }

  private long waits(long mostMillis) {
    long sum = 0;
    long beforeMillis = 0;
    for (Action action : actions) {
      long atMillis = action.nanos / NANOS_PER_MILLI;
      sum += Math.min(atMillis - beforeMillis, mostMillis);
      beforeMillis = atMillis;
    }
    return sum;
  }

  private static String seconds(long millis) {
    return BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString();
  }
}
