package labkit.runner;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import labkit.engine.Pool;
import labkit.engine.Pool.Job;
import labkit.engine.Runner;
import labkit.execution.Failure;
import labkit.runner.RunList.Run;
import labkit.verdict.TaskResult;
import labkit.workers.Jit;

/**
 * Hands out runs in {@link RunList} order, and reports each result as it arrives. A sweep (many
 * seeds per test) has several threads, so one test can start while the last seeds of another are
 * still running. Other commands have one.
 */
final class OrderedRuns extends CommandRuns {

  private static final int TYPICAL_TESTS_PER_LAB = 30;

  // Guarded by this. Lock order: the pool, this, the reporter.
  private RunList runs = new RunList(List.of(), 0);
  private final Queue<Run> handedBack = new ArrayDeque<>();
  private long startedRuns;
  private long endedRuns;
  private boolean isStopped;

  OrderedRuns(Reporter reporter) {
    super(reporter);
  }

  /** The tests are not known yet. If this estimate is too low, the worker is replaced. */
  @Override
  void boot() {
    long seeds = flags.seeds == null ? 1 : Math.min(flags.seeds.count(), Integer.MAX_VALUE);
    first.compileWith(
        jitFor(flags.runFilter.toString().isEmpty() ? seeds * TYPICAL_TESTS_PER_LAB : seeds));
    super.boot();
  }

  /** The more work each worker has, the more JIT optimization pays off. */
  private Jit jitFor(long runCount) {
    return flags.isSweep()
        ? Jit.forCost(Jit.cost(runCount, flags.testClass) / flags.workers().maxCount())
        : Jit.QUICK;
  }

  @Override
  void runAll(Suite suite) throws InterruptedException {
    RunList all = RunList.of(flags, suite);
    synchronized (this) {
      runs = all;
    }
    pool.add(this, _ -> {});
    // Idle threads help with an exploration.
    long usefulThreads = flags.explore ? Long.MAX_VALUE : all.size();
    pool.run(List.of(), Math.clamp(usefulThreads, 1, flags.workers().maxCount()));
  }

  @Override
  public synchronized Optional<Job> claimJob() {
    if (isStopped || (handedBack.isEmpty() && startedRuns == runs.size())) {
      return Optional.empty();
    }
    Run run = Objects.requireNonNullElseGet(handedBack.poll(), this::startNext);
    Jit jit = jitFor(runs.size());
    return Optional.of(runner -> make(run, runner, jit));
  }

  private Run startNext() {
    Run run = runs.get(startedRuns++);
    reporter.runStarted(run);
    return run;
  }

  private void make(Run run, Runner runner, Jit jit) {
    runner.compileWith(jit);
    try {
      if (reportEnd(run, simulator.diagnose(run, run(runner, run, reporter))) && flags.isSweep()) {
        pool.stop();
      }
    } catch (Pool.RetiredException e) {
      synchronized (this) {
        handedBack.add(run);
      }
      throw e;
    }
  }

  /** Returns whether the command is over. Runs that finish after that are ignored. */
  private synchronized boolean reportEnd(Run run, TaskResult result) {
    if (!isStopped) {
      endedRuns++;
      reporter.runEnded(run, result);
      isStopped = reporter.shouldStopAfter(result);
    }
    return isStopped;
  }

  @Override
  public synchronized boolean isDone() {
    return isStopped || endedRuns == runs.size();
  }

  @Override
  public boolean stop(Failure reason, boolean wantsThreadDump) {
    simulator.close();
    return !flags.isSweep() && first.interrupt(reason, wantsThreadDump);
  }
}
