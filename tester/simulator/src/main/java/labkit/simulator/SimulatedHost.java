package labkit.simulator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import labkit.simulator.hooks.RaceDetector;
import labkit.simulator.hooks.SyncObject;
import org.jspecify.annotations.Nullable;

/**
 * A computer of the simulation: the threads on it stop together when it crashes, and read the same
 * clock. A thread starts on the host of its parent; {@link #adoptCurrentThread} moves it.
 *
 * <p>Threading: the running thread of the simulation.
 */
public final class SimulatedHost extends Chooser {

  // In percent. Real clocks deviate far less, but timeouts must tolerate even this.
  private static final int SLOWEST_CLOCK = 80;
  private static final int RIGHT_CLOCK = 100;
  private static final int FASTEST_CLOCK = 120;

  private static final int LONGEST_FROM_PAUSE_TO_PAUSE_MS = 4_000;
  private static final int LONGEST_PAUSE_MS = 1_000;

  private static final int SLOW_WRITE_ONCE_IN = 10;
  private static final int SLOWEST_WRITE_MS = 50;

  private static final long NANOS_PER_MS = 1_000_000;

  private final String name;
  private final OptionalInt server;
  private final Scheduler scheduler;

  /** How fast its clock runs; 1 is exact. */
  private final double clockRate;

  /** How far its clock is ahead because of {@link #hasten}. */
  private long aheadNanos;

  /** What callers know of its server's construction; see {@link RaceDetector#published}. */
  private @Nullable SyncObject published;

  private boolean crashed;
  private boolean paused;

  /** How many calls of {@link #standStill} are in effect. */
  private int stopped;

  /** The threads that can run as soon as the host goes on. */
  private final List<SimulatedThread> held = new ArrayList<>();

  SimulatedHost(String name, OptionalInt server, Scheduler scheduler) {
    super(scheduler.choices.hostKey(name));
    this.name = name;
    this.server = server;
    this.scheduler = scheduler;
    clockRate = scheduler.faults.contains(Fault.CLOCK_SKEW) ? drawClockRate() : 1;
    if (scheduler.faults.contains(Fault.PAUSE)) {
      pauseLater();
    }
  }

  private double drawClockRate() {
    int percent =
        choose(
            ChoiceKind.SKEW,
            RIGHT_CLOCK,
            random -> random.nextInt(SLOWEST_CLOCK, FASTEST_CLOCK + 1));
    return percent / 100.0;
  }

  private int choose(ChoiceKind kind, int usual, ToIntFunction<Random> draw) {
    return scheduler.choices.choose(this, kind, usual, draw);
  }

  /** Moves the calling thread to this host. If the host has crashed, the call never returns. */
  public void adoptCurrentThread() {
    SimulatedThread me = scheduler.running();
    me.host = this;
    if (crashed) {
      SimulatedThread.yieldNow();
      throw new IllegalStateException("a thread is still running on a crashed host");
    }
    RaceDetector.joins(published);
  }

  /** Its server has been constructed, which happens before all that threads do here later. */
  public void publish() {
    published = RaceDetector.published();
  }

  @Nullable SyncObject published() {
    return published;
  }

  /** Stops all its threads for good, wherever they are. */
  public void crash() {
    scheduler
        .threads
        .alive()
        .filter(thread -> thread.host == this)
        .forEach(thread -> RaceDetector.ended(thread.raceState));
    crashed = true;
    held.clear();
  }

  /** The number of its server; empty if it has none. */
  public OptionalInt server() {
    return server;
  }

  /** Such as S1 for a server. */
  @Override
  public String nameForUsers() {
    return server.isPresent() ? "S" + server.getAsInt() : name;
  }

  @Override
  public String toString() {
    return name;
  }

  boolean isCrashed() {
    return crashed;
  }

  /** Whether a runnable thread must wait: until the host goes on, or forever if it has crashed. */
  boolean holds(SimulatedThread thread) {
    boolean standsStill = paused || stopped > 0;
    if (standsStill && !crashed) {
      held.add(thread);
    }
    return standsStill || crashed;
  }

  /**
   * Stops all threads of the calling thread's host as soon as that thread waits for anything.
   *
   * @return lets the host go on; to be called once
   */
  public static Runnable standStill() {
    SimulatedHost host = Simulation.running().running().host;
    if (host == null) {
      return () -> {};
    }
    host.stop();
    return host::resume;
  }

  /** Stops all its threads as soon as they wait for anything, until {@link #resume} is called. */
  public void stop() {
    stopped++;
  }

  /** Takes one {@link #stop} back. */
  public void resume() {
    stopped--;
    release();
  }

  /**
   * Runs code on no host, as the test's own threads do, and so are threads that it starts. If the
   * calling thread's host crashes meanwhile, the thread stops after this code.
   */
  public static <T extends @Nullable Object> T outside(Supplier<T> code) {
    SimulatedThread me = Simulation.running().running();
    SimulatedHost host = me.host;
    me.host = null;
    try {
      return code.get();
    } finally {
      me.host = host;
      if (host != null && host.crashed) {
        SimulatedThread.yieldNow();
      }
    }
  }

  // ---- the clock

  /**
   * Time passes for this host alone: its clock goes ahead, and those of its threads that wait for
   * some time go on so much earlier. Messages take as long as before.
   */
  public void hasten(Duration howMuch) {
    long nanos = howMuch.toNanos();
    aheadNanos += nanos;
    scheduler.timers.hasten(this, real(nanos));
  }

  long read(long nanos) {
    return (clockRate == 1 ? nanos : (long) (nanos * clockRate)) + aheadNanos;
  }

  /** How much virtual time passes while this host's clock advances by the given time. */
  long real(long nanosOnClock) {
    return clockRate == 1 ? nanosOnClock : (long) Math.min(nanosOnClock / clockRate, 1e18);
  }

  // ---- the disk

  /** How long a write takes beyond the usual. */
  long extraWriteNanos() {
    return scheduler.faults.contains(Fault.SLOW_DISK) && scheduler.faultSuspensions == 0
        ? choose(ChoiceKind.SLOW_WRITE, 0, SimulatedHost::drawSlowWriteMs) * NANOS_PER_MS
        : 0;
  }

  private static int drawSlowWriteMs(Random random) {
    return random.nextInt(SLOW_WRITE_ONCE_IN) == 0 ? random.nextInt(1, SLOWEST_WRITE_MS + 1) : 0;
  }

  // ---- pauses

  private void pauseLater() {
    Random random = new Random(scheduler.choices.number(this));
    long nanos = random.nextInt(1, LONGEST_FROM_PAUSE_TO_PAUSE_MS + 1) * NANOS_PER_MS;
    scheduler.timers.after(nanos, this::pause);
  }

  private void pause() {
    if (scheduler.faultSuspensions > 0 && !crashed) {
      pauseLater();
      return;
    }
    int ms = choose(ChoiceKind.PAUSE, 0, random -> random.nextInt(1, LONGEST_PAUSE_MS + 1));
    if (crashed) {
      return;
    }
    if (ms > 0) {
      paused = true;
      scheduler.timers.after(ms * NANOS_PER_MS, this::goOn);
    } else {
      pauseLater();
    }
  }

  private void goOn() {
    if (!crashed) {
      paused = false;
      release();
      pauseLater();
    }
  }

  private void release() {
    if (!crashed && !paused && stopped == 0) {
      List<SimulatedThread> ready = List.copyOf(held);
      held.clear();
      ready.forEach(scheduler.queue::add);
    }
  }
}
