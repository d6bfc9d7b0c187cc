package labkit.runner;

import java.util.ArrayList;
import java.util.List;
import labkit.execution.Failure;
import labkit.runner.RunList.Run;
import labkit.verdict.TaskResult;
import labkit.verdict.WorkerSetup;
import labkit.workers.Jit;
import labkit.workers.Worker;
import labkit.workers.WorkerCommand;
import org.jspecify.annotations.Nullable;

/**
 * Hands runs to workers in {@link RunList} order, and reports each result as it arrives. A sweep
 * (many seeds per test) has several workers, so one test can start while the last seeds of another
 * are still running. Other commands have one worker.
 */
final class WorkerPool implements TestPool {

  private static final int TYPICAL_TESTS_PER_LAB = 30;

  private final Flags flags;
  private final List<String> workerCommand;
  private final Reporter reporter;
  private final Jit firstJit;
  private final WorkerSlot firstSlot;
  private final FailureSimulator simulator;

  // Guarded by this.
  private final List<WorkerSlot> slotsToClose = new ArrayList<>();
  private long startedRuns;
  private boolean isStopped;

  WorkerPool(Flags flags, List<String> workerCommand, Reporter reporter) {
    this.flags = flags;
    this.workerCommand = workerCommand;
    this.reporter = reporter;
    simulator = new FailureSimulator(reporter);
    firstJit = jitFor(expectedRuns(flags));
    firstSlot =
        new WorkerSlot(
            flags, WorkerCommand.withJit(firstJit, workerCommand), flags.workerSetup(), reporter);
  }

  /**
   * The first worker starts before the tests are known, since it is the one that lists them. If
   * this estimate is too far off, it is replaced.
   */
  private static long expectedRuns(Flags flags) {
    long seeds = flags.seeds == null ? 1 : Math.min(flags.seeds.count(), Integer.MAX_VALUE);
    return flags.runFilter.toString().isEmpty() ? seeds * TYPICAL_TESTS_PER_LAB : seeds;
  }

  /** The more work each worker has, the more JIT optimization pays off. */
  private Jit jitFor(long runs) {
    return flags.isSweep()
        ? Jit.forCost(Jit.cost(runs, flags.testClass) / flags.workers().maxCount())
        : Jit.QUICK;
  }

  @Override
  public WorkerSlot firstSlot() {
    return firstSlot;
  }

  @Override
  public boolean stop(Failure reason, boolean wantsThreadDump) {
    simulator.close();
    return !flags.isSweep() && firstSlot.stop(reason, wantsThreadDump);
  }

  @Override
  public void runAll(Suite suite) throws InterruptedException {
    RunList runs = RunList.of(flags, suite);
    Jit jit = jitFor(runs.size());
    boolean isFirstReused = jit == firstJit; // other JIT options need a new JVM
    if (!isFirstReused) {
      firstSlot.close();
    }
    List<String> tunedCommand = WorkerCommand.withJit(jit, workerCommand);
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < Math.clamp(runs.size(), 1, flags.workers().maxCount()); i++) {
      WorkerSlot slot =
          i == 0 && isFirstReused
              ? firstSlot
              : new WorkerSlot(flags, tunedCommand, flags.workerSetup(), reporter);
      if (flags.isSweep()) { // otherwise the only worker ends with this process
        closeOnStop(slot);
      }
      threads.add(Thread.ofPlatform().name("worker-" + i).start(() -> work(slot, runs)));
    }
    for (Thread thread : threads) {
      thread.join();
    }
    stopAndCloseWorkers();
    if (!flags.isSweep() && !flags.launch.workerOptions().isEmpty()) {
      firstSlot.awaitExit(); // a clean exit lets its JVM write files, such as an AOT cache
    }
  }

  // Aborts on any exception. Otherwise a test that never ran would go unnoticed.
  private void work(WorkerSlot slot, RunList runs) {
    try {
      WorkerSlot comparisonSlot = flags.simulation.twice ? slotForComparison() : null;
      for (Run run = startNext(runs); run != null; run = startNext(runs)) {
        TaskResult result = simulator.diagnose(run, slot.run(run));
        if (flags.isSweep() && slot.mayHaveDiedFromEarlierRun()) {
          result = slot.run(run); // in a fresh worker
        }
        onRunEnded(
            run, comparisonSlot == null ? result : checkDeterminism(run, result, comparisonSlot));
      }
    } catch (Throwable e) {
      abort(WorkerSlot.failureOf(e));
    }
  }

  /** The second worker for {@code -twice}, which repeats each run. */
  private WorkerSlot slotForComparison() {
    List<String> sweepCommand =
        WorkerCommand.forSweep(flags.simulation.raceDetection(), flags.launch.classPath());
    WorkerSetup setup = flags.workerSetup().forDeterminismCheck();
    WorkerSlot slot = new WorkerSlot(flags, sweepCommand, setup, Worker.Listener.NONE);
    closeOnStop(slot);
    return slot;
  }

  /**
   * Fails a result if the run differs in a second process. This catches external inputs, such as a
   * file's timestamp, that can stay the same for two runs in one process.
   */
  private static TaskResult checkDeterminism(Run run, TaskResult result, WorkerSlot comparisonSlot)
      throws Worker.NotStartedException {
    if (result.hash() == null || result.hash().equals(comparisonSlot.run(run).hash())) {
      return result;
    }
    return result.failedWith(
        Failure.of(
            Failure.Kind.ASSERTION,
            "not deterministic: the same seed produced a different run in a second"
                + " process; check whether the code reads an external value, such as a system"
                + " property or a file's timestamp"));
  }

  /** Claims the next run; null if there is none left or the pool has stopped. */
  private synchronized @Nullable Run startNext(RunList runs) {
    if (isStopped || startedRuns == runs.size()) {
      return null;
    }
    Run run = runs.get(startedRuns++);
    reporter.runStarted(run);
    return run;
  }

  /** Ignores runs that finish after a stop. */
  private synchronized void onRunEnded(Run run, TaskResult result) {
    if (!isStopped) {
      reporter.runEnded(run, result);
      if (reporter.shouldStopAfter(result)) {
        stopAndCloseWorkers();
      }
    }
  }

  private synchronized void abort(Failure reason) {
    if (!isStopped) {
      reporter.infrastructureFailed(reason);
      stopAndCloseWorkers();
    }
  }

  private synchronized void closeOnStop(WorkerSlot slot) {
    slotsToClose.add(slot);
  }

  private synchronized void stopAndCloseWorkers() {
    isStopped = true;
    slotsToClose.forEach(WorkerSlot::close);
  }
}
