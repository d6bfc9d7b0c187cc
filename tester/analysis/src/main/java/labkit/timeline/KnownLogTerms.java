package labkit.timeline;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The terms of the entries in one server's log, as far as they can be inferred from what it sent as
 * leader, accepted as follower or received from clients.
 */
final class KnownLogTerms {

  private static final int UNKNOWN_TERM = 0;

  /** Maps the first index of each run of equal terms to that term. */
  private final TreeMap<Integer, Integer> runs = new TreeMap<>(Map.of(0, UNKNOWN_TERM));

  /** The last result of {@link #runs}, and the lowest index that has changed since. */
  private final List<LogRun> cached = new ArrayList<>();

  private int firstChanged = Integer.MAX_VALUE;

  void put(int index, int term) {
    if (index >= 1 && termAt(index) != term) {
      firstChanged = Math.min(firstChanged, index);
      int next = termAt(index + 1);
      runs.put(index, term);
      runs.put(index + 1, next);
      mergeWithPrevious(index + 1);
      mergeWithPrevious(index);
    }
  }

  private void mergeWithPrevious(int index) {
    if (runs.lowerEntry(index).getValue().equals(runs.get(index))) {
      runs.remove(index);
    }
  }

  /** Records that the log contains a request's entries and the entry at its prevLogIndex. */
  void learnFrom(RaftMessage message) {
    if (message.isAppend() && message.prevLogIndex >= 0) {
      for (int i = message.prevLogIndex; i <= message.end(); i++) {
        putKnown(i, message.termAt(i));
      }
    }
  }

  // A server that accepts an entry that conflicts with its own drops all entries after it (§5.3).
  private void putKnown(int index, int term) {
    if (index < 1 || term <= 0) {
      return;
    }
    if (termAt(index) != UNKNOWN_TERM && termAt(index) != term) {
      runs.tailMap(index, true).clear();
      runs.put(index, UNKNOWN_TERM);
    }
    put(index, term);
  }

  /** Whether the log is known to have had an entry with this index and term. */
  boolean has(int index, int term) {
    return index >= 0 && term > 0 && termAt(index) == term;
  }

  private int termAt(int index) {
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
        termAt(index) == UNKNOWN_TERM && start > 0 && termAt(start - 1) == termAfter(index);
    return isEnclosedGap ? termAfter(index) : termAt(index);
  }

  /** The term of the run that follows the run with this index. */
  private int termAfter(int index) {
    Map.Entry<Integer, Integer> next = runs.higherEntry(index);
    return next == null ? UNKNOWN_TERM : next.getValue();
  }
}
