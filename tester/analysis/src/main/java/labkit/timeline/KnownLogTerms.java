package labkit.timeline;

import java.util.ArrayList;
import java.util.Collections;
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

  /** The last result of {@link #runs}, and the lowest index that has changed since. */
  private final List<LogRun> cached = new ArrayList<>();

  private int firstChanged = Integer.MAX_VALUE;

  void put(int index, int term) {
    if (index >= 1 && of(index) != term) {
      firstChanged = Math.min(firstChanged, index);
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

  /**
   * The entries from {@code first} through {@code last}, as runs of equal terms. This is called for
   * every event, so it rebuilds only the runs that may have changed. The next call overwrites the
   * result.
   */
  List<LogRun> runs(int first, int last) {
    if (!cached.isEmpty() && cached.getFirst().first() != first) {
      cached.clear();
    }
    int cachedLast = cached.isEmpty() ? 0 : cached.getLast().last();
    if (cachedLast != last || firstChanged != Integer.MAX_VALUE) {
      int unchanged = Math.max(0, Math.min(firstChanged - 1, Math.min(last, cachedLast)));
      // A change can also put an earlier gap between equal terms.
      int from = Math.max(first, runs.floorKey(Math.max(0, runs.floorKey(unchanged) - 1)));
      truncateCache(from - 1);
      int begin = from;
      while (begin > 0 && begin <= last) { // the index after Integer.MAX_VALUE is negative
        Integer next = runs.higherKey(begin);
        int end = next == null ? last : Math.min(last, next - 1);
        appendToCache(new LogRun(begin, end, inferredTerm(begin)));
        begin = end + 1;
      }
      firstChanged = Integer.MAX_VALUE;
    }
    return Collections.unmodifiableList(cached);
  }

  private void truncateCache(int last) {
    while (!cached.isEmpty() && cached.getLast().last() > last) {
      LogRun removed = cached.removeLast();
      if (removed.first() <= last) {
        cached.add(new LogRun(removed.first(), last, removed.term()));
      }
    }
  }

  private void appendToCache(LogRun run) {
    boolean continues = !cached.isEmpty() && cached.getLast().term() == run.term();
    cached.add(continues ? new LogRun(cached.removeLast().first(), run.last(), run.term()) : run);
  }

  /** Terms never decrease along a log, so a gap between equal terms has that term, too. */
  private int inferredTerm(int index) {
    int start = runs.floorKey(index);
    boolean isEnclosedGap =
        of(index) == NOT_KNOWN && start > 0 && of(start - 1) == termAfter(index);
    return isEnclosedGap ? termAfter(index) : of(index);
  }

  /** The term of the run that follows the run with this index. */
  private int termAfter(int index) {
    Map.Entry<Integer, Integer> next = runs.higherEntry(index);
    return next == null ? NOT_KNOWN : next.getValue();
  }
}
