package labkit.simulator;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import labkit.events.LogLine;
import labkit.simulator.StallPoints.Arrival;
import labkit.simulator.StallPoints.Place;
import labkit.simulator.StallPoints.Step;
import org.jspecify.annotations.Nullable;

/**
 * Holds up one thread at a {@link StallPoint}, while everything else goes on. That exposes code
 * which checks something in one critical section and acts on it in the next.
 *
 * <p>Points are numbered in the order in which they are reached. Counting them does not affect a
 * run, so one run without a stall finds the points, and a rerun can stall at any of them.
 *
 * <p>Threading: used by the scheduler and the running simulated thread, which never run at once.
 */
public final class ThreadStall {

  /** Long enough for a few elections. A scenario that waits for the stalled thread then goes on. */
  private static final Duration MAX_STALL = Duration.ofSeconds(3);

  /** Shorter, because a held lock can freeze a whole server, and any script line that calls it. */
  private static final Duration MAX_STALL_IN_LOCK = Duration.ofSeconds(1);

  /** Ample time for a thread to get out of a critical section. */
  private static final Duration TIME_TO_UNLOCK = Duration.ofMillis(5);

  /**
   * What a run found.
   *
   * @param points all of them, unless the run was to stall at one
   * @param stall which thread was held, where and when; empty if none was
   */
  public record Summary(List<StallPoint> points, Optional<String> stall) {
    public static final Summary NONE = new Summary(List.of(), Optional.empty());
  }

  /** Where a thread was held. */
  private record Spot(OptionalInt server, Place place) {}

  private final StallPoints points;
  private final int selectedPoint;
  private final Consumer<String> announcer;
  private OptionalInt watchedServer = OptionalInt.empty();
  private @Nullable SimulatedThread held;
  private @Nullable String description;
  private @Nullable Spot firstSpot;
  private @Nullable Duration repeatTime;
  private OptionalLong endNanos = OptionalLong.empty();

  private ThreadStall(Set<String> packages, int selectedPoint, Consumer<String> announcer) {
    points = new StallPoints(packages, selectedPoint);
    this.selectedPoint = selectedPoint;
    this.announcer = announcer;
  }

  /**
   * Prepares the current run for a stall.
   *
   * @param packages the packages in whose code a thread may stall
   * @param point where to stall, counting from 1; 0 to only count the points
   * @param announcer is told when the stall begins and ends
   */
  public static ThreadStall install(Set<String> packages, int point, Consumer<String> announcer) {
    ThreadStall stall = new ThreadStall(packages, point, announcer);
    Simulation.scheduler().stall = stall;
    return stall;
  }

  /** What the current run has found so far, for reporting a run that will never return. */
  public static Summary summarySoFar() {
    Scheduler scheduler = Simulation.schedulerOrNull();
    return summaryOf(scheduler == null ? null : scheduler.stall);
  }

  static Summary summaryOf(@Nullable ThreadStall stall) {
    return stall == null
        ? Summary.NONE
        : new Summary(stall.points.found(), Optional.ofNullable(stall.description));
  }

  /** Whether the current run is holding a thread. */
  public static boolean isInProgress() {
    return heldThread().isPresent();
  }

  public static Optional<InspectedThread> heldThread() {
    ThreadStall stall = Simulation.scheduler().stall;
    return Optional.ofNullable(stall == null ? null : stall.held);
  }

  /** How long the current run has held no thread; empty if it never has. */
  public static Optional<Duration> timeSinceLast() {
    ThreadStall stall = Simulation.scheduler().stall;
    if (isInProgress()) {
      return Optional.of(Duration.ZERO);
    }
    return stall == null || stall.endNanos.isEmpty()
        ? Optional.empty()
        : Optional.of(Duration.ofNanos(Simulation.nanosSinceStart() - stall.endNanos.getAsLong()));
  }

  /** Holds the next thread that gets to where the current run has held one, if it has. */
  public static void repeat(Duration time) {
    ThreadStall stall = Simulation.scheduler().stall;
    if (stall != null && stall.firstSpot != null) {
      stall.watchedServer = stall.firstSpot.server;
      stall.repeatTime = time;
    }
  }

  /** Looks for points on this server. Places that were reached before count again. */
  public void watch(int server) {
    if (description == null) {
      watchedServer = OptionalInt.of(server);
      points.forgetVisitors();
    }
  }

  /** Stops looking for points, and releases the held thread, if any. */
  public void end() {
    watchedServer = OptionalInt.empty();
    SimulatedThread thread = held;
    held = null;
    if (thread != null) {
      description += thread.isAlive() ? " to " + now() : " until its server crashed";
      endNanos = OptionalLong.of(Simulation.nanosSinceStart());
      Simulation.scheduler().queue.add(thread);
      SimulatedThread script = Simulation.scheduler().runningOrNull();
      if (script != null && isExtraStallInLock(thread)) {
        // Lets the thread leave its critical section before the script can crash its server.
        script.pause(TIME_TO_UNLOCK.toNanos());
      }
    }
  }

  private boolean isExtraStallInLock(SimulatedThread thread) {
    return selectedPoint >= StallPoint.FIRST_EXTRA && thread.heldLocks.hasUserLock();
  }

  /** Whether the scheduler must leave this runnable thread alone. */
  boolean isHolding(SimulatedThread thread) {
    return held == thread;
  }

  /** Called by the running thread, which may be held before this returns. */
  void before(Step step, SimulatedThread thread) {
    if (tryHold(step, thread, thread)) {
      SimulatedThread.yieldNow();
      held = null; // in case the thread was pinned, and could not yield
      announcer.accept("the stalled thread resumes");
    }
  }

  /** Called by the running thread, before the new one first becomes runnable. */
  void beforeStart(SimulatedThread parent, SimulatedThread child) {
    boolean _ = tryHold(Step.START_THREAD, parent, child);
  }

  /** Marks the target as held, if the running thread has reached the selected point. */
  private boolean tryHold(Step step, SimulatedThread running, SimulatedThread target) {
    if (watchedServer.isEmpty()
        || !watchedServer.equals(running.server())
        || !running.isPreemptible()) {
      return false;
    }
    Arrival arrival = points.locate(running, step).orElse(null);
    if (arrival == null) {
      return false;
    }
    Spot spot = new Spot(running.server(), arrival.place());
    Duration limit = repeatTime;
    if (limit != null) {
      if (!spot.equals(firstSpot)) {
        return false;
      }
      description += ", and another from " + now();
    } else {
      if (points.count(running, arrival).filter(it -> it.number() == selectedPoint).isEmpty()) {
        return false;
      }
      firstSpot = spot;
      description = "%s is held at %s from %s".formatted(nameOf(target), arrival.describe(), now());
      limit = isExtraStallInLock(target) ? MAX_STALL_IN_LOCK : MAX_STALL;
    }
    watchedServer = OptionalInt.empty();
    announcer.accept(nameOf(target) + " stalls at " + arrival.describe());
    held = target;
    Simulation.scheduler().timers.runAfter(limit.toNanos(), this::end);
    return true;
  }

  private static String nameOf(SimulatedThread thread) {
    return "a thread of S" + thread.server().orElseThrow();
  }

  private static String now() {
    return LogLine.shortSeconds(Simulation.nanosSinceStart());
  }
}
