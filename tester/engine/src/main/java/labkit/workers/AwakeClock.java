package labkit.workers;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.commons.lang3.ThreadUtils;

/**
 * Real time without the pauses, such as Ctrl-Z or a laptop's sleep. Limits on other processes use
 * this clock, because those processes were paused too.
 *
 * <p>A thread reads the clock several times a second, so a long gap between two readings means that
 * this process was not running. Thread-safe.
 */
public final class AwakeClock {
  private static final Duration TICK = Duration.ofMillis(100);

  /** A longer gap is a pause. Even a busy machine schedules a thread sooner. */
  private static final Duration MAX_GAP = Duration.ofSeconds(2);

  /** A longer gap outlasts an election timeout, so it can fail a test that runs in real time. */
  private static final Duration MIN_STALL = Duration.ofMillis(500);

  public static final AwakeClock SYSTEM = new AwakeClock(System::nanoTime).startTicking();

  private final LongSupplier realNanos;
  private final Set<Alarm> alarms = ConcurrentHashMap.newKeySet();

  // Guarded by this.
  private long lastReadingNanos;
  private Duration awakeTime = Duration.ZERO;
  private Duration stalledTime = Duration.ZERO;

  AwakeClock(LongSupplier realNanos) {
    this.realNanos = realNanos;
    lastReadingNanos = realNanos.getAsLong();
  }

  /** An action that is due at some time on this clock. */
  public final class Alarm {
    private final Duration due;
    private final Runnable action;

    private Alarm(Duration due, Runnable action) {
      this.due = due;
      this.action = action;
    }

    /** Returns false if it is too late, because the action has been started. */
    public boolean cancel() {
      return alarms.remove(this);
    }
  }

  /** The time for which this process has been awake, counted from an arbitrary start. */
  public synchronized Duration now() {
    long readingNanos = realNanos.getAsLong();
    Duration gap = Duration.ofNanos(readingNanos - lastReadingNanos);
    lastReadingNanos = readingNanos;
    if (gap.compareTo(MIN_STALL) > 0) {
      stalledTime = stalledTime.plus(gap);
    }
    if (gap.compareTo(MAX_GAP) <= 0) {
      awakeTime = awakeTime.plus(gap);
    }
    return awakeTime;
  }

  /** Whether the clock has reached a time that was computed from {@link #now}. */
  public boolean hasReached(Duration deadline) {
    return now().compareTo(deadline) >= 0;
  }

  /** The total length of all pauses and shorter stalls, including one that has only just ended. */
  public synchronized Duration stalledTime() {
    Duration _ = now();
    return stalledTime;
  }

  /** Runs an action, on a thread of its own, after a delay. */
  public Alarm schedule(Duration delay, Runnable action) {
    Alarm alarm = new Alarm(now().plus(delay), action);
    alarms.add(alarm);
    return alarm;
  }

  /** Waits for a process to exit, and returns whether it did so in time. */
  public boolean waitFor(Process process, Duration timeout) throws InterruptedException {
    Duration deadline = now().plus(timeout);
    while (!process.waitFor(TICK.toMillis(), TimeUnit.MILLISECONDS)) {
      if (hasReached(deadline)) {
        return false;
      }
    }
    return true;
  }

  private AwakeClock startTicking() {
    Thread.ofPlatform().daemon().name("awake-clock").start(this::tickForever);
    return this;
  }

  private void tickForever() {
    while (true) {
      ThreadUtils.sleepQuietly(TICK);
      tick();
    }
  }

  void tick() {
    Duration now = now();
    for (Alarm alarm : alarms) {
      if (alarm.due.compareTo(now) <= 0 && alarm.cancel()) {
        Thread.ofPlatform().daemon().name("alarm").start(alarm.action);
      }
    }
  }
}
