package labkit.runner;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import labkit.runner.RunList.Run;
import labkit.runner.execution.Failure;
import labkit.runner.workers.Task;
import labkit.runner.workers.TaskResult;
import labkit.runner.workers.Worker;
import labkit.runner.workers.Worker.NotStartedException;
import labkit.runner.workers.WorkerSetup;
import labkit.script.ScriptFile;
import org.jspecify.annotations.Nullable;

/**
 * Gives runs to a worker. It starts the worker when it is first needed, and another one when that
 * has ended.
 *
 * <p>Threading: one thread runs tests; any may call {@link #stop} and {@link #close}.
 */
final class WorkerSlot implements AutoCloseable {

  /** Then a silent worker is killed; its own watchdog reports a hanging test before. */
  private static final Duration SILENCE = Duration.ofSeconds(60);

  private final SuggestedCommands commands;
  private final List<String> command;
  private final WorkerSetup setup;
  private final Worker.Listener listener;

  /** A process that waits for its setup. */
  private volatile @Nullable Process early;

  private volatile @Nullable Worker worker;
  private volatile boolean isClosed;
  private boolean hasDied;
  private long tasks;

  WorkerSlot(Flags flags, List<String> command, WorkerSetup setup, Worker.Listener listener) {
    this.commands = new SuggestedCommands(flags);
    this.command = command;
    this.setup = setup;
    this.listener = listener;
  }

  /**
   * Starts the worker's JVM, which needs as long for that as the compiler for a lab. The classes of
   * the tests need not be there yet.
   */
  void startEarly() throws NotStartedException {
    early = Worker.startProcess(command);
  }

  void startInThisProcess() throws NotStartedException {
    worker = Worker.inThisProcess(setup, listener);
  }

  /** The worker for the next run. */
  Worker ready() throws NotStartedException {
    Worker last = worker;
    if (last != null && !last.isSpent()) {
      return last;
    }
    if (last != null) {
      last.close();
    }
    Process process = early;
    early = null;
    Worker next =
        new Worker(
            process == null ? Worker.startProcess(command) : process, setup, listener, SILENCE);
    worker = next;
    if (isClosed) {
      next.close();
    }
    return next;
  }

  TaskResult run(Run run) throws NotStartedException {
    return run(run, null);
  }

  /** Runs a test, or a script that the setup lacks. If the worker dies, the run has failed. */
  TaskResult run(Run run, @Nullable ScriptFile script) throws NotStartedException {
    Worker asked = ready();
    Task task = new Task(++tasks, run.test(), run.seed(), commands.replay(run.test()), script);
    Optional<TaskResult> result = asked.run(task);
    hasDied = result.isEmpty() && !asked.wasSilent();
    return result.orElseGet(() -> TaskResult.ended(task.number(), asked.whyItDied()));
  }

  /** Whether the worker has died in the last run, and an earlier run may have damaged it. */
  boolean mayHaveBeenDamaged() {
    return hasDied && tasks > 1 && !isClosed;
  }

  /** Asks the worker to stop its test; returns whether there is a worker. */
  boolean stop(Failure why, boolean wantsThreads) {
    Worker running = worker;
    if (running != null) {
      running.stop(why, wantsThreads);
    }
    return running != null;
  }

  /** Lets the worker end by itself, and waits for that. */
  void end() throws InterruptedException {
    Objects.requireNonNull(worker).end();
  }

  @Override
  public void close() {
    isClosed = true;
    Optional.ofNullable(early).ifPresent(Process::destroyForcibly);
    Optional.ofNullable(worker).ifPresent(Worker::close);
  }
}
