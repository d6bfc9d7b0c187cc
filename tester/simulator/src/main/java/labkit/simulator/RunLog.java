package labkit.simulator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The log of a run: which thread went on when, and what was sent and saved. Two runs of the same
 * seed must have equal logs.
 */
final class RunLog {

  private static final long PRIME = 0x100000001B3L;

  /** The number of a thread that goes on, or the inverted hash of bytes, which is negative. */
  private record Event(long nanos, long what) {}

  /** All events, if they are kept; the hash covers them in any case. */
  private final @Nullable List<Event> kept;

  /** The log of an earlier run, if this one is compared with it. */
  private final @Nullable RunLog expected;

  /** The names of threads, by number. */
  private final Map<Long, String> names = new HashMap<>();

  private @Nullable String difference;
  private long hash = 0xCBF29CE484222325L;
  private int events;
  private long switches;
  private long nowNanos;
  private Object running = "";

  private RunLog(@Nullable List<Event> kept, @Nullable RunLog expected) {
    this.kept = kept;
    this.expected = expected;
  }

  /** Keeps the hash only. */
  static RunLog hashing() {
    return new RunLog(null, null);
  }

  /** Keeps all events, so that another run can be compared with this one. */
  static RunLog keeping() {
    return new RunLog(new ArrayList<>(), null);
  }

  /** Looks for the first difference from a log that was kept. */
  static RunLog comparing(RunLog expected) {
    return new RunLog(null, expected);
  }

  /** The thread with this number goes on at this time. */
  void resumed(int number, Object thread, long nanos) {
    switches++;
    nowNanos = nanos;
    running = thread;
    if (kept != null && !names.containsKey((long) number)) {
      names.put((long) number, thread.toString());
    }
    add(number);
  }

  /** The running thread sends or saves bytes. */
  void data(byte[] bytes) {
    // CRC32C is fast even without C2, and a Raft may save its whole log each time.
    CRC32C checksum = new CRC32C();
    checksum.update(bytes);
    add(~checksum.getValue());
  }

  private void add(long what) {
    hash = ((hash ^ nowNanos) * PRIME ^ what) * PRIME;
    if (kept != null) {
      kept.add(new Event(nowNanos, what));
    }
    if (expected != null && difference == null) {
      Event now = new Event(nowNanos, what);
      if (!expected.event(events).equals(Optional.of(now))) {
        difference = difference(expected, describe(now, running.toString()));
      }
    }
    events++;
  }

  private Optional<Event> event(int index) {
    return kept == null || index >= kept.size() ? Optional.empty() : Optional.of(kept.get(index));
  }

  private String difference(RunLog earlier, String now) {
    String before =
        earlier
            .event(events)
            .map(event -> describe(event, earlier.names.getOrDefault(event.what, "")))
            .orElse("the run had ended");
    return "event %,d: in the first run, %s; in the second, %s".formatted(events, before, now);
  }

  private static String describe(Event event, String thread) {
    double seconds = (event.nanos - Timers.START_NANOS) / 1e9;
    return event.what >= 0
        ? "%s resumed at %.6f s".formatted(thread, seconds)
        : "different bytes were sent or persisted at %.6f s (hash %x)"
            .formatted(seconds, (int) ~event.what);
  }

  /** Describes the first event that differs from the expected log; empty if there is none. */
  Optional<String> difference() {
    return difference == null && expected != null && expected.events > events
        ? Optional.of(difference(expected, "the run had ended"))
        : Optional.ofNullable(difference);
  }

  long hash() {
    return hash;
  }

  long switches() {
    return switches;
  }
}
