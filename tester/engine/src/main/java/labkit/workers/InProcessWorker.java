package labkit.workers;

import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import labkit.Adaptations;
import labkit.execution.Failure;
import labkit.execution.FailureText;
import labkit.simulator.Simulation;
import labkit.simulator.Watchdog;
import labkit.simulator.rewriting.StaticState;
import labkit.verdict.EarlyFailure;
import labkit.verdict.Task;
import labkit.verdict.TaskResult;
import labkit.verdict.WorkerSetup;
import labkit.workers.Worker.RefusedException;
import org.jspecify.annotations.Nullable;

/**
 * Simulates tasks as a worker process would, but in this JVM, so that an editor's debugger sees
 * them. A JVM may have only one, and only one thread may use it at a time.
 */
public final class InProcessWorker {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /** Polled, because contention for a lock would disturb the simulated threads that add to it. */
  private final Queue<WorkerMessage> messages = new ConcurrentLinkedQueue<>();

  private @Nullable WorkerSetup setup;
  private volatile @Nullable TaskRunner runner;
  private volatile boolean isStuck;

  /** Initializes the tests' classes. Call this before anything else can initialize one of them. */
  public void load(WorkerSetup newSetup) throws RefusedException {
    if (isStuck) {
      throw new RefusedException("not run, because an earlier test has left the simulator stuck");
    }
    if (newSetup.equals(setup)) {
      return;
    }
    Adaptations _ = Adaptations.current(); // simulated threads cannot read files
    runner = WorkerMain.newRunner(newSetup, messages::add);
    if (setup == null) {
      Watchdog.start(
          Duration.ofMillis(Objects.requireNonNull(newSetup.simulation()).hangTimeoutMillis()),
          hang -> abort(FailureText.ofFatalError(String.valueOf(hang.getMessage()), hang)));
    }
    setup = newSetup;
    Optional<StaticState> _ = runner().staticState();
  }

  /** Runs one of the loaded tests. The listener is called on this thread. */
  public TaskResult run(Task task, Worker.Listener listener) throws InterruptedException {
    PrintStream out = System.out;
    PrintStream err = System.err;
    Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
    try {
      runner().installHandlers();
      // A thread of its own, which can be abandoned if the simulation hangs.
      Thread.ofPlatform().daemon().name("worker").start(() -> serve(task));
      return awaitResult(listener);
    } catch (InterruptedException e) {
      isStuck = true;
      throw e;
    } finally {
      System.setOut(out);
      System.setErr(err);
      Thread.setDefaultUncaughtExceptionHandler(handler);
    }
  }

  private void serve(Task task) {
    try {
      messages.add(new WorkerMessage.Finished(runner().run(task, List::of)));
    } catch (RuntimeException | Error e) { // otherwise the caller would wait forever
      abort(FailureText.ofFatalError("internal error in the lab kit: " + e, e));
    }
  }

  private TaskResult awaitResult(Worker.Listener listener) throws InterruptedException {
    while (true) {
      switch (messages.poll()) {
        case null -> Thread.sleep(POLL_INTERVAL);
        case WorkerMessage.Finished(TaskResult result) -> {
          return result;
        }
        case WorkerMessage.Printed(String line) -> listener.printed(line);
        case WorkerMessage.FailedOutsideTests(Failure failure) ->
            listener.failedOutsideTests(failure);
        case WorkerMessage.Failed(EarlyFailure failure) -> listener.failed(failure);
        case WorkerMessage.Slow(Worker.SlowRun run) -> listener.slowRun(run);
        default -> {} // progress, which only a terminal shows
      }
    }
  }

  private void abort(Failure reason) {
    isStuck = true;
    Worker.Stop stop = new Worker.Stop(reason, /* wantsThreadDump= */ false);
    messages.add(
        new WorkerMessage.Finished(
            Simulation.whileHalted(() -> runner().abort(stop, messages::add))));
  }

  private TaskRunner runner() {
    return Objects.requireNonNull(runner);
  }
}
