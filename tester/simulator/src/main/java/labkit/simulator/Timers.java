package labkit.simulator;

import java.util.PriorityQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The virtual clock and its pending timers. This class poses as the executor that the JDK uses to
 * wake sleeping virtual threads. The JDK calls only {@link #schedule}; no other executor method
 * works.
 */
final class Timers extends ScheduledThreadPoolExecutor {

  // Not zero, because code may use time 0 to mean "never".
  static final long START_NANOS = 1_000_000_000;

  private final PriorityQueue<Timer> pending = new PriorityQueue<>(Timer::compare);
  private final Scheduler scheduler;
  private long nowNanos = START_NANOS;
  private long nextSequence;

  /** No timer is due before this time, so most calls to {@link #hasDueTimer} skip the queue. */
  private long earliestNanos;

  /** Null unless the run is recorded in full, because it costs a stack trace for each timer. */
  @Nullable ExpiredWaits expiredWaits;

  Timers(Scheduler scheduler) {
    super(
        0,
        _ -> {
          throw new UnsupportedOperationException("virtual time has no threads");
        });
    this.scheduler = scheduler;
  }

  long nowNanos() {
    return nowNanos;
  }

  long sinceStartNanos() {
    return nowNanos - START_NANOS;
  }

  void advance(long nanos) {
    nowNanos += nanos;
  }

  void advanceUpToNextTimer(long nanos) {
    Timer next = pending.peek();
    long untilNext = next == null ? nanos : Math.max(0, next.atNanos - nowNanos);
    nowNanos += Math.min(nanos, untilNext);
  }

  boolean hasDueTimer() {
    if (nowNanos < earliestNanos) {
      return false;
    }
    Timer next = pending.peek();
    earliestNanos = next == null ? Long.MAX_VALUE : next.atNanos;
    return next != null && next.atNanos <= nowNanos;
  }

  void runDue() {
    while (hasDueTimer()) {
      pending.remove().run();
    }
  }

  /** Advances the clock to the next timer. Returns false if none is pending. */
  boolean jumpToNextTimer() {
    Timer next = pending.peek();
    while (next != null && next.isCancelled()) {
      pending.remove();
      next = pending.peek();
    }
    if (next == null) {
      return false;
    }
    nowNanos = Math.max(nowNanos, next.atNanos);
    return true;
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable command, long delay, TimeUnit unit) {
    SimulatedThread sleeper = scheduler.runningOrNull();
    long nanos = unit.toNanos(delay); // by the clock of the sleeper's machine, which may be skewed
    ExpiredWaits observer = expiredWaits;
    Runnable wakeUp =
        observer == null || sleeper == null || sleeper.kitCalls.isInNetwork()
            ? command
            : () -> {
              observer.report(sleeper, sinceStartNanos(), nanos);
              command.run();
            };
    if (sleeper == null || sleeper.host == null) {
      return runAfter(nanos, wakeUp);
    }
    return sleeper.clockHost() == null
        ? runAfter(sleeper.host.networkDelayToVirtualNanos(nanos), command)
        : runAfter(sleeper.host.toVirtualNanos(nanos), wakeUp, sleeper.host);
  }

  ScheduledFuture<?> runAfter(long nanos, Runnable command) {
    return runAfter(nanos, command, null);
  }

  /** Runs a command after a virtual delay, or sooner if the host's clock jumps ahead. */
  ScheduledFuture<?> runAfter(long nanos, Runnable command, @Nullable SimulatedHost host) {
    long delayNanos = Math.max(1, nanos);
    long atNanos = nowNanos + Math.min(delayNanos, Long.MAX_VALUE - nowNanos);
    Timer timer = new Timer(command, atNanos, nextSequence++, host);
    add(timer);
    return timer;
  }

  /** Changes the time left on the timers of a host (a simulated machine) whose clock changed. */
  void reschedule(SimulatedHost host, LongUnaryOperator newRemaining) {
    Timer[] all = pending.toArray(new Timer[0]);
    pending.clear();
    for (Timer timer : all) {
      if (host.equals(timer.host)) {
        timer.atNanos = nowNanos + newRemaining.applyAsLong(timer.atNanos - nowNanos);
      }
      add(timer);
    }
  }

  private void add(Timer timer) {
    pending.add(timer);
    earliestNanos = Math.min(earliestNanos, timer.atNanos);
  }

  /** Not a FutureTask, whose atomic operations are too costly for every sleep and message. */
  private static final class Timer implements ScheduledFuture<@Nullable Void> {
    private final long sequence;
    private final @Nullable SimulatedHost host;
    private long atNanos;

    /** Null once the timer has fired or been canceled. */
    private @Nullable Runnable command;

    private boolean isCanceled;

    Timer(Runnable command, long atNanos, long sequence, @Nullable SimulatedHost host) {
      this.command = command;
      this.atNanos = atNanos;
      this.sequence = sequence;
      this.host = host;
    }

    static int compare(Timer a, Timer b) {
      return a.atNanos == b.atNanos
          ? Long.compare(a.sequence, b.sequence)
          : Long.compare(a.atNanos, b.atNanos);
    }

    void run() {
      Runnable due = command;
      command = null;
      if (due != null) {
        due.run();
      }
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
      isCanceled |= command != null;
      command = null;
      return isCanceled;
    }

    @Override
    public boolean isCancelled() {
      return isCanceled;
    }

    @Override
    public boolean isDone() {
      return command == null;
    }

    @Override
    public int compareTo(Delayed other) {
      return compare(this, (Timer) other);
    }

    @Override
    public long getDelay(TimeUnit unit) {
      throw new UnsupportedOperationException();
    }

    @Override
    public @Nullable Void get() {
      throw new UnsupportedOperationException();
    }

    @Override
    public @Nullable Void get(long timeout, TimeUnit unit) {
      throw new UnsupportedOperationException();
    }
  }
}
