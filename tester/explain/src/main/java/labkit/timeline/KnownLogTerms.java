package labkit.timeline;

import java.util.Map;
import java.util.TreeMap;
import labkit.messages.RaftMessage;
import labkit.timeline.LogTable.Segment;

/**
 * The terms of the entries in one server's log, inferred from what it sent as leader, accepted as
 * follower or received from clients. A segment is a series of entries with the same term, and a gap
 * is a segment whose term is unknown.
 */
final class KnownLogTerms {

  private static final int UNKNOWN_TERM = 0;

  /** Maps the first index of each segment to its term. */
  private final TreeMap<Integer, Integer> termByStart = new TreeMap<>(Map.of(0, UNKNOWN_TERM));

  // The arguments and the result of the last call to store().
  private int storedFirst;
  private int storedLast;
  private int storedLog = LogTable.EMPTY;

  /** The lowest index that has changed since then; MAX_VALUE if none has. */
  private int firstChanged = Integer.MAX_VALUE;

  void put(int index, int term) {
    if (index >= 1 && termAt(index) != term) {
      firstChanged = Math.min(firstChanged, index);
      int nextTerm = termAt(index + 1);
      termByStart.put(index, term);
      termByStart.put(index + 1, nextTerm);
      mergeWithPrevious(index + 1);
      mergeWithPrevious(index);
    }
  }

  private void mergeWithPrevious(int index) {
    if (termByStart.lowerEntry(index).getValue().equals(termByStart.get(index))) {
      termByStart.remove(index);
    }
  }

  /** Records that the log contains a request's entries and the entry at its prevLogIndex. */
  void learnFrom(RaftMessage message) {
    if (message.isAppend() && message.prevLogIndex >= 0) {
      for (int i = message.prevLogIndex; i <= message.lastCoveredIndex(); i++) {
        putReplacingConflict(i, message.termAt(i));
      }
    }
  }

  // A server that accepts an entry that conflicts with its own drops all entries after it (§5.3).
  private void putReplacingConflict(int index, int term) {
    if (index < 1 || term <= 0) {
      return;
    }
    if (termAt(index) != UNKNOWN_TERM && termAt(index) != term) {
      termByStart.tailMap(index, true).clear();
      termByStart.put(index, UNKNOWN_TERM);
    }
    put(index, term);
  }

  boolean has(int index, int term) {
    return index >= 0 && term > 0 && termAt(index) == term;
  }

  private int termAt(int index) {
    return termByStart.floorEntry(index).getValue();
  }

  /**
   * Adds the entries from {@code first} through {@code last} to the run's table, and returns that
   * log's ID. This is called for every event, so it rebuilds only what may have changed.
   */
  int store(int first, int last, LogTable table) {
    if (first < 1 || first > last) { // first may have overflowed
      return LogTable.EMPTY;
    }
    if (first == storedFirst && last == storedLast && firstChanged == Integer.MAX_VALUE) {
      return storedLog;
    }
    int lastUnchanged =
        first == storedFirst ? Math.min(firstChanged - 1, Math.min(last, storedLast)) : 0;
    // Also revisit the preceding segment: if it is a gap, its inferred term may have changed.
    int from = termByStart.floorKey(Math.max(0, termByStart.floorKey(lastUnchanged) - 1));
    Segment open =
        table
            .segments(storedLog)
            .filter(it -> it.first() < from)
            .findFirst()
            .orElseGet(() -> new Segment(first, last, inferredTerm(first), LogTable.EMPTY));
    for (int start : termByStart.tailMap(Math.max(from, open.first())).keySet()) {
      if (start > last) {
        break;
      }
      if (inferredTerm(start) != open.term()) {
        open = new Segment(start, last, inferredTerm(start), table.add(open, start - 1));
      }
    }
    storedFirst = first;
    storedLast = last;
    storedLog = table.add(open, last);
    firstChanged = Integer.MAX_VALUE;
    return storedLog;
  }

  /** Terms never decrease along a log, so a gap between equal terms has that term, too. */
  private int inferredTerm(int index) {
    int start = termByStart.floorKey(index);
    boolean isEnclosedGap =
        termAt(index) == UNKNOWN_TERM && start > 0 && termAt(start - 1) == termAfter(index);
    return isEnclosedGap ? termAfter(index) : termAt(index);
  }

  /** The term of the segment after the one that contains this index. */
  private int termAfter(int index) {
    Map.Entry<Integer, Integer> next = termByStart.higherEntry(index);
    return next == null ? UNKNOWN_TERM : next.getValue();
  }
}
