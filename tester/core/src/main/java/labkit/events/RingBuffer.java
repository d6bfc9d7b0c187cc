package labkit.events;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Keeps the latest entries: when the ring is full, a new entry replaces the oldest.
 *
 * <p>Threading: any thread.
 */
final class RingBuffer {

  private final int mostEntries;
  private final long mostBytes;

  // All guarded by this.
  private final Deque<RecordedEvent> entries = new ArrayDeque<>();
  private long bytes;
  private long dropped;

  /**
   * @param mostBytes limit for the messages and texts; the entry objects themselves do not count
   */
  RingBuffer(int mostEntries, long mostBytes) {
    this.mostEntries = mostEntries;
    this.mostBytes = mostBytes;
  }

  synchronized void add(RecordedEvent entry) {
    bytes += entry.event().bytes();
    while (entries.size() == mostEntries || (bytes > mostBytes && !entries.isEmpty())) {
      bytes -= entries.removeFirst().event().bytes();
      dropped++;
    }
    entries.addLast(entry);
  }

  List<RecordedEvent> entries() {
    return latest(mostEntries);
  }

  /** The last entries, at most {@code most}. */
  synchronized List<RecordedEvent> latest(int most) {
    return entries.stream().skip(Math.max(0, entries.size() - most)).toList();
  }

  /** Whether it had this entry, and has dropped it. */
  synchronized boolean hasDropped(RecordedEvent entry) {
    return dropped > 0 && (entries.isEmpty() || entry.number() < entries.getFirst().number());
  }

  synchronized long dropped() {
    return dropped;
  }
}
