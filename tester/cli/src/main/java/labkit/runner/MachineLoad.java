package labkit.runner;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Decides from recent CPU load how many real-time tests the machine can sustain, and whether it was
 * overloaded when one failed. No fixed number would do: most tests sleep nearly all the time, but
 * some keep a core busy, and so may other programs. Not thread-safe.
 */
final class MachineLoad {

  /** The share of the machine's capacity that tests may use at any load, to ensure progress. */
  private static final double GUARANTEED_SHARE = 0.25;

  /** Above this load, more tests would only take CPU time from the running ones. */
  private static final double BUSY_LOAD = 0.85;

  private static final double SATURATED_LOAD = 0.95;

  /** The share of saturated samples that counts as overload. A JVM's startup stays below it. */
  private static final double OVERLOAD_SHARE = 0.75;

  /** Waking up this late counts as a stall, because a Raft leader could miss a heartbeat. */
  private static final Duration MIN_STALL = Duration.ofMillis(100);

  /** Covers a test's deadline of about 10 s, plus a few seconds to write a failure's timeline. */
  private static final Duration SAMPLE_WINDOW = Duration.ofSeconds(15);

  private record Sample(long nanos, double load, boolean isStalled) {}

  private final int maxTests;
  private final int guaranteedTests;
  private final Deque<Sample> samples = new ArrayDeque<>();

  /** How many more tests may start before the next sample shows their effect. */
  private int spareSlots;

  private boolean isHoldingBack;

  /** {@code capacity} is how many tests the machine's cores sustain if the tests mostly sleep. */
  MachineLoad(int maxTests, int capacity) {
    this.maxTests = maxTests;
    this.guaranteedTests = Math.max(1, (int) (capacity * GUARANTEED_SHARE));
  }

  /** Adds the load since the last sample, and how late the sampling thread woke up. */
  void addSample(long nanos, double load, Duration lateness) {
    double previous = samples.isEmpty() ? load : samples.getLast().load;
    samples.add(new Sample(nanos, load, lateness.compareTo(MIN_STALL) >= 0));
    samples.removeIf(sample -> nanos - sample.nanos > SAMPLE_WINDOW.toNanos());
    double recent = (previous + load) / 2; // the lower it is, the more tests may start
    spareSlots = recent < BUSY_LOAD ? (int) Math.ceil((BUSY_LOAD - recent) * guaranteedTests) : 0;
  }

  /** Whether one more test may start beside the running ones. If so, it takes a spare slot. */
  boolean tryAdmit(int running) {
    isHoldingBack = running < maxTests && running >= guaranteedTests && spareSlots == 0;
    if (running >= maxTests || isHoldingBack) {
      return false;
    }
    spareSlots = Math.max(0, spareSlots - 1);
    return true;
  }

  /** Whether the last {@link #tryAdmit} returned false only because the CPU is busy. */
  boolean isHoldingBack() {
    return isHoldingBack && !samples.isEmpty() && samples.getLast().load >= BUSY_LOAD;
  }

  /** Whether the machine stalled, or was mostly saturated, in the last seconds of a test. */
  boolean wasOverloadedSince(long startNanos) {
    List<Sample> during = samples.stream().filter(it -> it.nanos - startNanos > 0).toList();
    long saturated = during.stream().filter(it -> it.load >= SATURATED_LOAD).count();
    return during.stream().anyMatch(Sample::isStalled)
        || (saturated > 0 && saturated >= OVERLOAD_SHARE * during.size());
  }
}
