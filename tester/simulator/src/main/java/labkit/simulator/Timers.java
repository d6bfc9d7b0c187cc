package labkit.simulator;

import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The virtual time, and the actions that are to run at later times. The JDK uses it as the service
 * that wakes sleeping virtual threads: it calls only {@link #schedule}, and there are no threads
 * for anything else.
 */
final class Timers extends ScheduledThreadPoolExecutor {

  // Not zero: code may take the time 0 for "never".
  static final long START_NANOS = 1_000_000_000;

  private final PriorityQueue<Timer> pending = new PriorityQueue<>();
  private final Scheduler scheduler;
  private long nowNanos = START_NANOS;
  private long count;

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

  /** Lets time pass in which no thread does anything, but not past the next timer. */
  void pass(long nanos) {
    Timer next = pending.peek();
    long most = next == null ? nanos : Math.max(0, next.atNanos - nowNanos);
    nowNanos += Math.min(nanos, most);
  }

  /** Whether a timer is due, and waits only for the running thread to stop. */
  boolean areDue() {
    Timer next = pending.peek();
    return next != null && next.atNanos <= nowNanos;
  }

  /** Runs what is due. */
  void runDue() {
    while (areDue()) {
      pending.remove().run();
    }
  }

  /** Lets the time jump to the next timer; false if there is none. */
  boolean jump() {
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
    long nanos = unit.toNanos(delay); // on the clock of its host
    return sleeper == null || sleeper.host == null
        ? after(nanos, command)
        : after(sleeper.host.real(nanos), command, sleeper.hostThatWaits());
  }

  /** Runs a command after so much virtual time. */
  ScheduledFuture<?> after(long nanos, Runnable command) {
    return after(nanos, command, null);
  }

  /**
   * The same for a thread that waits on a host.
   *
   * @param ofHost see {@link #hasten}; null: none
   */
  ScheduledFuture<?> after(long nanos, Runnable command, @Nullable SimulatedHost ofHost) {
    long delayNanos = Math.max(1, nanos);
    long atNanos = nowNanos + Math.min(delayNanos, Long.MAX_VALUE - nowNanos);
    Timer timer = new Timer(command, atNanos, count++, ofHost);
    pending.add(timer);
    return timer;
  }

  /** Threads that wait on a host go on so much earlier. */
  void hasten(SimulatedHost ofHost, long nanos) {
    List<Timer> its = pending.stream().filter(timer -> ofHost.equals(timer.host)).toList();
    pending.removeAll(its);
    its.forEach(timer -> timer.atNanos -= nanos);
    pending.addAll(its);
  }

  private static final class Timer extends FutureTask<@Nullable Void>
      implements ScheduledFuture<@Nullable Void> {

    private final long number;
    private final @Nullable SimulatedHost host;
    private long atNanos;

    Timer(Runnable command, long atNanos, long number, @Nullable SimulatedHost host) {
      super(command, null);
      this.atNanos = atNanos;
      this.number = number;
      this.host = host;
    }

    @Override
    public long getDelay(TimeUnit unit) {
      throw new UnsupportedOperationException();
    }

    @Override
    public int compareTo(Delayed other) {
      Timer that = (Timer) other;
      return atNanos == that.atNanos
          ? Long.compare(number, that.number)
          : Long.compare(atNanos, that.atNanos);
    }
  }
}
