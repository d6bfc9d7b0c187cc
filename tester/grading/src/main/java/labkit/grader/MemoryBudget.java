package labkit.grader;

import labkit.grader.grades.Plan.RunLimits;
import labkit.workers.ControlGroups;

/**
 * Works out how many worker JVMs fit in 3/4 of this machine's or container's memory, leaving the
 * rest to the grader and the OS. Otherwise the OOM killer would fail correct submissions.
 */
public record MemoryBudget(long totalMb, RunLimits limits) {

  private static final int JVM_OVERHEAD_MB = 256;

  public static MemoryBudget of(RunLimits limits) {
    return new MemoryBudget(ControlGroups.CURRENT.memoryMb(), limits);
  }

  /**
   * The limits, with the heap reduced if necessary so that one worker fits. A run that needs more
   * then ends with an OutOfMemoryError instead of being killed without explanation.
   */
  public RunLimits effectiveLimits() {
    long maxHeapMb = Math.max(RunLimits.MIN_USEFUL_HEAP_MB, totalMb * 3 / 4 - JVM_OVERHEAD_MB);
    return limits.heapMb() <= maxHeapMb
        ? limits
        : new RunLimits(limits.timeoutSeconds(), (int) maxHeapMb, limits.runsPerWorker());
  }

  /** Each of the grader's threads keeps two workers; see {@link SubmissionRunner}. */
  public int maxParallelRuns() {
    return (int) Math.clamp(workersThatFit() / 2, 1, Integer.MAX_VALUE);
  }

  boolean fitsOnlyOneWorker() {
    return workersThatFit() < 2;
  }

  long workersThatFit() {
    return totalMb * 3 / 4 / (limits.heapMb() + JVM_OVERHEAD_MB);
  }
}
