package labkit.simulator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import labkit.simulator.choices.ChoiceKind;
import labkit.simulator.choices.Chooser;
import labkit.simulator.choices.Fault;
import labkit.simulator.hooks.RaceDetector;
import labkit.simulator.hooks.SyncObject;
import org.jspecify.annotations.Nullable;

/**
 * A simulated machine. Its threads share a clock and stop together when it crashes. A thread starts
 * on its parent's host, and {@link #adoptCurrentThread} moves it.
 *
 * <p>Threading: used by the scheduler and the running simulated thread, which never run at once.
 */
public final class SimulatedHost extends Chooser {

  // Real clocks drift far less, but a solution's timeouts should tolerate even this.
  private static final int MIN_CLOCK_PERCENT = 80;
  private static final int EXACT_CLOCK_PERCENT = 100;
  private static final int MAX_CLOCK_PERCENT = 120;

  private static final int MAX_PAUSE_INTERVAL_MS = 4_000;
  private static final int MAX_PAUSE_MS = 1_000;

  private static final int WRITES_PER_SLOW_WRITE = 10;
  private static final int MAX_SLOW_WRITE_MS = 50;

  private static final long NANOS_PER_MS = 1_000_000;
  private static final double MAX_DELAY_NANOS = 1e18; // 30 years, well below overflow

  private final String name;
  private final OptionalInt server;
  private final Scheduler scheduler;

  private final double clockRate; // 1 for an exact clock

  // The factor from setClockRate, and the offset that keeps the clock from jumping when it changes.
  private double rateFactor = 1;
  private long rateOffsetNanos;

  /** The total of all {@link #advanceClock} calls. */
  private long aheadNanos;

  private @Nullable SyncObject constructionSync;

  private boolean crashed;
  private boolean isPausedByFault;

  private int suspendCount;
  private long lastDisturbedNanos;

  /** Runnable threads that are waiting for the host to resume. */
  private final List<SimulatedThread> deferred = new ArrayList<>();

  SimulatedHost(String name, OptionalInt server, Scheduler scheduler) {
    super(scheduler.choices.hostKey(name));
    this.name = name;
    this.server = server;
    this.scheduler = scheduler;
    clockRate = scheduler.faults.contains(Fault.CLOCK_SKEW) ? drawClockRate() : 1;
    if (scheduler.faults.contains(Fault.PAUSE)) {
      schedulePause();
    }
  }

  private double drawClockRate() {
    int percent =
        choose(
            ChoiceKind.SKEW,
            EXACT_CLOCK_PERCENT,
            random -> random.nextInt(MIN_CLOCK_PERCENT, MAX_CLOCK_PERCENT + 1));
    return percent / 100.0;
  }

  private int choose(ChoiceKind kind, int defaultValue, ToIntFunction<Random> draw) {
    return scheduler.choices.choose(this, kind, defaultValue, draw);
  }

  /** Moves the calling thread to this host. If the host has crashed, the call never returns. */
  public void adoptCurrentThread() {
    SimulatedThread me = scheduler.running();
    me.host = this;
    if (crashed) {
      SimulatedThread.yieldNow(); // the scheduler never resumes a crashed host's threads
      throw new IllegalStateException("a thread is still running on a crashed host");
    }
    RaceDetector.acquireConstruction(constructionSync);
  }

  /** Orders the server's construction before all later work on this host, for race detection. */
  public void publishConstruction() {
    constructionSync = RaceDetector.publishConstruction();
  }

  @Nullable SyncObject constructionSync() {
    return constructionSync;
  }

  /** Stops all of the host's threads, wherever they are; but see {@link CrashedThreads}. */
  public void crash() {
    scheduler
        .threads
        .alive()
        .filter(thread -> thread.host == this)
        .forEach(thread -> RaceDetector.onThreadEnd(thread.raceState));
    crashed = true;
    deferred.stream().filter(it -> !scheduler.crashed.tryFreeze(it)).forEach(scheduler.queue::add);
    deferred.clear();
  }

  /** The ID of the server that runs here, if any. */
  public OptionalInt server() {
    return server;
  }

  /** The host's name in reports, such as S1 for server 1. */
  @Override
  public String displayName() {
    return server.isPresent() ? "S" + server.getAsInt() : name;
  }

  @Override
  public String toString() {
    return name;
  }

  /**
   * When a pause, a slow write, a change of this host's clock or a stall on any host last ended, in
   * nanoseconds since the start of the run. While one lasts, this is the present.
   */
  public long lastDisturbedNanos() {
    long now = scheduler.timers.sinceStartNanos();
    if (isPausedByFault || suspendCount > 0 || rateFactor != 1) {
      return now;
    }
    return Math.max(
        lastDisturbedNanos, ThreadStall.timeSinceLast().map(it -> now - it.toNanos()).orElse(0L));
  }

  private void markDisturbed(long furtherNanos) {
    lastDisturbedNanos =
        Math.max(lastDisturbedNanos, scheduler.timers.sinceStartNanos() + furtherNanos);
  }

  boolean isCrashed() {
    return crashed;
  }

  /** Holds back a runnable thread if the host cannot run it, and returns whether it did. */
  boolean deferIfSuspended(SimulatedThread thread) {
    if (crashed) {
      return scheduler.crashed.tryFreeze(thread);
    }
    boolean isSuspended = isPausedByFault || suspendCount > 0;
    if (isSuspended) {
      deferred.add(thread);
    }
    return isSuspended;
  }

  /** Suspends the calling thread's host, if it has one. Run the result once to resume it. */
  public static Runnable suspendCurrentHost() {
    SimulatedHost host = Simulation.scheduler().running().host;
    if (host == null) {
      return () -> {};
    }
    host.suspend();
    return host::resume;
  }

  /** Suspends each thread when it next yields or blocks, until a matching {@link #resume}. */
  public void suspend() {
    suspendCount++;
  }

  public void resume() {
    suspendCount--;
    releaseDeferred();
  }

  /**
   * Detaches the calling thread from its host while it runs the code, so that a crash or pause
   * cannot interrupt the code or the threads that it starts. If the host crashes meanwhile, the
   * caller stops once the code has finished.
   */
  public static <T extends @Nullable Object> T runOffHost(Supplier<T> code) {
    SimulatedThread me = Simulation.scheduler().running();
    SimulatedHost host = me.host;
    me.host = null;
    try {
      return code.get();
    } finally {
      me.host = host;
      if (host != null && host.crashed) {
        SimulatedThread.yieldNow(); // never returns
      }
    }
  }

  // ---- Clock

  /**
   * Advances only this host's clock, so that its sleeps and timeouts expire earlier. Message
   * latencies are unaffected.
   */
  public void advanceClock(Duration amount) {
    long nanos = amount.toNanos();
    aheadNanos += nanos;
    markDisturbed(0);
    long virtualNanos = toVirtualNanos(nanos);
    scheduler.timers.reschedule(this, remaining -> remaining - virtualNanos);
  }

  /** Changes how fast this host's clock runs from now on. Message latencies are unaffected. */
  public void setClockRate(double factor) {
    long now = scheduler.timers.nowNanos();
    long reading = toHostTime(now);
    double speedup = factor / rateFactor;
    rateFactor = factor;
    markDisturbed(0);
    rateOffsetNanos += reading - toHostTime(now);
    scheduler.timers.reschedule(this, remaining -> divide(remaining, speedup));
  }

  /** What this host's clock reads when the simulation's virtual clock reads {@code nanos}. */
  long toHostTime(long nanos) {
    return multiply(nanos, clockRate * rateFactor) + aheadNanos + rateOffsetNanos;
  }

  /** The virtual time in which this host's clock advances by the given amount. */
  long toVirtualNanos(long hostNanos) {
    return divide(hostNanos, clockRate * rateFactor);
  }

  // The network times its delays on the caller's thread, so it gets a clock without rateFactor.

  long toNetworkTime(long nanos) {
    return multiply(nanos, clockRate) + aheadNanos;
  }

  long networkDelayToVirtualNanos(long delayNanos) {
    return divide(delayNanos, clockRate);
  }

  private static long multiply(long nanos, double rate) {
    return rate == 1 ? nanos : (long) (nanos * rate);
  }

  private static long divide(long nanos, double rate) {
    return rate == 1 ? nanos : (long) Math.min(nanos / rate, MAX_DELAY_NANOS);
  }

  // ---- Disk

  /** The extra delay of a slow write; usually zero. */
  long extraWriteNanos() {
    int ms =
        scheduler.faults.contains(Fault.SLOW_DISK) && scheduler.faultSuspensions == 0
            ? choose(ChoiceKind.SLOW_WRITE, 0, SimulatedHost::drawSlowWriteMs)
            : 0;
    if (ms > 0) {
      markDisturbed(ms * NANOS_PER_MS);
    }
    return ms * NANOS_PER_MS;
  }

  private static int drawSlowWriteMs(Random random) {
    return random.nextInt(WRITES_PER_SLOW_WRITE) == 0
        ? random.nextInt(1, MAX_SLOW_WRITE_MS + 1)
        : 0;
  }

  // ---- Pauses: injected faults that freeze the host at random times

  private void schedulePause() {
    Random random = new Random(scheduler.choices.nextRandom(this));
    long nanos = random.nextInt(1, MAX_PAUSE_INTERVAL_MS + 1) * NANOS_PER_MS;
    scheduler.timers.runAfter(nanos, this::beginPause);
  }

  private void beginPause() {
    if (scheduler.faultSuspensions > 0 && !crashed) {
      schedulePause();
      return;
    }
    int ms = choose(ChoiceKind.PAUSE, 0, random -> random.nextInt(1, MAX_PAUSE_MS + 1));
    if (crashed) {
      return;
    }
    if (ms > 0) { // zero if AllowedInjections rules out this pause
      isPausedByFault = true;
      scheduler.timers.runAfter(ms * NANOS_PER_MS, this::endPause);
    } else {
      schedulePause();
    }
  }

  private void endPause() {
    if (!crashed) {
      isPausedByFault = false;
      releaseDeferred();
      schedulePause();
    }
  }

  private void releaseDeferred() {
    markDisturbed(0);
    if (!crashed && !isPausedByFault && suspendCount == 0) {
      List<SimulatedThread> ready = List.copyOf(deferred);
      deferred.clear();
      ready.forEach(scheduler.queue::add);
    }
  }
}
