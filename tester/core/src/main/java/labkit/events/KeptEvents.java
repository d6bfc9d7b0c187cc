package labkit.events;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import labkit.events.EventLog.Gap;

/**
 * The events that can be read after a run. Each server has a ring of its own that keeps its latest
 * events. The events of the test, its clients and the network have other rings, so a flood of
 * messages cannot push out what the test did.
 *
 * <p>The events around the first violation of each kind are pinned: a long run has so many events
 * that the rings drop these, and they are those that explain a failure.
 *
 * <p>Threading: any thread.
 */
final class KeptEvents {

  private static final int MAX_ENTRIES = 60_000;
  private static final long MAX_BYTES = 12_000_000;
  private static final int MAX_PINNED_PER_RING = 6000;
  private static final int EVENTS_AFTER = 4000;
  private static final long NEVER = Long.MAX_VALUE;

  /** Solutions that save nothing yet have violations from the first election on. */
  private record Kind(Violation.Certainty certainty, boolean isOfCrashes) {

    static Kind of(Violation violation) {
      return new Kind(violation.certainty(), violation.harm() == Harm.DATA_IN_CRASH);
    }
  }

  private final Map<Integer, RingBuffer> rings = new ConcurrentHashMap<>();

  // Guarded by this.
  private final Map<Long, RecordedEvent> pinned = new LinkedHashMap<>();
  private final Set<Kind> known = new HashSet<>();

  /** The number of the event with which the rings are copied. */
  private volatile long dueAt = NEVER;

  /** Keeps an event, with which the listener has found these violations. */
  void add(RecordedEvent entry, List<Violation> found) {
    ring(entry.event().ring()).add(entry.kept());
    if (!found.isEmpty()) {
      note(entry.number(), found);
    }
    if (entry.number() >= dueAt) {
      pin();
    }
  }

  private RingBuffer ring(int number) {
    RingBuffer ring = rings.get(number);
    return ring != null
        ? ring
        : rings.computeIfAbsent(number, _ -> new RingBuffer(MAX_ENTRIES, MAX_BYTES));
  }

  private synchronized void note(long number, List<Violation> found) {
    if (known.addAll(found.stream().map(Kind::of).toList())) {
      dueAt = Math.min(dueAt, number + EVENTS_AFTER);
    }
  }

  private synchronized void pin() {
    dueAt = NEVER;
    rings.values().stream()
        .flatMap(ring -> ring.latest(MAX_PINNED_PER_RING).stream())
        .forEach(entry -> pinned.put(entry.number(), entry));
  }

  /** The events of the rings, the pinned ones and the lasting ones, each once and in order. */
  synchronized List<RecordedEvent> entries(List<RecordedEvent> lasting) {
    Map<Long, RecordedEvent> older = new HashMap<>();
    Stream.concat(pinned.values().stream(), lasting.stream())
        .filter(this::isDropped)
        .forEach(entry -> older.put(entry.number(), entry));
    List<RecordedEvent> all = new ArrayList<>(older.values());
    rings.values().forEach(ring -> all.addAll(ring.entries()));
    all.sort(Comparator.comparingLong(RecordedEvent::number));
    return all;
  }

  /** Whether the events around what was wrong first were kept, though later ones were dropped. */
  synchronized boolean hasPinned() {
    return pinned.values().stream().anyMatch(this::isDropped);
  }

  private boolean isDropped(RecordedEvent entry) {
    return ring(entry.event().ring()).hasDropped(entry);
  }

  boolean hasServers() {
    return rings.keySet().stream().anyMatch(ring -> ring >= 0);
  }

  /** What has been dropped from each ring. */
  List<Gap> gaps() {
    List<Gap> gaps = new ArrayList<>();
    rings.forEach((lane, ring) -> {
      long dropped = ring.dropped();
      if (dropped > 0) {
        gaps.add(new Gap(lane, dropped, ring.entries().getFirst().nanos()));
      }
    });
    gaps.sort(Comparator.comparingInt(Gap::lane));
    return gaps;
  }
}
