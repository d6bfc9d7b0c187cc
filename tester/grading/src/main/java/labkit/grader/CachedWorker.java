package labkit.grader;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import labkit.execution.Failure;
import labkit.grader.InitializerOrders.Program;
import labkit.grader.grades.Isolation;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.grades.StoredRun;
import labkit.grader.sandbox.InvalidatesStoredRunsIfChanged;
import labkit.grader.sandbox.MachineException;
import labkit.grader.sandbox.Sandbox;
import labkit.verdict.Exploration;
import labkit.verdict.TaskResult;
import labkit.verdict.WantedFiles;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.RaceDetection;
import labkit.verdict.WorkerSetup.Tracing;
import labkit.workers.Jit;
import labkit.workers.Worker;
import labkit.workers.WorkerCommand;
import labkit.workers.WorkerHolder;
import org.apache.commons.lang3.function.FailableFunction;
import org.jspecify.annotations.Nullable;

/**
 * A worker that is started on demand, and reused for as long as the code stays the same. Runs are
 * retried if the machine, rather than the submission, ends them.
 *
 * <p>Not thread-safe, except for {@link #stop} and {@link #current}.
 */
@InvalidatesStoredRunsIfChanged
final class CachedWorker implements AutoCloseable {

  /** Applies when a worker fails to start, or is killed by something other than the grader. */
  private static final int MAX_WORKER_RETRIES = 5;

  // For repeated runs; a replay has no such limits. The first includes recording the code's steps.
  private static final Duration MAX_CPU_TO_EXPLAIN = Duration.ofSeconds(45);
  private static final Duration MAX_CPU_FOR_RACES = Duration.ofSeconds(30);

  /** A run that reaches its real-time limit is to blame if it used this share of it on the CPU. */
  private static final double MIN_CPU_SHARE_OF_LIMIT = 1 / 3.0;

  /** How a run ended. */
  enum Ending {
    /** The worker sent a result, which may say that it is about to exit. */
    REPORTED,
    /** It kept computing until its time was up. */
    TOO_LONG,
    /** It reached a real-time limit without using the CPU much. */
    UNRESPONSIVE,
    OUT_OF_MEMORY,
    DIED
  }

  /** Passes on what the worker says during a graded run. */
  private final class Relay implements Worker.Listener {

    @Override
    public void stillRunning(String activity) {
      if (gradedTest != null && supervisor.isPresent()) {
        current().map(Worker::heapMb).ifPresent(supervisor.get()::duringAttempt);
      }
    }

    @Override
    public void slowRun(Worker.SlowRun run) {
      if (gradedTest != null && supervisor.isPresent()) {
        supervisor.get().onSlow(gradedTest, run.note());
      }
    }

    @Override
    public void explored(Exploration.Step step) {
      if (gradedTest != null && supervisor.isPresent()) {
        stepListener.accept(step);
      }
    }
  }

  private final Machine machine;
  private final RunLimits limits;
  private final Isolation isolation;
  private final String referenceClassPath;
  private final WorkerHolder holder = new WorkerHolder();
  private FailableFunction<Path, Optional<Process>, IOException> spare = _ -> Optional.empty();

  private Optional<WorkerTeam.Member> supervisor = Optional.empty();
  private @Nullable String gradedTest; // the test of the attempt in progress
  private Consumer<Exploration.Step> stepListener = _ -> {}; // likewise
  private Tracing tracing = Tracing.FOR_VERDICTS;
  private RaceDetection races = RaceDetection.OFF;
  private Jit jit = Jit.QUICK; // for the next start
  private Jit jitInUse = Jit.QUICK;
  private Program loaded = new Program("", "");

  private @Nullable Sandbox sandbox;
  private int runs; // since the worker started
  private Ending ending = Ending.REPORTED; // of the latest run
  private Optional<TaskResult> lastResult = Optional.empty();

  CachedWorker(Machine machine, RunLimits limits, Isolation isolation, String referenceClassPath) {
    this.machine = machine;
    this.limits = limits;
    this.isolation = isolation;
    this.referenceClassPath = referenceClassPath;
  }

  /** Call this before the first run; see {@link SubmissionRunner#forStudent}. */
  void serveStudent(FailableFunction<Path, Optional<Process>, IOException> booted) {
    spare = booted;
    tracing = Tracing.FOR_BARE_VERDICTS;
  }

  /** The member follows the attempts at graded runs, and may abandon one. */
  void superviseWith(Optional<WorkerTeam.Member> wanted) {
    supervisor = wanted;
  }

  /** Whether a worker is running, and these settings optimize more than its own. */
  boolean isOutdoneBy(Jit other) {
    return holder.current().isPresent() && other.compareTo(jitInUse) > 0;
  }

  void compileWith(Jit wanted) {
    if (isOutdoneBy(wanted)) {
      discard();
    }
    jit = wanted;
  }

  /** Empty if no worker is running. */
  Optional<Worker> current() {
    return holder.current();
  }

  Ending ending() {
    return ending;
  }

  Optional<TaskResult> lastResult() {
    return lastResult;
  }

  StoredRun run(RunRequest request) {
    return run(request, Optional.empty());
  }

  /** The same, but the request may be for some runs of another worker's exploration. */
  StoredRun run(RunRequest request, Optional<SharedExploration> helped) {
    lastResult = Optional.empty();
    ending = Ending.DIED;
    for (int retries = 0; ; retries++) {
      Worker current;
      try {
        current = ensureStarted(request.program());
      } catch (Worker.NotStartedException e) {
        if (retries == MAX_WORKER_RETRIES) {
          return diagnoseFailedStart(request, e);
        }
        discard();
        continue; // not the submission's fault yet, since none of its code has run
      }
      Duration cpuBefore = current.cpuTime();
      runs++;
      Machine.Alarm limit = machine.schedule(request.maxTime(), current::close);
      SharedExploration own =
          new SharedExploration(
              request, current::offer, job -> supervisor.ifPresent(it -> it.onHelpWanted(job)));
      stepListener = helped.orElse(own)::onStep;
      Optional<TaskResult> result;
      try (own) {
        result = attempt(current, request, limit);
      }
      boolean hasTimedOut = !limit.cancel();
      Duration cpu = current.cpuTime().minus(cpuBefore);
      if (result.isPresent()) {
        lastResult = result;
        ending = Ending.REPORTED;
        throwIfStopped();
        if (current.hasEnded()) {
          discard();
        }
        return request.converter().convert(result.get(), cpu.plus(own.helpersCpuTime()));
      }
      Failure failure = hasTimedOut ? timeoutFailure(request.maxTime()) : current.causeOfDeath();
      boolean wasKilled = !hasTimedOut && wasEndedBySystem(current);
      // The sandbox also kills a worker that has used up its CPU time.
      if ((hasTimedOut || wasKilled)
          && cpu.toMillis() >= MIN_CPU_SHARE_OF_LIMIT * request.maxTime().toMillis()) {
        ending = Ending.TOO_LONG;
      } else if (hasTimedOut || current.hasTimedOut()) {
        ending = Ending.UNRESPONSIVE;
      } else if (current.ranOutOfMemory()) {
        ending = Ending.OUT_OF_MEMORY;
        // It may have died before it could report that.
        supervisor.ifPresent(it -> it.afterAttempt(limits.heapMb()));
      }
      discard();
      throwIfStopped();
      if (!wasKilled || ending == Ending.TOO_LONG) {
        return request.converter().convertDeadWorker(failure, cpu);
      }
      supervisor.ifPresent(WorkerTeam.Member::onKilled);
      if (retries == MAX_WORKER_RETRIES) {
        throw request.inconclusive(
            "the machine keeps killing the test process, "
                + machine.limits().explainKill(current.cpuTime()));
      }
    }
  }

  private Optional<TaskResult> attempt(Worker worker, RunRequest request, Machine.Alarm limit) {
    gradedTest = request.key().test();
    try {
      Optional<TaskResult> result = worker.run(request.task());
      return worker.hasEnded() ? worker.unexplainedFailure().or(() -> result) : result;
    } catch (CancellationException e) {
      limit.cancel();
      discard();
      throw e;
    } finally {
      gradedTest = null;
      supervisor.ifPresent(it -> it.afterAttempt(worker.heapMb()));
    }
  }

  /** Only a supervised worker runs code that would not fake a lack of memory. */
  private boolean wasEndedBySystem(Worker worker) {
    return worker.wasKilled() || (supervisor.isPresent() && worker.wasRefusedMemory());
  }

  /**
   * Runs a task that is known to fail, as a replay would. A warm worker saves time, but is not
   * needed. Empty if the worker dies, and skipped if it takes too long.
   */
  Optional<TaskResult> runWithTraces(
      RunRequest request, WantedFiles files, InitializerOrders orders) {
    Program program = request.program();
    WorkerSetup traced = setupOf(program).forKnownFailure(limits.timeout(), files);
    List<String> order = orders.get(program);
    Worker running = holder.current().orElse(null);
    try {
      if (running == null
          || !loaded.equals(program)
          || order.isEmpty()
          || !running.trySwitchTo(traced, order)) {
        discard();
        throwIfStopped();
        running = start(program, traced);
      }
      Duration cpuDeadline = running.cpuTime().plus(MAX_CPU_TO_EXPLAIN);
      Optional<TaskResult> result = running.run(request.task(), cpuDeadline);
      throwIfStopped();
      if (result.isEmpty() && running.cpuTime().compareTo(cpuDeadline) > 0) {
        return Optional.of(TaskResult.of(0, TaskResult.Kind.SKIPPED, "too slow", null, 0));
      }
      return result.filter(it -> it.kind() != TaskResult.Kind.WORKER_EXITED);
    } catch (Worker.NotStartedException _) {
      return Optional.empty();
    } finally {
      discard(); // a diagnosis instruments the code, so this JVM must grade no more runs
    }
  }

  /**
   * Runs a task with race detection, which needs a JVM of its own. Empty if that JVM cannot start,
   * dies or takes too long.
   */
  Optional<TaskResult> runWithRaceDetection(RunRequest request) {
    races = RaceDetection.ON;
    try {
      Worker current = ensureStarted(request.program());
      Optional<TaskResult> result =
          current.run(request.task(), current.cpuTime().plus(MAX_CPU_FOR_RACES));
      throwIfStopped();
      if (result.isEmpty() || current.hasEnded()) {
        discard();
      }
      return result.filter(it -> it.kind() != TaskResult.Kind.WORKER_EXITED);
    } catch (Worker.NotStartedException _) {
      return Optional.empty();
    }
  }

  /** Whether the latest run was its worker's first. */
  boolean wasFresh() {
    return runs == 1;
  }

  boolean hasRunTestsOn(String classPath) {
    return isWarmFor(classPath) && runs > 0;
  }

  private boolean isWarmFor(String classPath) {
    return holder.current().isPresent()
        && runs < limits.runsPerWorker()
        && loaded.classPath().equals(classPath);
  }

  boolean isWarmForOtherLab(Program program) {
    return isWarmFor(program.classPath()) && !loaded.equals(program);
  }

  /** After a worker's first run, its order is still a fresh JVM's, unless it is empty. */
  void shareOrder(Program program, InitializerOrders orders) {
    if (runs == 1 && !orders.contains(program)) {
      holder
          .current()
          .map(Worker::initializerOrder)
          .filter(order -> !order.isEmpty())
          .ifPresent(order -> orders.put(program, order));
    }
  }

  void switchOrDiscard(Program program, InitializerOrders orders) {
    List<String> freshOrder = orders.get(program);
    Worker warm = holder.current().orElse(null);
    WorkerSetup setup = setupOf(program);
    // Without an order, an attempt would only repeat a failing or hanging initializer.
    if (warm != null && !freshOrder.isEmpty() && warm.trySwitchTo(setup, freshOrder)) {
      loaded = program;
    } else {
      discard();
    }
  }

  private static Failure timeoutFailure(Duration maxTime) {
    return Failure.of(
        Failure.Kind.PANIC,
        "the test process was killed because it was still running after %d s of real time"
            .formatted(maxTime.toSeconds()));
  }

  /** Starts the reference solution, to tell whether the submission or the machine is at fault. */
  private StoredRun diagnoseFailedStart(RunRequest request, Worker.NotStartedException why) {
    discard();
    throwIfStopped();
    try {
      Program reference = request.on(referenceClassPath).program();
      start(reference, setupOf(reference));
      discard();
    } catch (Worker.NotStartedException e) {
      throw new MachineException(e);
    }
    Failure failure = Failure.of(Failure.Kind.PANIC, String.valueOf(why.getMessage()));
    return request.converter().convertDeadWorker(failure, Duration.ZERO);
  }

  Worker ensureStarted(Program program) throws Worker.NotStartedException {
    throwIfStopped();
    if (!loaded.equals(program) || runs >= limits.runsPerWorker()) {
      discard();
    }
    Worker running = holder.current().orElse(null);
    if (running == null) {
      running = start(program, setupOf(program));
    }
    throwIfStopped();
    return running;
  }

  private WorkerSetup setupOf(Program program) {
    return SandboxedWorker.setup(program.testClass(), limits, tracing, races);
  }

  private Worker start(Program program, WorkerSetup setup) throws Worker.NotStartedException {
    try {
      Sandbox opened = sandbox == null ? Sandbox.open(isolation) : sandbox;
      sandbox = opened;
      Optional<Process> booted =
          jit == Jit.QUICK && races == RaceDetection.OFF
              ? spare.apply(SandboxedWorker.classPathFolders(program.classPath()).getLast())
              : Optional.empty();
      Process process =
          booted.isPresent()
              ? booted.get()
              : machine.startWorker(opened, program.classPath(), limits, races, jvmOptions());
      SandboxedWorker started =
          SandboxedWorker.connect(opened, process, setup, limits, new Relay());
      loaded = program;
      jitInUse = jit;
      runs = 0;
      return holder.hold(started.worker(), started::close);
    } catch (IOException e) {
      throw new MachineException(e);
    }
  }

  private List<String> jvmOptions() {
    return Stream.concat(WorkerCommand.simulationOptions().stream(), jit.options().stream())
        .toList();
  }

  void discard() {
    holder.discard();
  }

  /** Cancels the current run and all later ones. */
  void stop() {
    holder.close();
  }

  void throwIfStopped() {
    if (holder.isClosed()) {
      throw new CancellationException();
    }
  }

  @Override
  public void close() throws IOException {
    stop();
    if (sandbox != null) {
      sandbox.close();
    }
  }
}
