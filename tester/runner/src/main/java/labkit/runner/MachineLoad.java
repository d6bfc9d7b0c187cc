package labkit.runner;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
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

  /** A quarter of the capacity is always used, so that a busy machine still makes progress. */
  private static final int CAPACITY_PER_GUARANTEED_TEST = 4;

  /** Above this load, more tests would only take CPU time from the running ones. */
  private static final double BUSY = 0.85;

  private static final double SATURATED = 0.95;

  /** The share of saturated samples that counts as overload. A JVM's start alone is shorter. */
  private static final double OVERLOADED = 0.75;

  /** A thread that wakes up this late can miss a heartbeat. */
  private static final Duration STALL = Duration.ofMillis(100);

  /**
   * The tests' deadlines are about 10 s, and writing the timeline of a failure takes a few more.
   */
  private static final Duration HISTORY = Duration.ofSeconds(15);

  /** Reads the load of the whole machine, or of the container that this process runs in. */
  static final class Meter {

    private final OperatingSystemMXBean system =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

    Meter() {
      system.getCpuLoad(); // starts the first interval
    }

    /** The share of all cores that was used since the last call; 0 if the system does not say. */
    double read() {
      double load = system.getCpuLoad();
      return load > 0 ? load : 0;
    }
  }

  private record Sample(long nanos, double load, boolean isStalled) {}

  private final int limit;
  private final int guaranteed;
  private final Deque<Sample> samples = new ArrayDeque<>();

  /** How many more tests may start before the next sample shows their effect. */
  private int spare;

  private boolean isHoldingBack;

  /**
   * Admits at most {@code limit} tests at once.
   *
   * @param capacity how many tests the machine's cores sustain if the tests mostly sleep
   */
  MachineLoad(int limit, int capacity) {
    this.limit = limit;
    this.guaranteed = Math.max(1, capacity / CAPACITY_PER_GUARANTEED_TEST);
  }

  /** Adds the load since the last sample, and how late the sampling thread woke up. */
  void add(long nanos, double load, Duration lateness) {
    double previous = samples.isEmpty() ? load : samples.getLast().load;
    samples.add(new Sample(nanos, load, lateness.compareTo(STALL) >= 0));
    samples.removeIf(sample -> nanos - sample.nanos > HISTORY.toNanos());
    double recent = (previous + load) / 2;
    spare = recent < BUSY ? (int) Math.ceil((BUSY - recent) * guaranteed) : 0;
  }

  /** Whether one more test may start beside the running ones. If so, it is counted. */
  boolean tryAdmit(int running) {
    isHoldingBack = running < limit && running >= guaranteed && spare == 0;
    if (running >= limit || isHoldingBack) {
      return false;
    }
    spare = Math.max(0, spare - 1);
    return true;
  }

  /** Whether the last test was refused only because the CPU is busy. */
  boolean isHoldingBack() {
    return isHoldingBack && !samples.isEmpty() && samples.getLast().load >= BUSY;
  }

  /** Whether the machine stalled, or was mostly saturated, in the last seconds of a test. */
  boolean wasOverloadedSince(long startNanos) {
    List<Sample> during = samples.stream().filter(it -> it.nanos - startNanos > 0).toList();
    long saturated = during.stream().filter(it -> it.load >= SATURATED).count();
    return during.stream().anyMatch(Sample::isStalled)
        || (saturated > 0 && saturated >= OVERLOADED * during.size());
  }
}
