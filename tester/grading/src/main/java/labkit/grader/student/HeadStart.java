package labkit.grader.student;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import labkit.TestName;
import labkit.engine.MemoryBudget;
import labkit.engine.Pool.Job;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.PartProgress.TestProgress;
import labkit.grader.grades.StoredRun;
import labkit.sandbox.InconclusiveException;
import labkit.sandbox.MachineException;

/**
 * Decides when the audit and the race check start beside the runs. They are a few long jobs, so
 * after the runs they would leave most of a laptop's cores idle. They wait only until every test
 * has passed a seed, because most bugs have shown by then.
 *
 * <p>A head start only fills the {@link RunCache}, so it changes no result. A busy machine can fail
 * an audit but cannot make it pass, and an early failure is ignored. Thread-safe.
 */
final class HeadStart {

  /** With fewer, the runs would starve the audit, and too few cores would be idle to matter. */
  private static final int MIN_CORES = 4;

  /**
   * An audit starts a small JVM for each server and clerk, so it needs the room of several threads.
   */
  private static final int THREADS_PER_AUDIT = 3;

  private final AtomicBoolean hasBegun = new AtomicBoolean();

  /** Returns true at most once. */
  boolean tryBegin(int cores, MemoryBudget memory, List<PartProgress> selected) {
    return cores >= MIN_CORES
        && threads(cores, memory) > 0
        && !selected.stream().allMatch(PartProgress::isFinished)
        && selected.stream().flatMap(it -> it.tests().stream()).allMatch(HeadStart::looksFine)
        && hasBegun.compareAndSet(false, true);
  }

  /** How many threads it may add. */
  static int threads(int cores, MemoryBudget memory) {
    return Math.min(cores / 2, memory.spareThreads() / THREADS_PER_AUDIT);
  }

  /** Makes a job ignore the machine's problems. If they last, they show when it is repeated. */
  static Job harmless(Job job) {
    return runner -> {
      try {
        job.run(runner);
      } catch (MachineException | InconclusiveException _) {
        // Nothing has been added to the cache.
      }
    };
  }

  private static boolean looksFine(TestProgress test) {
    return test.runs().stream().noneMatch(StoredRun::hasFailed)
        && (!test.runs().isEmpty() || TestName.of(test.name()).isExploration());
  }
}
