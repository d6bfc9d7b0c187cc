package labkit.events;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Keeps the most recent events, up to a count and a total size. Thread-safe. */
final class RingBuffer {

  private final int maxEntries;
  private final long maxBytes;

  // All guarded by this.
  private final Deque<RecordedEvent> entries = new ArrayDeque<>();
  private long bytes;
  private long dropped;

  /** The byte limit covers only messages and text, not the event objects themselves. */
  RingBuffer(int maxEntries, long maxBytes) {
    this.maxEntries = maxEntries;
    this.maxBytes = maxBytes;
  }

  synchronized void add(RecordedEvent entry) {
    bytes += entry.event().payloadBytes();
    while (entries.size() == maxEntries || (bytes > maxBytes && !entries.isEmpty())) {
      bytes -= entries.removeFirst().event().payloadBytes();
      dropped++;
    }
    entries.addLast(entry);
  }

  List<RecordedEvent> entries() {
    return latest(maxEntries);
  }

  synchronized List<RecordedEvent> latest(int count) {
    return entries.stream().skip(Math.max(0, entries.size() - count)).toList();
  }

  /** Whether an event that was added to this buffer has since been evicted. */
  synchronized boolean hasDropped(RecordedEvent entry) {
    return dropped > 0 && (entries.isEmpty() || entry.number() < entries.getFirst().number());
  }

  synchronized long dropped() {
    return dropped;
  }
}
