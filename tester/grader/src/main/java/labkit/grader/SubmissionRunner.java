package labkit.grader;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import labkit.Lab;
import labkit.grader.marks.DecidedRun;
import labkit.grader.marks.DecidedRun.GradingIdentity;
import labkit.grader.marks.DecidedRun.Outcome;
import labkit.grader.marks.DecidedRun.RunKey;
import labkit.grader.marks.Isolation;
import labkit.grader.marks.Plan.RunLimits;
import labkit.grader.submissions.MachineException;
import labkit.grader.submissions.Sandbox;
import labkit.runner.execution.Failure;
import labkit.runner.workers.Task;
import labkit.runner.workers.TaskResult;
import labkit.runner.workers.Worker;
import org.jspecify.annotations.Nullable;

/**
 * Runs submissions for one thread. It keeps a worker process for several runs of the same
 * submission and lab, and a second one to check that runs are deterministic, if there is memory for
 * both. Its sandboxes and processes are made when they are first needed.
 *
 * <p>Threading: one thread, but any thread may call {@link #stop}.
 */
final class SubmissionRunner implements AutoCloseable {

  /** Seeds whose number is a multiple of this are run in two processes. */
  private static final int COMPARED_EVERY = 20;

  /** How often a run is repeated if its process was killed from outside. */
  private static final int MOST_KILLED = 5;

  private final RunLimits limits;
  private final Isolation level;
  private final String kitClassPath;
  private final boolean isSmall;
  private final KeptWorker first = new KeptWorker();
  private final KeptWorker second = new KeptWorker();
  private @Nullable Sandbox ownSandbox;
  private volatile @Nullable Auditor auditor;
  private volatile boolean isClosed;

  SubmissionRunner(MemoryShare memory, Isolation level, String kitClassPath) {
    this.limits = memory.fitting();
    this.level = level;
    this.kitClassPath = kitClassPath;
    isSmall = memory.isSmall();
  }

  /** A run that a worker shall make. */
  private record Order(String classPath, String testClass, Task task, RunResults results) {}

  /**
   * Makes a run. Repeats it if its process crashed, and sometimes to check that it is
   * deterministic. Throws a {@link CancellationException} after {@link #stop}: then it is
   * undecided.
   */
  DecidedRun run(String classPath, GradingIdentity identity, Lab lab, RunKey key, long seed)
      throws MachineException {
    Order order =
        new Order(
            classPath,
            lab.testClass(),
            SandboxedWorker.task(key.k(), lab, key.test(), seed, "SIM=1"),
            new RunResults(identity, level, lab, key));
    DecidedRun run = first.run(order);
    if (run.outcome() == Outcome.CRASHED) {
      first.discard();
      return run.isLike(first.run(order))
          ? run
          : run.notDeterministic(
              "not deterministic: the test process died on the first attempt (%s), but the rerun ended differently"
                  .formatted(run.reason()));
    }
    return key.k() % COMPARED_EVERY == 0 ? compared(run, order) : run;
  }

  private DecidedRun compared(DecidedRun run, Order order) throws MachineException {
    if (isSmall) {
      first.discard(); // its successor makes the second run, and then the next ones
    }
    DecidedRun other = (isSmall ? first : second).run(order);
    return run.isLike(other)
        ? run
        : run.notDeterministic(
            "not deterministic: the same seed produced a different run in a second process");
  }

  /** The sandbox for everything but simulated runs. */
  Sandbox sandbox() throws IOException, MachineException {
    if (ownSandbox == null) {
      ownSandbox = Sandbox.of(level);
    }
    return ownSandbox;
  }

  /** Makes an auditor that {@link #stop} stops, in place of the last one. */
  Auditor auditor() throws IOException, MachineException {
    Auditor next = new Auditor(sandbox(), kitClassPath);
    auditor = next;
    stopIfClosed();
    return next;
  }

  /** Stops the current run. No run is decided from now on. May be called by any thread. */
  void stop() {
    isClosed = true;
    first.discard();
    second.discard();
    Optional.ofNullable(auditor).ifPresent(Auditor::stop);
  }

  @Override
  public void close() throws IOException {
    stop();
    for (Sandbox opened : Arrays.asList(ownSandbox, first.sandbox, second.sandbox)) {
      if (opened != null) {
        opened.close();
      }
    }
  }

  private void stopIfClosed() {
    if (isClosed) {
      throw new CancellationException();
    }
  }

  /** Keeps one worker and its sandbox. */
  private final class KeptWorker {

    private String classPath = "";
    private String testClass = "";
    private volatile @Nullable SandboxedWorker worker;
    private @Nullable Sandbox sandbox;
    private int runs;

    DecidedRun run(Order order) throws MachineException {
      for (int killed = 0; ; killed++) {
        Worker ready;
        try {
          ready = ready(order);
        } catch (Worker.NotStartedException e) {
          if (killed == MOST_KILLED) {
            return notStarted(order, e);
          }
          discard();
          continue; // it may have been killed, too: no code of the submission has run yet
        }
        Duration before = ready.cpu();
        runs++;
        CompletableFuture<Boolean> isOver =
            new CompletableFuture<Boolean>()
                .completeOnTimeout(true, limits.longestRun().toSeconds(), TimeUnit.SECONDS);
        CompletableFuture<Void> _ = isOver.thenAccept(over -> closeIf(over, ready));
        Optional<TaskResult> result = ready.run(order.task());
        boolean isTooLong = !isOver.complete(false);
        Duration cpu = ready.cpu().minus(before);
        if (cpu.isNegative()) {
          cpu = Duration.ZERO; // the CPU time of an ended process reads as zero
        }
        if (result.isPresent()) {
          stopIfClosed();
          if (ready.isSpent()) {
            discard();
          }
          return order.results().of(result.get(), cpu);
        }
        Failure failure = isTooLong ? tooLong() : ready.whyItDied();
        boolean wasKilled = !isTooLong && ready.wasKilled();
        discard();
        stopIfClosed();
        if (!wasKilled || killed == MOST_KILLED) {
          return order.results().dead(failure, cpu);
        }
      }
    }

    private static void closeIf(boolean isOver, Worker worker) {
      if (isOver) {
        worker.close();
      }
    }

    private Failure tooLong() {
      return Failure.of(
          Failure.Kind.PANIC,
          "the test process was killed because it was still running after %d s of real time"
              .formatted(limits.longestRun().toSeconds()));
    }

    /** Finds out whether the submission or this machine is to blame, by starting the kit's own. */
    private DecidedRun notStarted(Order order, Worker.NotStartedException why)
        throws MachineException {
      discard();
      stopIfClosed();
      try {
        start(kitClassPath, order.testClass());
        discard();
      } catch (Worker.NotStartedException e) {
        throw new MachineException(e);
      }
      Failure failure = Failure.of(Failure.Kind.PANIC, String.valueOf(why.getMessage()));
      return order.results().dead(failure, Duration.ZERO);
    }

    private Worker ready(Order order) throws MachineException, Worker.NotStartedException {
      stopIfClosed();
      boolean isSame = classPath.equals(order.classPath()) && testClass.equals(order.testClass());
      if (!isSame || runs >= limits.runsPerWorker()) {
        discard();
      }
      SandboxedWorker kept = worker;
      if (kept == null) {
        kept = start(order.classPath(), order.testClass());
      }
      stopIfClosed();
      return kept.worker();
    }

    private SandboxedWorker start(String itsClassPath, String itsTestClass)
        throws MachineException, Worker.NotStartedException {
      try {
        Sandbox opened = sandbox == null ? Sandbox.of(level) : sandbox;
        sandbox = opened;
        SandboxedWorker started = SandboxedWorker.start(opened, itsClassPath, itsTestClass, limits);
        worker = started;
        classPath = itsClassPath;
        testClass = itsTestClass;
        runs = 0;
        if (isClosed) {
          discard();
        }
        return started;
      } catch (IOException e) {
        throw new MachineException(e);
      }
    }

    synchronized void discard() {
      SandboxedWorker old = worker;
      worker = null;
      if (old != null) {
        old.close();
      }
    }
  }
}
