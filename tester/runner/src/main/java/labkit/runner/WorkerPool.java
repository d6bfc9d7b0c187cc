package labkit.runner;

import java.util.ArrayList;
import java.util.List;
import labkit.runner.RunList.Run;
import labkit.runner.execution.Failure;
import labkit.runner.execution.FailureText;
import labkit.runner.workers.Jit;
import labkit.runner.workers.TaskResult;
import labkit.runner.workers.Worker;
import labkit.runner.workers.WorkerCommand;
import org.jspecify.annotations.Nullable;

/**
 * Hands runs to workers in the order of the {@link RunList}, and reports each result as it comes. A
 * sweep has several workers: the next test begins while the last seeds of the one before still run.
 * Any other command has one.
 */
final class WorkerPool implements TestPool {

  private final Flags flags;
  private final List<String> command;
  private final Reporter reporter;
  private final WorkerSlot first;

  // Guarded by this.
  private final List<WorkerSlot> killedAtStop = new ArrayList<>();
  private long begun;
  private boolean isStopped;

  WorkerPool(Flags flags, List<String> command, Reporter reporter) {
    this.flags = flags;
    this.command = command;
    this.reporter = reporter;
    first = new WorkerSlot(flags, command, flags.setup(), reporter);
  }

  @Override
  public WorkerSlot first() {
    return first;
  }

  @Override
  public boolean stop(Failure why, boolean wantsThreads) {
    return !flags.isSweep() && first.stop(why, wantsThreads);
  }

  @Override
  public void runAll(Suite suite) throws InterruptedException {
    RunList runs = RunList.of(flags, suite);
    Jit jit = flags.isSweep() ? Jit.forRuns(runs.size() / flags.workers()) : Jit.QUICK;
    boolean isFirstReused = jit == Jit.QUICK; // it started before the number of runs was known
    if (!isFirstReused) {
      first.close();
    }
    List<String> chosen = WorkerCommand.with(jit, command);
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < Math.clamp(runs.size(), 1, flags.workers()); i++) {
      WorkerSlot slot =
          i == 0 && isFirstReused ? first : new WorkerSlot(flags, chosen, flags.setup(), reporter);
      if (flags.isSweep()) { // any other command's worker ends with this process
        killAtStop(slot);
      }
      threads.add(Thread.ofPlatform().name("worker-" + i).start(() -> work(slot, runs)));
    }
    for (Thread thread : threads) {
      thread.join();
    }
    stop();
    if (!flags.isSweep() && !flags.launch.workerOptions().isEmpty()) {
      first.end(); // its JVM may have to write a file when it ends
    }
  }

  // Any exception here stops all runs with a failure: otherwise it would look as if all had run.
  private void work(WorkerSlot slot, RunList runs) {
    try {
      WorkerSlot other = flags.simulation.twice ? slotForComparison() : null;
      for (Run run = begin(runs); run != null; run = begin(runs)) {
        TaskResult result = slot.run(run);
        if (flags.isSweep() && slot.mayHaveBeenDamaged()) {
          result = slot.run(run);
        }
        ended(run, other == null ? result : compared(run, result, other));
      }
    } catch (Worker.NotStartedException e) {
      broken(Failure.of(Failure.Kind.PANIC, String.valueOf(e.getMessage())));
    } catch (Throwable e) {
      broken(FailureText.of(e));
    }
  }

  private WorkerSlot slotForComparison() {
    List<String> ofSweep = WorkerCommand.ofSweep(flags.simulation.races(), flags.classPath);
    WorkerSlot slot =
        new WorkerSlot(flags, ofSweep, flags.setup().forComparison(), new Worker.Listener() {});
    killAtStop(slot);
    return slot;
  }

  /**
   * The result, or a failure if the run differs in another process. This finds values from outside,
   * such as the time of a file: they can be the same in two runs of one process.
   */
  private static TaskResult compared(Run run, TaskResult result, WorkerSlot other)
      throws Worker.NotStartedException {
    if (result.hash() == null || result.hash().equals(other.run(run).hash())) {
      return result;
    }
    return result.failedWith(
        Failure.of(
            Failure.Kind.ASSERTION,
            "not deterministic: the same seed produced a different run in a second"
                + " process; check whether the code reads an external value, such as a system"
                + " property or a file's timestamp"));
  }

  /** Begins the next run; null: there is none. */
  private synchronized @Nullable Run begin(RunList runs) {
    if (isStopped || begun == runs.size()) {
      return null;
    }
    Run run = runs.get(begun++);
    reporter.started(run);
    return run;
  }

  /** After a stop, the runs that were going on do not count. */
  private synchronized void ended(Run run, TaskResult result) {
    if (!isStopped) {
      reporter.ended(run, result);
      if (reporter.isLast(result)) {
        stop();
      }
    }
  }

  private synchronized void broken(Failure why) {
    if (!isStopped) {
      reporter.broken(why);
      stop();
    }
  }

  private synchronized void killAtStop(WorkerSlot slot) {
    killedAtStop.add(slot);
  }

  private synchronized void stop() {
    isStopped = true;
    killedAtStop.forEach(WorkerSlot::close);
  }
}
