package labkit.grader;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import labkit.grader.marks.Plan.RunLimits;

/**
 * How many workers fit into the memory of this machine or container. Without this bound, the system
 * would kill workers of correct submissions.
 */
public record MemoryShare(long totalMb, RunLimits limits) {

  /** What a JVM needs besides its heap. */
  private static final int OTHER_MB = 256;

  /** With less, not even the kit's own solution passes all tests. */
  private static final int LEAST_HEAP_MB = 128;

  /** The memory that the JVM can see. */
  public static MemoryShare of(RunLimits limits) {
    OperatingSystemMXBean machine =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    return new MemoryShare(machine.getTotalMemorySize() >> 20, limits);
  }

  /**
   * The limits with a heap that fits into the memory for one worker. A run that needs more fails
   * with an error that names the memory, where the system would kill its process.
   */
  public RunLimits fitting() {
    long most = Math.max(LEAST_HEAP_MB, totalMb * 3 / 4 - OTHER_MB);
    return limits.heapMb() <= most
        ? limits
        : new RunLimits(limits.patienceSeconds(), (int) most, limits.runsPerWorker());
  }

  /** The number of runs at once, at least one. */
  public int mostRuns() {
    return (int) Math.clamp(workers(), 1, Integer.MAX_VALUE);
  }

  /** Whether there is no memory for two workers at once. */
  boolean isSmall() {
    return workers() < 2;
  }

  /** A quarter of the memory is left to the grader and the system. */
  private long workers() {
    return totalMb * 3 / 4 / (limits.heapMb() + OTHER_MB);
  }
}
