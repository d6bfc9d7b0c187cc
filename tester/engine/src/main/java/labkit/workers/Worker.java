package labkit.workers;

import com.google.gson.Gson;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import labkit.BoundedLineReader;
import labkit.execution.Failure;
import labkit.execution.TestMethod;
import labkit.verdict.EarlyFailure;
import labkit.verdict.Exploration;
import labkit.verdict.ExploredRun;
import labkit.verdict.Task;
import labkit.verdict.TaskResult;
import labkit.verdict.WorkerSetup;
import org.apache.commons.lang3.ObjectUtils;
import org.apache.commons.lang3.RandomStringUtils;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.ThreadUtils;
import org.jspecify.annotations.Nullable;

/**
 * The parent's handle on a worker, a process that runs one test at a time. A worker exits when its
 * input closes, so it never outlives its parent.
 *
 * <p>One thread runs tasks; any thread may call {@link #stop} and {@link #close}.
 */
public final class Worker implements AutoCloseable {

  /** The worker cannot start, so nothing can be run; the message says why. */
  public static class NotStartedException extends Exception {

    NotStartedException(String reason) {
      super(reason);
    }
  }

  /** The worker started, but cannot run the requested setup. */
  public static final class RefusedException extends NotStartedException {

    RefusedException(String reason) {
      super(reason);
    }
  }

  /** Receives a worker's messages other than results, on the thread that awaits the result. */
  public interface Listener {
    Listener NONE = new Listener() {};

    default void printed(String line) {}

    /** Something failed while no test was running. */
    default void failedOutsideTests(Failure failure) {}

    /** The running test has failed, and its worker is about to rerun it for the report. */
    default void failed(EarlyFailure failure) {}

    /**
     * Called every few seconds during a long task.
     *
     * @param activity a progress line while it analyzes a failure; empty while the test runs
     */
    default void stillRunning(String activity) {}

    /** The running test has used far more CPU time than it should. Called once for a task. */
    default void slowRun(SlowRun run) {}

    default void explored(Exploration.Step step) {}
  }

  /** A test that is still running, and the lines of a note on where it spends its time. */
  public record SlowRun(String test, List<String> note) {}

  /**
   * A line of JSON with at most one field set. With none, it asks for the initializer order.
   *
   * @param exploredRun JSON that the worker parses between runs, where that disturbs no simulation
   */
  record Request(
      @Nullable Task task,
      @Nullable Stop stop,
      @Nullable Switch switchTo,
      @Nullable String exploredRun) {}

  /** See {@link #trySwitchTo}. */
  record Switch(WorkerSetup setup, List<String> freshOrder) {}

  record Stop(Failure reason, boolean wantsThreadDump) {}

  private static final Gson GSON = new Gson();
  private static final int TOKEN_LENGTH = 24;
  static final int MAX_LINE_BYTES = 4 << 20;
  private static final int MAX_STRAY_LINES = 5;
  private static final int MAX_STRAY_LINE_LENGTH = 400;
  private static final Duration EXIT_STATUS_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration EXIT_TIMEOUT = Duration.ofMinutes(1); // it may record a cache

  /** The exit statuses after SIGHUP, SIGINT and SIGTERM, which reach the whole process group. */
  public static final Set<Integer> SIGNAL_STATUSES = Set.of(129, 130, 143);

  private static final int SIGKILL_STATUS = 137;
  private static final int OUT_OF_MEMORY_STATUS = 3; // set by -XX:+ExitOnOutOfMemoryError
  private static final int NO_SYSTEM_MEMORY_STATUS = 1; // any other fatal error aborts the JVM

  private static final Duration SIGNAL_DELAY = Duration.ofMillis(500);

  private final Process process;
  private volatile List<Listener> listeners;
  private final BoundedLineReader lines;
  private final OutputCapture output;
  private final KeepAliveWatchdog watchdog;

  /** A random prefix on every message, so that other output can't be mistaken for a message. */
  private final String token;

  /** Output that was not a message, such as a JVM error. It may explain the worker's death. */
  private final List<String> strayLines = new ArrayList<>();

  private List<TestMethod> tests;
  private volatile Duration cpuTime = Duration.ZERO;
  private volatile long heapMb;
  private boolean hasEnded;
  private volatile boolean wasAskedToStop;
  private @Nullable TaskResult unexplainedFailure;

  private volatile String activity = "";
  private volatile double shareDone;

  /**
   * Waits until the worker is ready for a task. The process must have stderr redirected to stdout,
   * and is killed if it stays silent for longer than the timeout.
   */
  public Worker(Process process, WorkerSetup setup, Listener listener, Duration timeout)
      throws NotStartedException {
    this.process = process;
    listeners = List.of(listener);
    token = RandomStringUtils.secure().nextAlphanumeric(TOKEN_LENGTH);
    output = new OutputCapture(line -> tell(it -> it.printed(line)));
    lines = new BoundedLineReader(process.getInputStream(), MAX_LINE_BYTES);
    watchdog = new KeepAliveWatchdog(timeout, process::destroyForcibly);
    watchdog.resume();
    send(token);
    send(GSON.toJson(setup));
    tests = awaitReady();
    watchdog.pause();
  }

  private List<TestMethod> awaitReady() throws NotStartedException {
    for (WorkerMessage message = nextMessage(); message != null; message = nextMessage()) {
      if (message instanceof WorkerMessage.Ready ready) {
        return ready.tests();
      }
      if (message instanceof WorkerMessage.Refused(String reason)) {
        throw new RefusedException(reason);
      }
    }
    close();
    String reason = watchdog.hasTimedOut ? "it did not respond" : String.join("; ", strayLines);
    throw new NotStartedException("could not start the test process: " + reason);
  }

  /** The worker's tests, in run order. */
  public List<TestMethod> tests() {
    return tests;
  }

  /**
   * Asks in which order this worker's simulated runs repeat the static initializers of the code
   * under test. Empty if that cannot be determined, for example because one of them fails.
   */
  public List<String> initializerOrder() {
    watchdog.resume();
    send(GSON.toJson(new Request(null, null, null, null)));
    for (WorkerMessage message = nextMessage(); message != null; message = nextMessage()) {
      if (message instanceof WorkerMessage.InitializerOrder(List<String> order)) {
        watchdog.pause();
        return order;
      }
    }
    return List.of();
  }

  /**
   * Makes a simulating worker run another test class, which saves warming up a new JVM.
   *
   * @param freshOrder the {@link #initializerOrder} of a worker that started with this setup
   * @return false if its runs might differ from that worker's; it must then be closed
   */
  public boolean trySwitchTo(WorkerSetup setup, List<String> freshOrder) {
    watchdog.resume();
    send(GSON.toJson(new Request(null, null, new Switch(setup, freshOrder), null)));
    try {
      tests = awaitReady();
      watchdog.pause();
      return true;
    } catch (NotStartedException _) {
      return false;
    }
  }

  /** Whether the worker was killed for not responding. */
  public boolean hasTimedOut() {
    return watchdog.hasTimedOut;
  }

  public boolean hasEnded() {
    return hasEnded;
  }

  /**
   * The CPU time that the worker has last reported, which it does with each result and every few
   * seconds in between. Any thread may call this.
   */
  public Duration cpuTime() {
    return cpuTime;
  }

  /**
   * A progress line while the worker explores or analyzes a failure; empty while a test runs. Any
   * thread may call this.
   */
  public String activity() {
    return activity;
  }

  /** How far the latest exploration has got, from 0 to 1. Any thread may call this. */
  public double shareDone() {
    return shareDone;
  }

  /** The size of its heap, which it reports with its CPU time. Any thread may call this. */
  public long heapMb() {
    return heapMb;
  }

  /** Whether the system has refused its JVM memory. Hostile code could exit in the same way. */
  public boolean wasRefusedMemory() {
    return awaitExitStatus() == NO_SYSTEM_MEMORY_STATUS;
  }

  /** Whether a user or the kernel sent the worker SIGKILL. */
  public boolean wasKilled() {
    return !watchdog.hasTimedOut && awaitExitStatus() == SIGKILL_STATUS;
  }

  /** Whether the worker has died because its heap was full. */
  public boolean ranOutOfMemory() {
    return awaitExitStatus() == OUT_OF_MEMORY_STATUS;
  }

  /**
   * Runs a task and waits for its result; empty if the worker has died without one. If the worker
   * is lost while it explains a failure, the result is that failure.
   *
   * @param cpuDeadline the worker is killed once its {@link #cpuTime} has passed this
   */
  public Optional<TaskResult> run(Task task, Duration cpuDeadline, List<Listener> newListeners) {
    listeners = newListeners;
    strayLines.clear();
    unexplainedFailure = null;
    activity = "";
    shareDone = 0;
    output.resetLimit();
    watchdog.resume();
    send(GSON.toJson(new Request(task, null, null, null)));
    Optional<TaskResult> result = awaitResult(task, cpuDeadline);
    return hasEnded && !(wasAskedToStop && result.isPresent())
        ? Optional.ofNullable(unexplainedFailure).or(() -> result)
        : result;
  }

  private Optional<TaskResult> awaitResult(Task task, Duration cpuDeadline) {
    for (WorkerMessage message = nextMessage(); message != null; message = nextMessage()) {
      if (message instanceof WorkerMessage.Finished(TaskResult result)) {
        watchdog.pause();
        return Optional.of(validate(task, result));
      }
      if (cpuTime.compareTo(cpuDeadline) > 0) {
        close();
        break;
      }
    }
    hasEnded = true;
    return Optional.empty();
  }

  private TaskResult validate(Task task, TaskResult result) {
    hasEnded = result.kind() == TaskResult.Kind.WORKER_EXITED;
    if (result.task() == task.number() || (hasEnded && result.task() == 0)) {
      return result;
    }
    hasEnded = true;
    close();
    return TaskResult.workerExited(
        task.number(),
        Failure.of(Failure.Kind.PANIC, "the test process returned a result for the wrong run"));
  }

  /** Asks the worker to stop its task, and to report the current state as the result. */
  public void stop(Failure reason, boolean wantsThreadDump) {
    wasAskedToStop = true;
    send(GSON.toJson(new Request(null, new Stop(reason, wantsThreadDump), null, null)));
  }

  /** Spares the running exploration one of its runs. Any thread may call this. */
  public void offer(ExploredRun run) {
    send(GSON.toJson(new Request(null, null, null, GSON.toJson(run))));
  }

  private synchronized void send(String line) {
    try {
      OutputStream to = process.getOutputStream();
      to.write((line + "\n").getBytes(StandardCharsets.UTF_8));
      to.flush();
    } catch (IOException _) {
      // The process has ended, which the next read will discover.
    }
  }

  /** Reads the next message and notifies the listener; null at the end of the stream. */
  private @Nullable WorkerMessage nextMessage() {
    try {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        watchdog.reset();
        WorkerMessage.Line parsed =
            line.startsWith(token) ? WorkerMessage.parse(line.substring(token.length())) : null;
        if (parsed != null) {
          handle(parsed.message(), parsed.usage());
          return parsed.message();
        }
        recordStrayLine(line);
      }
    } catch (IOException _) {
      // The process ended or closed its output.
    }
    return null;
  }

  private void handle(WorkerMessage message, WorkerMessage.Usage usage) {
    // Two threads report the CPU time, so the readings may arrive out of order.
    cpuTime = ObjectUtils.max(cpuTime, Duration.ofMillis(usage.cpuMs()));
    if (usage.heapMb() > 0) {
      heapMb = usage.heapMb();
    }
    switch (message) {
      case WorkerMessage.Printed(String line) -> tell(it -> it.printed(line));
      case WorkerMessage.FailedOutsideTests(Failure failure) ->
          tell(it -> it.failedOutsideTests(failure));
      case WorkerMessage.Failed(EarlyFailure failure) -> tell(it -> it.failed(failure));
      case WorkerMessage.Decided(TaskResult verdict) -> unexplainedFailure = verdict;
      case WorkerMessage.Slow(SlowRun run) -> tell(it -> it.slowRun(run));
      case WorkerMessage.KeepAlive _ -> tell(it -> it.stillRunning(activity));
      case WorkerMessage.Activity(String text) -> activity = text;
      case WorkerMessage.Explored(Exploration.Step step) -> {
        unexplainedFailure = null; // a scenario has been explained, and the search may go on
        activity = step.activity();
        shareDone = step.shareDone();
        tell(it -> it.explored(step));
      }
      case WorkerMessage.Ready _,
          WorkerMessage.Refused _,
          WorkerMessage.Finished _,
          WorkerMessage.InitializerOrder _ -> {} // the caller awaits these
    }
  }

  private void tell(Consumer<Listener> news) {
    listeners.forEach(news);
  }

  // Stray lines come from the JVM itself, a debugger, or code that writes to the file descriptor.
  private void recordStrayLine(String line) {
    output.accept(line);
    boolean mayExplainDeath =
        line.chars().anyMatch(Character::isLetter) && !line.startsWith("WARNING: ");
    if (mayExplainDeath && strayLines.size() < MAX_STRAY_LINES) {
      strayLines.add(StringUtils.abbreviate(line.strip(), MAX_STRAY_LINE_LENGTH));
    }
  }

  public Failure causeOfDeath() {
    int status = awaitExitStatus();
    if (watchdog.hasTimedOut) {
      return Failure.of(
          Failure.Kind.PANIC,
          "the test process did not respond for %d s of real time and was killed"
              .formatted(watchdog.timeout.toSeconds()));
    }
    if (SIGNAL_STATUSES.contains(status)) {
      ThreadUtils.sleepQuietly(SIGNAL_DELAY); // the same signal may be about to end this process
    }
    String detail = strayLines.isEmpty() ? "" : ": " + String.join("; ", strayLines);
    return Failure.of(
        Failure.Kind.PANIC, "the test process died with exit status " + status + detail);
  }

  private int awaitExitStatus() {
    try {
      if (!AwakeClock.SYSTEM.waitFor(process, EXIT_STATUS_TIMEOUT)) {
        process.destroyForcibly(); // it closed its output but kept running
      }
      return process.waitFor();
    } catch (InterruptedException e) {
      throw new IllegalStateException("nobody interrupts this thread", e);
    }
  }

  /** Closes the worker's input, which makes it exit, and waits up to a minute for that. */
  public void awaitExit() {
    try {
      process.getOutputStream().close();
      watchdog.pause();
      AwakeClock.SYSTEM.waitFor(process, EXIT_TIMEOUT);
    } catch (IOException _) {
      // It has already exited.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    watchdog.stop();
    process.destroyForcibly();
  }
}
