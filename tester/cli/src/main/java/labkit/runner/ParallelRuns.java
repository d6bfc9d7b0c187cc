package labkit.runner;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import labkit.engine.Pool.Job;
import labkit.engine.Runner;
import labkit.execution.Failure;
import labkit.runner.OrderedOutput.PendingRun;
import labkit.verdict.TaskResult;
import labkit.workers.Worker;
import org.jspecify.annotations.Nullable;

/**
 * Runs real-time tests concurrently, for {@code J=N}. Tests start in {@link StartOrder}, as fast as
 * {@link MachineLoad} admits them, and are printed by {@link OrderedOutput}.
 */
final class ParallelRuns extends CommandRuns {

  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(200);

  // Guarded by this. Lock order: the pool, this, the reporter.
  private final OrderedOutput output;
  private final MachineLoad load;
  private StartOrder order;

  /** In the order in which they started. */
  private final List<RunningTest> busy = new ArrayList<>();

  private boolean isStopped;
  private long finishedRuns;
  private long failedRuns;

  ParallelRuns(PerRunReport reporter) {
    super(reporter);
    output = new OrderedOutput(reporter);
    load = new MachineLoad(flags.workers().maxCount(), flags.workers().realTimeCapacity());
    order = new StartOrder(new RunList(List.of(), 0), List.of(), flags.packageName());
  }

  @Override
  void runAll(Suite suite) throws InterruptedException {
    RunList runs = RunList.of(flags, suite);
    synchronized (this) {
      order = new StartOrder(runs, suite.selected(), flags.packageName());
    }
    Thread sampler = Thread.ofPlatform().daemon().name("load").start(() -> sampleLoad(runs.size()));
    pool.add(this, _ -> {});
    pool.run(List.of(), flags.workers().maxCount());
    sampler.interrupt();
    sampler.join();
  }

  /** Runs until it is interrupted. */
  private void sampleLoad(long runCount) {
    // It covers the whole machine, or the container that this process runs in.
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    system.getCpuLoad(); // starts the first interval
    long startNanos = System.nanoTime();
    try {
      while (true) {
        long before = System.nanoTime();
        Thread.sleep(SAMPLE_INTERVAL);
        long now = System.nanoTime();
        synchronized (this) {
          double cpu = system.getCpuLoad(); // negative or NaN if the system does not say
          load.addSample(
              now, cpu > 0 ? cpu : 0, Duration.ofNanos(now - before).minus(SAMPLE_INTERVAL));
          showProgress(runCount, Reporter.secondsSince(startNanos));
        }
        pool.wake();
      }
    } catch (InterruptedException _) {
      // The tests have finished.
    }
  }

  @Override
  public synchronized Optional<Job> claimJob() {
    if (isStopped || !order.hasNext() || !tryAdmit(order.peek())) {
      return Optional.empty();
    }
    RunningTest test = new RunningTest(order.next());
    busy.add(test);
    if (finishedRuns + busy.size() == 1 && !order.hasNext()) {
      output.printLive(test.pending); // a single run has no other output to interleave with
    }
    return Optional.of(test);
  }

  private boolean tryAdmit(StartOrder.Entry next) {
    if (next.runsAlone() || busy.stream().anyMatch(test -> test.runsAlone)) {
      return busy.isEmpty();
    }
    return load.tryAdmit(busy.size());
  }

  @Override
  public synchronized boolean isDone() {
    return busy.isEmpty() && (isStopped || !order.hasNext());
  }

  private synchronized boolean wasOverloadedSince(long startNanos) {
    return load.wasOverloadedSince(startNanos);
  }

  private synchronized void onRunEnded(RunningTest test, TaskResult result, boolean wasOverloaded) {
    if (!busy.remove(test)) {
      return; // it was abandoned
    }
    finishedRuns++;
    failedRuns += result.isFailure() ? 1 : 0;
    output.ended(test.pending, result, wasOverloaded && result.details().mayBeCausedByLoad());
    // The reporter may not have seen this failure yet, because output is held back.
    if (reporter.shouldStopAfter(result) || (flags.failfast && result.isFailure())) {
      abandonAllBut(null);
    }
  }

  /**
   * Stops all tests, but asks only the longest-running test for a report. It is the likeliest to be
   * stuck, and thread dumps of all tests would not fit on a screen. Returns whether to wait for
   * that report.
   */
  @Override
  public synchronized boolean stop(Failure reason, boolean wantsThreadDump) {
    RunningTest oldest = busy.isEmpty() ? null : busy.getFirst();
    abandonAllBut(oldest);
    if (oldest == null) {
      return false;
    }
    output.printLive(oldest.pending);
    return oldest.runner != null && oldest.runner.interrupt(reason, wantsThreadDump);
  }

  /** Starts no more tests, kills the other running ones, and prints all finished ones. */
  private void abandonAllBut(@Nullable RunningTest kept) {
    isStopped = true;
    simulator.close();
    List<RunningTest> abandoned = busy.stream().filter(test -> test != kept).toList();
    abandoned.forEach(test -> Optional.ofNullable(test.runner).ifPresent(Runner::stop));
    busy.removeAll(abandoned);
    output.printFinished();
    if (!abandoned.isEmpty()) {
      reporter.println(
          abandoned.size() == 1
              ? "note: stopped 1 other running test, which has no result"
              : "note: stopped %d other running tests, which have no result"
                  .formatted(abandoned.size()));
    }
  }

  private void showProgress(long runCount, double seconds) {
    if (!isStopped && runCount > 1) {
      reporter.showProgress(
          String.format(
              Locale.ROOT,
              "%d of %d tests done%s, %d running%s (%.0f s)",
              finishedRuns,
              runCount,
              failedRuns == 0 ? "" : ", " + failedRuns + " failed",
              busy.size(),
              load.isHoldingBack() ? ", limited by CPU load" : "",
              seconds));
    }
  }

  private final class RunningTest implements Job, Worker.Listener {
    final PendingRun pending;
    final boolean runsAlone;
    @Nullable Runner runner; // guarded by the enclosing object

    RunningTest(StartOrder.Entry entry) {
      pending = new PendingRun(entry.index(), entry.run());
      runsAlone = entry.runsAlone();
    }

    @Override
    public void run(Runner own) {
      synchronized (ParallelRuns.this) {
        if (!busy.contains(this)) {
          return; // it was abandoned
        }
        runner = own;
      }
      TaskResult result = ParallelRuns.this.run(own, pending.run, this);
      boolean wasOverloaded = wasOverloadedSince(pending.startNanos); // a simulation adds load
      onRunEnded(this, simulator.diagnose(pending.run, result), wasOverloaded);
    }

    @Override
    public void printed(String line) {
      synchronized (ParallelRuns.this) {
        output.printed(pending, line);
      }
    }

    @Override
    public void failedOutsideTests(Failure failure) {
      synchronized (ParallelRuns.this) {
        reporter.failedOutsideTests(failure);
      }
    }
  }
}
