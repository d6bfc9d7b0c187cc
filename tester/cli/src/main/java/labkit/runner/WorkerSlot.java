package labkit.runner;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import labkit.execution.Failure;
import labkit.execution.FailureText;
import labkit.runner.RunList.Run;
import labkit.script.ScriptFile;
import labkit.verdict.ReplayLine;
import labkit.verdict.Task;
import labkit.verdict.TaskResult;
import labkit.verdict.WorkerSetup;
import labkit.workers.Worker;
import labkit.workers.Worker.NotStartedException;
import labkit.workers.WorkerCommand;
import labkit.workers.WorkerHolder;
import org.jspecify.annotations.Nullable;

/**
 * Runs a command's tests in one worker (a child JVM), which it starts on demand and replaces if it
 * dies.
 *
 * <p>One thread runs tests; any thread may call {@link #stop} and {@link #close}.
 */
final class WorkerSlot implements AutoCloseable {

  /** A worker silent for this long is frozen; its own watchdog reports a hung test sooner. */
  private static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(60);

  /** A debugger suspends the whole worker for as long as the user looks at a breakpoint. */
  private static final Duration DEBUGGER_TIMEOUT = Duration.ofDays(365);

  private final Duration timeout;
  private final SuggestedCommands suggestions;
  private final List<String> command; // starts the worker's JVM
  private final WorkerSetup setup;
  private final Worker.Listener listener;

  /** A JVM that is booting or waiting for its setup. */
  private volatile @Nullable Process prestarted;

  private final WorkerHolder holder = new WorkerHolder();
  private boolean hasDied; // in the last run, other than by being killed for not responding
  private long taskCount;

  WorkerSlot(Flags flags, List<String> command, WorkerSetup setup, Worker.Listener listener) {
    this.suggestions = new SuggestedCommands(flags);
    this.command =
        setup.simulation() == null
            ? command
            : WorkerCommand.withOptions(WorkerCommand.simulationOptions(), command);
    this.timeout =
        flags.launch.isWorkerDebugged() && !flags.isSweep() ? DEBUGGER_TIMEOUT : KEEP_ALIVE_TIMEOUT;
    this.setup = setup;
    this.listener = listener;
  }

  /** The slot for the only worker of watch mode (WATCH=1) or the playground. */
  static WorkerSlot interactive(Flags flags, WorkerSetup setup, Worker.Listener listener) {
    List<String> command =
        WorkerCommand.forSingleWorker(flags.workerSetup(), flags.launch.classPath(), List.of());
    return new WorkerSlot(flags, command, setup, listener);
  }

  /** Starts the worker's JVM, so that it boots while the tests are being compiled. */
  void prestart() throws NotStartedException {
    prestarted = Worker.startProcess(command);
  }

  void startInThisProcess() throws NotStartedException {
    holder.ensure(() -> Worker.inThisProcess(setup, listener));
  }

  /** The current worker, or a new one if it has ended. */
  Worker ensureWorker() throws NotStartedException {
    return holder.ensure(this::start);
  }

  private Worker start() throws NotStartedException {
    Process spare = prestarted;
    prestarted = null;
    Process process = spare == null ? Worker.startProcess(command) : spare;
    return new Worker(process, setup, listener, timeout);
  }

  TaskResult run(Run run) throws NotStartedException {
    return run(run, null);
  }

  /** Runs a test, or the script if it is not null. If the worker dies, the run fails. */
  TaskResult run(Run run, @Nullable ScriptFile script) throws NotStartedException {
    Worker current = ensureWorker();
    ReplayLine replay =
        current.tests().stream()
            .filter(test -> test.name().equals(run.test()))
            .findFirst()
            .map(test -> suggestions.replay(test.name(), test.packageName()))
            .orElseGet(() -> suggestions.replay(run.test()));
    Task task = new Task(++taskCount, run.test(), run.seed(), replay, script);
    Optional<TaskResult> result = current.run(task);
    hasDied = result.isEmpty() && !current.hasTimedOut();
    return result.orElseGet(() -> TaskResult.workerExited(task.number(), current.causeOfDeath()));
  }

  /** Describes what {@link #run} threw. A worker that did not start needs no stack trace. */
  static Failure failureOf(Throwable thrown) {
    return thrown instanceof NotStartedException
        ? Failure.of(Failure.Kind.PANIC, String.valueOf(thrown.getMessage()))
        : FailureText.of(thrown);
  }

  /** Whether the worker died in its last run, and an earlier run in this slot may be to blame. */
  boolean mayHaveDiedFromEarlierRun() {
    return hasDied && taskCount > 1 && !holder.isClosed();
  }

  /** Asks the worker to stop its test; returns whether there is a worker. */
  boolean stop(Failure reason, boolean wantsThreadDump) {
    Optional<Worker> running = holder.current();
    running.ifPresent(it -> it.stop(reason, wantsThreadDump));
    return running.isPresent();
  }

  /** The CPU time that the current worker has used; zero if there is none. */
  Duration cpuTime() {
    return holder.current().map(Worker::cpuTime).orElse(Duration.ZERO);
  }

  void awaitExit() throws InterruptedException {
    Optional<Worker> running = holder.current();
    if (running.isPresent()) {
      running.get().awaitExit();
    }
  }

  @Override
  public void close() {
    holder.close();
    Optional.ofNullable(prestarted).ifPresent(Process::destroyForcibly);
  }
}
