package labkit.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The terms of the entries in one server's log, as far as they are known from the entries that it
 * sent as leader, accepted as follower, or got from clients.
 */
final class KnownLogTerms {

  private static final int NOT_KNOWN = 0;

  /** The term of each run of entries with equal terms, by the index of its first entry. */
  private final TreeMap<Integer, Integer> runs = new TreeMap<>(Map.of(0, NOT_KNOWN));

  void put(int index, int term) {
    if (index >= 1 && of(index) != term) {
      int next = of(index + 1);
      runs.put(index, term);
      runs.put(index + 1, next);
      join(index + 1);
      join(index);
    }
  }

  /** Joins a run with the one before it if their terms are equal. */
  private void join(int index) {
    if (runs.lowerEntry(index).getValue().equals(runs.get(index))) {
      runs.remove(index);
    }
  }

  /** The log contains the entries of a message and the entry before them. */
  void holds(RaftMessage message) {
    if (message.isAppend() && message.before >= 0) {
      for (int i = message.before; i <= message.end(); i++) {
        putKnown(i, message.termAt(i));
      }
    }
  }

  // A server that accepts an entry that conflicts with its own drops all entries after it (§5.3).
  private void putKnown(int index, int term) {
    if (index < 1 || term <= 0) {
      return;
    }
    if (of(index) != NOT_KNOWN && of(index) != term) {
      runs.tailMap(index, true).clear();
      runs.put(index, NOT_KNOWN);
    }
    put(index, term);
  }

  /** Whether the log has had an entry of this term there. */
  boolean has(int index, int term) {
    return index >= 0 && term > 0 && of(index) == term;
  }

  private int of(int index) {
    return runs.floorEntry(index).getValue();
  }

  /** The entries from {@code first} through {@code last}, as runs of equal terms. */
  List<LogRun> runs(int first, int last) {
    List<LogRun> found = new ArrayList<>();
    int end = last;
    while (end >= first) {
      Map.Entry<Integer, Integer> run = runs.floorEntry(end);
      int begin = Math.max(run.getKey(), first);
      int term = run.getValue();
      // Terms never decrease along a log, so a gap between equal terms has that term, too.
      if (term == NOT_KNOWN && run.getKey() > 0 && of(run.getKey() - 1) == termAfter(end)) {
        term = termAfter(end);
      }
      boolean continues = !found.isEmpty() && found.getLast().term() == term;
      found.add(new LogRun(begin, continues ? found.removeLast().last() : end, term));
      end = begin - 1;
    }
    return found.reversed();
  }

  /** The term of the run that follows the run with this index. */
  private int termAfter(int index) {
    Map.Entry<Integer, Integer> next = runs.higherEntry(index);
    return next == null ? NOT_KNOWN : next.getValue();
  }
}
