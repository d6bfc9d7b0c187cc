package labkit.runner;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import labkit.execution.Failure;
import labkit.execution.FailureText;
import labkit.runner.OrderedOutput.PendingRun;
import labkit.verdict.TaskResult;
import labkit.workers.Worker;
import org.jspecify.annotations.Nullable;

/**
 * Runs real-time tests concurrently, for {@code J=N}. Each running test has a worker process to
 * itself. Tests start in {@link StartOrder}, as fast as {@link MachineLoad} admits them, and are
 * printed by {@link OrderedOutput}.
 */
final class ParallelPool implements TestPool {

  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(200);

  private final Flags flags;
  private final PerRunReport reporter;
  private final List<String> workerCommand;
  private final WorkerSlot firstSlot;
  private final FailureSimulator simulator;

  // Guarded by this. Lock order: this, then the reporter.
  private final OrderedOutput output;
  private final MachineLoad load;
  private final TestTimes times;
  private final Deque<PoolWorker> idle = new ArrayDeque<>();

  /** The workers that are running a test, in the order in which those tests started. */
  private final List<PoolWorker> busy = new ArrayList<>();

  private boolean isStopped;
  private long finishedRuns;
  private long failedRuns;

  ParallelPool(Flags flags, PerRunReport reporter) {
    this.flags = flags;
    this.reporter = reporter;
    simulator = new FailureSimulator(reporter);
    workerCommand = flags.workers().command();
    output = new OrderedOutput(reporter);
    load = new MachineLoad(flags.workers().maxCount(), flags.workers().realTimeCapacity());
    Path timesFile = flags.launch.project().target().resolve("test-times.properties");
    times = new TestTimes(timesFile, flags.packageName());
    idle.add(new PoolWorker());
    firstSlot = idle.getFirst().slot;
  }

  @Override
  public WorkerSlot firstSlot() {
    return firstSlot;
  }

  @Override
  public synchronized void runAll(Suite suite) throws InterruptedException {
    RunList runs = RunList.of(flags, suite);
    StartOrder order = new StartOrder(runs, suite.selected(), times);
    MachineLoad.Meter meter = new MachineLoad.Meter();
    long startNanos = System.nanoTime();
    long sampledNanos = startNanos;
    while (!busy.isEmpty() || (!isStopped && order.hasNext())) {
      while (!isStopped && order.hasNext() && tryAdmit(order.peek())) {
        start(order.next(), runs.size());
      }
      TimeUnit.NANOSECONDS.timedWait(
          this, sampledNanos + SAMPLE_INTERVAL.toNanos() - System.nanoTime());
      long now = System.nanoTime();
      if (now - sampledNanos >= SAMPLE_INTERVAL.toNanos()) {
        load.addSample(
            now, meter.read(), Duration.ofNanos(now - sampledNanos).minus(SAMPLE_INTERVAL));
        sampledNanos = now;
        showProgress(runs.size(), Reporter.secondsSince(startNanos));
      }
    }
    idle.forEach(worker -> worker.slot.close());
    times.save();
  }

  private boolean tryAdmit(StartOrder.Entry next) {
    if (next.runsAlone() || busy.stream().anyMatch(worker -> worker.runsAlone)) {
      return busy.isEmpty();
    }
    return load.tryAdmit(busy.size());
  }

  private void start(StartOrder.Entry entry, long runCount) {
    PoolWorker worker = idle.isEmpty() ? new PoolWorker() : idle.removeLast();
    PendingRun pending = new PendingRun(entry.index(), entry.run());
    worker.pending = pending;
    worker.runsAlone = entry.runsAlone();
    busy.add(worker);
    if (runCount == 1) { // a single run has no other output to interleave with
      output.printLive(pending);
    }
    Thread.ofPlatform().name("worker-" + entry.index()).start(() -> work(worker, pending));
  }

  // Reports any exception as a failure. Otherwise a test that never ran would go unnoticed.
  private void work(PoolWorker worker, PendingRun pending) {
    TaskResult result;
    boolean wasOverloaded = false;
    try {
      result = worker.slot.run(pending.run);
      wasOverloaded = wasOverloadedSince(pending.startNanos); // before a simulation adds load
      result = simulator.diagnose(pending.run, result);
    } catch (Throwable e) {
      result = TaskResult.workerExited(0, WorkerSlot.failureOf(e));
    }
    onRunEnded(worker, pending, result, wasOverloaded);
  }

  private synchronized boolean wasOverloadedSince(long startNanos) {
    return load.wasOverloadedSince(startNanos);
  }

  private synchronized void onRunEnded(
      PoolWorker worker, PendingRun pending, TaskResult result, boolean wasOverloaded) {
    if (!busy.remove(worker)) {
      return; // it was abandoned
    }
    worker.pending = null;
    idle.add(worker);
    finishedRuns++;
    failedRuns += result.isFailure() ? 1 : 0;
    if (result.kind() == TaskResult.Kind.PASSED) {
      times.record(pending.run.test(), result.time());
    }
    notifyAll();
    try {
      output.ended(pending, result, wasOverloaded && result.details().mayBeCausedByLoad());
      // The reporter may not have seen this failure yet, because output is held back.
      if (reporter.shouldStopAfter(result) || (flags.failfast && result.isFailure())) {
        abandonAllBut(null);
      }
    } catch (RuntimeException e) { // for example, the XML report cannot be written
      isStopped = true;
      reporter.failedOutsideTests(FailureText.of(e));
    }
  }

  /**
   * Stops all tests, but asks only the longest-running test for a report. It is the likeliest to be
   * stuck, and thread dumps of all tests would not fit on a screen. Returns whether to wait for
   * that report.
   */
  @Override
  public synchronized boolean stop(Failure reason, boolean wantsThreadDump) {
    PoolWorker oldest = busy.isEmpty() ? null : busy.getFirst();
    abandonAllBut(oldest);
    if (oldest == null || oldest.pending == null) {
      return false;
    }
    output.printLive(oldest.pending);
    return oldest.slot.stop(reason, wantsThreadDump);
  }

  /** Starts no more tests, kills the other running ones, and prints all finished ones. */
  private void abandonAllBut(@Nullable PoolWorker kept) {
    isStopped = true;
    simulator.close();
    List<PoolWorker> abandoned = busy.stream().filter(worker -> worker != kept).toList();
    abandoned.forEach(worker -> worker.slot.close());
    busy.removeAll(abandoned);
    output.printFinished();
    if (!abandoned.isEmpty()) {
      reporter.println(
          abandoned.size() == 1
              ? "note: stopped 1 other running test, which has no result"
              : "note: stopped %d other running tests, which have no result"
                  .formatted(abandoned.size()));
    }
    notifyAll();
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

  /** A worker and the test that it is running. Guarded by the pool. */
  private final class PoolWorker implements Worker.Listener {

    final WorkerSlot slot = new WorkerSlot(flags, workerCommand, flags.workerSetup(), this);
    @Nullable PendingRun pending;
    boolean runsAlone;

    @Override
    public void printed(String line) {
      synchronized (ParallelPool.this) {
        if (pending == null) {
          reporter.printed(line);
        } else {
          output.printed(pending, line);
        }
      }
    }

    @Override
    public void failedOutsideTests(Failure failure) {
      synchronized (ParallelPool.this) {
        reporter.failedOutsideTests(failure);
      }
    }
  }
}
