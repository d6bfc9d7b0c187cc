package labkit.runner;

import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import labkit.runner.execution.Failure;
import labkit.runner.workers.ExitWatch;
import org.apache.commons.lang3.ThreadUtils;
import org.jspecify.annotations.Nullable;

/**
 * Ends the run when all tests have run, at a signal, or when the time is up, whichever comes first.
 * In the last two cases the main thread may be stuck, so this class halts the process itself.
 */
final class RunEnd implements ExitWatch.Listener {

  interface Stopper {

    /** Returns whether a report may come. */
    boolean stop(Failure why, boolean wantsThreads);
  }

  private static final int FAILED = 1;
  private static final int OUT_OF_TIME = 2;

  /** The exit status after Ctrl-C. */
  private static final int INTERRUPTED = 130;

  private static final Duration GRACE = Duration.ofSeconds(5);

  private final Reporter report;
  private final Stopper stopper;
  private final Runnable atEnd;
  private final AtomicBoolean isEnding = new AtomicBoolean();

  /** Why the run was stopped, if it was, and with which exit status. */
  private final AtomicReference<@Nullable Stop> stop = new AtomicReference<>();

  private record Stop(Failure why, int status) {}

  /** Creates it; {@code atEnd} is called after a run that no signal has ended. */
  RunEnd(Reporter report, Stopper stopper, Runnable atEnd) {
    this.report = report;
    this.stopper = stopper;
    this.atEnd = atEnd;
  }

  void watch() {
    ExitWatch.start(this);
  }

  /** The tests begin: starts the time limit for all of them; zero: none. */
  void limit(Duration timeout) {
    if (!timeout.isZero()) {
      Thread.ofPlatform()
          .daemon()
          .name("runner-timeout")
          .start(() -> {
            ThreadUtils.sleepQuietly(timeout);
            String limit = timeout.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
            Failure why = Failure.of(Failure.Kind.PANIC, "test timed out after " + limit);
            stop(new Stop(why, OUT_OF_TIME), true);
          });
    }
  }

  /** All tests are reported: prints the result and returns the exit status. */
  int normal() {
    begin();
    Stop stopped = stop.get();
    if (stopped != null && !report.failed()) { // the stop came after the last test
      report.cutShort(stopped.why);
    }
    return finish(stopped == null ? 0 : stopped.status);
  }

  // Only one thread gets past this; the others wait here until it ends the process.
  private void begin() {
    while (!isEnding.compareAndSet(false, true)) {
      LockSupport.park(this);
    }
    report.console.silenceOthers();
  }

  private int finish(int status) {
    report.runEnded();
    if (status <= OUT_OF_TIME) {
      atEnd.run();
    }
    return status != 0 ? status : report.failed() ? FAILED : 0;
  }

  /** Gives the running test a moment to end by itself, after which {@link #normal} is called. */
  private void stop(Stop next, boolean wantsThreads) {
    if (!stop.compareAndSet(null, next)) {
      return;
    }
    if (stopper.stop(next.why, wantsThreads)) {
      ThreadUtils.sleepQuietly(GRACE);
    }
    begin();
    report.cutShort(next.why);
    Runtime.getRuntime().halt(finish(next.status));
  }

  /** Does not wait any longer for the report on the running test. Does not return. */
  private void endNow(Stop stopped) {
    if (isEnding.compareAndSet(false, true)) {
      report.console.silenceOthers();
      report.cutShort(stopped.why);
      report.runEnded();
    }
    Runtime.getRuntime().halt(stopped.status);
  }

  @Override
  public void exitCalled(String call, Throwable stack) {
    ending();
  }

  /** The second Ctrl-C ends the process at once. */
  @Override
  public void signalled(int status, String name) {
    Stop stopped = stop.get();
    if (stopped != null && status == INTERRUPTED) {
      endNow(stopped);
    }
    stop(new Stop(Failure.of(Failure.Kind.STOPPED, "signal: " + name), status), false);
    while (true) {
      LockSupport.park(this);
    }
  }

  @Override
  public void ending() {
    stop(
        new Stop(Failure.of(Failure.Kind.PANIC, "the process exited unexpectedly"), FAILED), false);
  }
}
