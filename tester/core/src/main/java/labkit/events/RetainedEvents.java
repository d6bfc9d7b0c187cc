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
 * The events that remain available after a run. Each server has its own ring buffer of recent
 * events. The test and the clients' messages have separate buffers, so a flood of messages cannot
 * evict what the test did.
 *
 * <p>The events around the first violation in each category are pinned (never evicted), because
 * they explain the failure and a long run would otherwise evict them.
 *
 * <p>Threading: any thread.
 */
final class RetainedEvents {

  private static final int MAX_BUFFER_ENTRIES = 60_000;
  private static final long MAX_BUFFER_BYTES = 12_000_000;
  private static final int MAX_PINNED_PER_BUFFER = 6000;
  private static final int EVENTS_AFTER_VIOLATION = 4000;
  private static final long NEVER = Long.MAX_VALUE;

  /**
   * Violations that do harm only after a crash get their own category, because a solution without
   * persistence has them from the start, and they would keep a later, more serious one from being
   * pinned.
   */
  private record Category(Violation.Certainty certainty, boolean isHarmfulOnlyInCrash) {

    static Category of(Violation violation) {
      return new Category(violation.certainty(), violation.harm() == Harm.DATA_IN_CRASH);
    }
  }

  private final Map<Integer, RingBuffer> buffers = new ConcurrentHashMap<>();

  // Guarded by this.
  private final Map<Long, RecordedEvent> pinned = new LinkedHashMap<>();
  private final Set<Category> seenCategories = new HashSet<>();

  /** When to pin next: some time after a violation, so that what follows it is pinned too. */
  private volatile long pinAtEventNumber = NEVER;

  /** Stores an event, given the violations that it revealed. */
  void add(RecordedEvent entry, List<Violation> violations) {
    buffer(entry.event().bufferId()).add(entry.truncated());
    if (!violations.isEmpty()) {
      schedulePinning(entry.number(), violations);
    }
    if (entry.number() >= pinAtEventNumber) {
      pin();
    }
  }

  private RingBuffer buffer(int bufferId) {
    RingBuffer buffer = buffers.get(bufferId);
    return buffer != null
        ? buffer
        : buffers.computeIfAbsent(
            bufferId, _ -> new RingBuffer(MAX_BUFFER_ENTRIES, MAX_BUFFER_BYTES));
  }

  private synchronized void schedulePinning(long number, List<Violation> violations) {
    if (seenCategories.addAll(violations.stream().map(Category::of).toList())) {
      pinAtEventNumber = Math.min(pinAtEventNumber, number + EVENTS_AFTER_VIOLATION);
    }
  }

  private synchronized void pin() {
    pinAtEventNumber = NEVER;
    buffers.values().stream()
        .flatMap(buffer -> buffer.latest(MAX_PINNED_PER_BUFFER).stream())
        .forEach(entry -> pinned.put(entry.number(), entry));
  }

  /** The buffered and pinned events plus {@code required}, in order and without duplicates. */
  synchronized List<RecordedEvent> entries(List<RecordedEvent> required) {
    Map<Long, RecordedEvent> rescued = new HashMap<>();
    Stream.concat(pinned.values().stream(), required.stream())
        .filter(this::isDropped)
        .forEach(entry -> rescued.put(entry.number(), entry));
    List<RecordedEvent> all = new ArrayList<>(rescued.values());
    buffers.values().forEach(buffer -> all.addAll(buffer.entries()));
    all.sort(Comparator.comparingLong(RecordedEvent::number));
    return all;
  }

  /** Whether pinning has saved any event that its buffer dropped. */
  synchronized boolean hasRescuedEvents() {
    return pinned.values().stream().anyMatch(this::isDropped);
  }

  private boolean isDropped(RecordedEvent entry) {
    return buffer(entry.event().bufferId()).hasDropped(entry);
  }

  /** Whether any server has events. Only servers have nonnegative buffer IDs. */
  boolean hasServers() {
    return buffers.keySet().stream().anyMatch(bufferId -> bufferId >= 0);
  }

  /** A gap for each buffer that has evicted events. */
  List<Gap> gaps() {
    List<Gap> gaps = new ArrayList<>();
    buffers.forEach((bufferId, buffer) -> {
      long dropped = buffer.dropped();
      if (dropped > 0) {
        gaps.add(new Gap(bufferId, dropped, buffer.entries().getFirst().nanos()));
      }
    });
    gaps.sort(Comparator.comparingInt(Gap::bufferId));
    return gaps;
  }
}
