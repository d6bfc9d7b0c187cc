package labkit.runner;

import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import labkit.execution.Failure;
import labkit.workers.AwakeClock;
import labkit.workers.ExitDetector;
import org.apache.commons.lang3.ThreadUtils;
import org.jspecify.annotations.Nullable;

/**
 * Ends the command when the tests finish, a signal arrives or the timeout expires. In the last two
 * cases the main thread may be stuck, so this class halts the process itself.
 */
final class RunShutdown implements ExitDetector.Listener {

  interface Stopper {

    /** Asks the running test to stop, and returns whether to wait for its report. */
    boolean stop(Failure reason, boolean wantsThreadDump);
  }

  private static final int EXIT_FAILED = 1;
  private static final int EXIT_TIMEOUT = 2;

  private static final int EXIT_CTRL_C = 130;

  private static final Duration REPORT_GRACE_PERIOD = Duration.ofSeconds(5);

  private final Reporter reporter;
  private final Stopper stopper;
  private final Runnable beforeExit;
  private final AtomicBoolean isEnding = new AtomicBoolean();
  private final AtomicReference<@Nullable Stop> earlyStop = new AtomicReference<>();

  private record Stop(Failure reason, int exitStatus) {}

  /** The {@code beforeExit} callback is skipped if a signal ends the run. */
  RunShutdown(Reporter reporter, Stopper stopper, Runnable beforeExit) {
    this.reporter = reporter;
    this.stopper = stopper;
    this.beforeExit = beforeExit;
  }

  void installHandlers() {
    ExitDetector.install(this);
  }

  /** Starts the time limit for the whole command; zero means none. */
  void startTimeout(Duration timeout) {
    if (!timeout.isZero()) {
      AwakeClock.SYSTEM.schedule(
          timeout,
          () -> {
            String limit = timeout.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
            Failure reason = Failure.of(Failure.Kind.PANIC, "test timed out after " + limit);
            stop(new Stop(reason, EXIT_TIMEOUT));
          });
    }
  }

  /** Prints the overall result after the last test, and returns the exit status. */
  int finishNormally() {
    claimShutdown();
    Stop stopped = earlyStop.get();
    if (stopped != null && !reporter.hasFailed()) { // the stop came after the last test
      reporter.aborted(stopped.reason);
    }
    return finish(stopped == null ? 0 : stopped.exitStatus);
  }

  // Only one thread gets past this; the others wait here until it ends the process.
  private void claimShutdown() {
    while (!isEnding.compareAndSet(false, true)) {
      LockSupport.park(this);
    }
    reporter.console.silenceOtherThreads();
  }

  private int finish(int status) {
    reporter.commandEnded();
    if (status <= EXIT_TIMEOUT) { // higher statuses mean a signal
      beforeExit.run();
    }
    return status != 0 ? status : reporter.result().exitStatus();
  }

  /** Halts, unless the running test reports in time for the main thread to finish normally. */
  private void stop(Stop request) {
    if (!earlyStop.compareAndSet(null, request)) {
      return;
    }
    if (stopper.stop(request.reason, /* wantsThreadDump= */ request.exitStatus == EXIT_TIMEOUT)) {
      ThreadUtils.sleepQuietly(REPORT_GRACE_PERIOD);
    }
    claimShutdown();
    reporter.aborted(request.reason);
    Runtime.getRuntime().halt(finish(request.exitStatus));
  }

  /** Halts without waiting for the running test's report. */
  private void haltNow(Stop stopped) {
    if (isEnding.compareAndSet(false, true)) {
      reporter.console.silenceOtherThreads();
      reporter.aborted(stopped.reason);
      reporter.commandEnded();
    }
    Runtime.getRuntime().halt(stopped.exitStatus);
  }

  @Override
  public void exitCalled(String call, Throwable stack) {
    shuttingDown();
  }

  /** A Ctrl-C ends the process at once if the command is already stopping. */
  @Override
  public void signalReceived(int status, String name) {
    Stop stopped = earlyStop.get();
    if (stopped != null && status == EXIT_CTRL_C) {
      haltNow(stopped);
    }
    stop(new Stop(Failure.of(Failure.Kind.STOPPED, "signal: " + name), status));
    while (true) { // returning would exit before the result is printed
      LockSupport.park(this);
    }
  }

  @Override
  public void shuttingDown() {
    Failure reason = Failure.of(Failure.Kind.PANIC, "the process exited unexpectedly");
    stop(new Stop(reason, EXIT_FAILED));
  }
}
