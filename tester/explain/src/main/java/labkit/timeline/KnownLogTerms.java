package labkit.timeline;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import labkit.messages.RaftMessage;

/**
 * The terms of the entries in one server's log, inferred from what it sent as leader, accepted as
 * follower or received from clients. A segment is a series of entries with the same term, and a gap
 * is a segment whose term is unknown.
 */
final class KnownLogTerms {

  private static final int UNKNOWN_TERM = 0;

  /** Maps the first index of each segment to its term. */
  private final TreeMap<Integer, Integer> termByStart = new TreeMap<>(Map.of(0, UNKNOWN_TERM));

  /** The last result of {@link #segments(int, int)}. */
  private final List<LogSegment> cached = new ArrayList<>();

  /** The lowest index that has changed since the cache was filled; MAX_VALUE if none has. */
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
   * The entries from {@code first} through {@code last}, as segments. This is called for every
   * event, so it rebuilds only the segments that may have changed. The next call overwrites the
   * result.
   */
  List<LogSegment> segments(int first, int last) {
    if (!cached.isEmpty() && cached.getFirst().first() != first) {
      cached.clear();
    }
    int cachedLast = cached.isEmpty() ? 0 : cached.getLast().last();
    if (cachedLast != last || firstChanged != Integer.MAX_VALUE) {
      int lastUnchanged = Math.max(0, Math.min(firstChanged - 1, Math.min(last, cachedLast)));
      // Also rebuild the preceding segment: if it is a gap, its inferred term may have changed.
      int unchangedStart = termByStart.floorKey(lastUnchanged);
      int from = Math.max(first, termByStart.floorKey(Math.max(0, unchangedStart - 1)));
      truncateCache(from - 1);
      int begin = from;
      while (begin > 0 && begin <= last) { // stops if begin overflows
        Integer next = termByStart.higherKey(begin);
        int end = next == null ? last : Math.min(last, next - 1);
        appendToCache(new LogSegment(begin, end, inferredTerm(begin)));
        begin = end + 1;
      }
      firstChanged = Integer.MAX_VALUE;
    }
    return Collections.unmodifiableList(cached);
  }

  private void truncateCache(int last) {
    while (!cached.isEmpty() && cached.getLast().last() > last) {
      LogSegment removed = cached.removeLast();
      if (removed.first() <= last) {
        cached.add(new LogSegment(removed.first(), last, removed.term()));
      }
    }
  }

  private void appendToCache(LogSegment segment) {
    boolean continues = !cached.isEmpty() && cached.getLast().term() == segment.term();
    cached.add(
        continues
            ? new LogSegment(cached.removeLast().first(), segment.last(), segment.term())
            : segment);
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
