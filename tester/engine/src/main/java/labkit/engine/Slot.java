package labkit.engine;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import labkit.engine.Outcome.Ending;
import labkit.execution.Failure;
import labkit.sandbox.MachineException;
import labkit.sandbox.Sandbox;
import labkit.verdict.TaskResult;
import labkit.workers.Jit;
import labkit.workers.Worker;
import labkit.workers.Worker.NotStartedException;
import org.apache.commons.io.function.IOSupplier;
import org.apache.commons.io.function.Uncheck;
import org.jspecify.annotations.Nullable;

/**
 * Holds at most one worker, which it starts on demand and reuses for as long as it suits the next
 * run. It leaves no process behind.
 *
 * <p>One thread makes the runs; any thread may call {@link #stop} and {@link #worker}.
 */
final class Slot {

  /** A run that reaches its real-time limit is to blame if it used this share of it on the CPU. */
  private static final double MIN_CPU_SHARE_OF_LIMIT = 1 / 3.0;

  /** A process, which has a {@link Worker} once it has been sent its setup. */
  private record Started(Sandbox sandbox, Process process, Program program, Jit jit) {}

  private final Machine machine;
  private final IOSupplier<Sandbox> sandbox;
  private final Starter starter;

  private Jit jit = Jit.QUICK; // for the next start
  private int runs; // since the worker started

  // Written only while holding this object's lock.
  private volatile @Nullable Started started;
  private volatile @Nullable Worker worker;
  private volatile boolean isStopped;

  Slot(Machine machine, IOSupplier<Sandbox> sandbox, Starter starter) {
    this.machine = machine;
    this.sandbox = sandbox;
    this.starter = starter;
  }

  Optional<Worker> worker() {
    return Optional.ofNullable(worker);
  }

  /** Whether the latest run was its worker's first. */
  boolean wasFresh() {
    return runs == 1;
  }

  /** Replaces the worker if these settings optimize more than its own. */
  void compileWith(Jit wanted) {
    Started current = started;
    if (current != null && wanted.compareTo(current.jit) > 0) {
      discard();
    }
    jit = wanted;
  }

  // ---- Starting

  /** Starts a JVM, which loads none of the program's classes until they are needed. */
  void boot(Program program, Starter via) {
    Started _ = start(program, via);
  }

  private Started start(Program program, Starter via) {
    discard();
    throwIfStopped();
    try {
      Sandbox opened = sandbox.get();
      Started next = new Started(opened, via.start(opened, program, jit), program, jit);
      runs = 0;
      hold(next, null);
      return next;
    } catch (IOException e) {
      throw new MachineException(e);
    }
  }

  Worker ensureStarted(Program program, Worker.Listener listener) throws NotStartedException {
    throwIfStopped();
    Started current = started;
    Worker running = worker;
    if (current == null || !current.program.equals(program) || isWornOut(program)) {
      current = start(program, starter);
    } else if (running != null) {
      return running;
    }
    try {
      running = new Worker(current.process, program.setup(), listener, program.jvm().maxSilence());
    } catch (NotStartedException e) {
      discard();
      throwIfStopped();
      throw e;
    }
    hold(current, running);
    return running;
  }

  private boolean isWornOut(Program program) {
    return runs >= program.jvm().maxRuns();
  }

  /** Whether its worker could go on to this program, which would save warming up a new one. */
  boolean isWarmForOther(Program program) {
    Started current = started;
    return current != null
        && worker != null
        && !isWornOut(program)
        && !current.program.equals(program)
        && current.program.canSwitchTo(program);
  }

  /** See {@link Worker#trySwitchTo}. */
  void switchOrDiscard(Program program, List<String> freshOrder) {
    Started current = started;
    Worker warm = worker;
    // Without an order, an attempt would only repeat a failing or hanging initializer.
    if (current != null
        && warm != null
        && !freshOrder.isEmpty()
        && warm.trySwitchTo(program.setup(), freshOrder)) {
      hold(new Started(current.sandbox, current.process, program, current.jit), warm);
    } else {
      discard();
    }
  }

  // ---- Running

  /**
   * Makes one attempt at a run. A listener may abandon it with a {@link CancellationException}.
   *
   * @param listeners the last also hears what a new worker says while it starts
   */
  Outcome attempt(RunRequest request, List<Worker.Listener> listeners) {
    Worker current;
    try {
      current = ensureStarted(request.program(), listeners.getLast());
    } catch (NotStartedException e) {
      Failure failure = Failure.of(Failure.Kind.PANIC, String.valueOf(e.getMessage()));
      return crash(request, failure, Ending.NOT_STARTED, Duration.ZERO);
    }
    runs++;
    Duration cpuBefore = current.cpuTime();
    Machine.Alarm limit = machine.schedule(request.maxTime(), current::close);
    Optional<TaskResult> result;
    try {
      result = current.run(request.task(), cpuBefore.plus(request.maxCpu()), listeners);
    } catch (CancellationException e) {
      limit.cancel();
      discard();
      throw e;
    }
    boolean isOverdue = !limit.cancel();
    throwIfStopped();
    Duration cpu = current.cpuTime().minus(cpuBefore);
    Outcome outcome =
        result
            .map(it -> new Outcome(it, Ending.REPORTED, cpu))
            .orElseGet(() -> isOverdue ? overdue(request, cpu) : died(current, request, cpu));
    if (current.hasEnded() || isOverdue) {
      discard();
    }
    return outcome;
  }

  private static Outcome overdue(RunRequest request, Duration cpu) {
    Failure failure =
        Failure.of(
            Failure.Kind.PANIC,
            "the test process was killed because it was still running after %d s of real time"
                .formatted(request.maxTime().toSeconds()));
    return crash(
        request, failure, isToBlame(request, cpu) ? Ending.TOO_LONG : Ending.UNRESPONSIVE, cpu);
  }

  private static Outcome died(Worker dead, RunRequest request, Duration cpu) {
    Failure failure = dead.causeOfDeath();
    Ending ending;
    if (dead.hasTimedOut()) {
      ending = Ending.UNRESPONSIVE;
    } else if (dead.wasKilled()) {
      // The sandbox also kills a worker that has used up its CPU time.
      ending = isToBlame(request, cpu) ? Ending.TOO_LONG : Ending.KILLED;
    } else if (dead.wasRefusedMemory()) {
      ending = Ending.REFUSED_MEMORY;
    } else {
      ending = dead.ranOutOfMemory() ? Ending.OUT_OF_MEMORY : Ending.DIED;
    }
    return crash(request, failure, ending, cpu);
  }

  private static boolean isToBlame(RunRequest request, Duration cpu) {
    return cpu.compareTo(request.maxCpu()) > 0
        || cpu.toMillis() >= MIN_CPU_SHARE_OF_LIMIT * request.maxTime().toMillis();
  }

  private static Outcome crash(RunRequest request, Failure failure, Ending ending, Duration cpu) {
    return new Outcome(TaskResult.workerExited(request.task().number(), failure), ending, cpu);
  }

  // ---- Ending

  private synchronized void hold(Started process, @Nullable Worker connected) {
    started = process;
    worker = connected;
    if (isStopped) { // by another thread, while the worker was starting
      discard();
      throwIfStopped();
    }
  }

  /**
   * Ends the worker and all its descendants. One that runs trusted code first gets to exit by
   * itself, so that its JVM can write recordings and caches.
   */
  synchronized void discard() {
    Started old = started;
    Optional<Worker> connected = worker();
    started = null;
    worker = null;
    if (old == null) {
      return;
    }
    if (!old.sandbox.isolates()) {
      connected.ifPresent(Worker::awaitExit);
    }
    connected.ifPresent(Worker::close);
    Uncheck.run(() -> old.sandbox.terminate(old.process));
  }

  /** Cancels the current run and all later ones. */
  synchronized void stop() {
    isStopped = true;
    discard();
  }

  private void throwIfStopped() {
    if (isStopped) {
      throw new CancellationException();
    }
  }
}
