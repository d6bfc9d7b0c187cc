package labkit.simulator;

import java.lang.StackWalker.StackFrame;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import labkit.Lab;
import org.jspecify.annotations.Nullable;

/**
 * Holds up one thread just before it synchronizes, while everything else goes on. That exposes code
 * which checks something in one critical section and acts on it in the next.
 *
 * <p>A <em>point</em> is a thread's first arrival at a place in the solution's code. Points are
 * numbered in the order in which they are reached. Counting them does not affect a run, so one run
 * without a stall finds the points, and a rerun can stall at any of them.
 *
 * <p>Threading: used by the scheduler and the running simulated thread, which never run at once.
 */
public final class ThreadStall {

  /** Long enough for a few elections. A scenario that waits for the stalled thread then goes on. */
  private static final Duration MAX_STALL = Duration.ofSeconds(3);

  /** Two concurrent calls can fare differently, but further ones rarely add anything. */
  private static final int THREADS_PER_PLACE = 2;

  /** A synchronized getter is a different place for each of its callers. */
  private static final int FRAMES_PER_PLACE = 2;

  private static final StackWalker WALKER = StackWalker.getInstance();

  private static @Nullable ThreadStall latest;

  /**
   * What a run found.
   *
   * @param places the place of each point, in order
   * @param stall which thread was held, where and when; empty if none was
   */
  public record Summary(List<String> places, Optional<String> stall) {}

  /** Where a thread was held. */
  private record Spot(OptionalInt server, List<String> instructions) {}

  private final Set<String> packages;
  private final int selectedPoint;
  private final Consumer<String> announcer;
  private final List<String> places = new ArrayList<>();
  private final Map<List<String>, Set<Integer>> visitorsByPlace = new HashMap<>();
  private OptionalInt watchedServer = OptionalInt.empty();
  private @Nullable SimulatedThread held;
  private @Nullable String description;
  private @Nullable Spot firstSpot;
  private @Nullable Duration repeatTime;
  private OptionalLong endNanos = OptionalLong.empty();

  private ThreadStall(Set<String> packages, int selectedPoint, Consumer<String> announcer) {
    this.packages = packages;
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
    latest = stall;
    return stall;
  }

  public static void forgetLatest() {
    latest = null;
  }

  /** The summary of the last run that was prepared for a stall. */
  public static Summary latestSummary() {
    ThreadStall stall = latest;
    return stall == null
        ? new Summary(List.of(), Optional.empty())
        : new Summary(List.copyOf(stall.places), Optional.ofNullable(stall.description));
  }

  /** Whether the current run is holding a thread. */
  public static boolean isInProgress() {
    ThreadStall stall = Simulation.scheduler().stall;
    return stall != null && stall.held != null;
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
      visitorsByPlace.clear();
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
    }
  }

  /** Whether the scheduler must leave this runnable thread alone. */
  boolean isHolding(SimulatedThread thread) {
    return held == thread;
  }

  void beforeSync(SimulatedThread thread) {
    if (watchedServer.isEmpty()
        || !watchedServer.equals(thread.server())
        || !thread.isPreemptible()) {
      return;
    }
    List<StackFrame> frames = framesOf(thread);
    // One line can synchronize several times, so a place is identified by its instructions.
    List<String> key =
        frames.stream()
            .map(it -> it.getClassName() + "." + it.getMethodName() + "@" + it.getByteCodeIndex())
            .toList();
    if (repeatTime != null) {
      if (new Spot(thread.server(), key).equals(firstSpot)) {
        description += ", and another from " + now();
        hold(thread, describe(frames), repeatTime);
      }
      return;
    }
    Set<Integer> visitors = visitorsByPlace.computeIfAbsent(key, _ -> new HashSet<>());
    if (!frames.isEmpty() && visitors.size() < THREADS_PER_PLACE && visitors.add(thread.number())) {
      String place = describe(frames);
      places.add(place);
      if (places.size() == selectedPoint) {
        firstSpot = new Spot(thread.server(), key);
        description = "%s is held at %s from %s".formatted(nameOf(thread), place, now());
        hold(thread, place, MAX_STALL);
      }
    }
  }

  private void hold(SimulatedThread thread, String place, Duration limit) {
    watchedServer = OptionalInt.empty();
    announcer.accept(nameOf(thread) + " stalls at " + place);
    held = thread;
    Simulation.scheduler().timers.runAfter(limit.toNanos(), this::end);
    SimulatedThread.yieldNow();
    held = null; // in case the thread was pinned, and could not yield
    announcer.accept("the stalled thread resumes");
  }

  private static String nameOf(SimulatedThread thread) {
    return "a thread of S" + thread.server().orElseThrow();
  }

  private static String now() {
    return String.format(Locale.ROOT, "%.3f s", Simulation.nanosSinceStart() / 1e9);
  }

  /** Where the thread is in the solution's code; empty if it should not stall there. */
  private List<StackFrame> framesOf(SimulatedThread thread) {
    List<StackFrame> frames = WALKER.walk(all -> all.dropWhile(ThreadStall::isSimulator).toList());
    List<StackFrame> own = frames.stream().filter(this::isOwn).toList();
    // The script itself calls getState(), and could not go on without the result.
    if (own.isEmpty() || own.getLast().getMethodName().equals("getState")) {
      return List.of();
    }
    // Inside a critical section nothing can change, except the state of a layer below.
    if (thread.heldLocks.hasUserLock() && isOwn(frames.getFirst())) {
      return List.of();
    }
    return own.subList(0, Math.min(own.size(), FRAMES_PER_PLACE));
  }

  /** A synchronized method locks before its first line, so its frame has no line number yet. */
  private static String describe(List<StackFrame> own) {
    return own.stream()
        .filter(frame -> frame.getLineNumber() > 0)
        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
        .reduce((inner, outer) -> inner + " (called from " + outer + ")")
        .orElse("the start of " + own.getFirst().getMethodName() + "()");
  }

  private static boolean isSimulator(StackFrame frame) {
    return frame.getClassName().startsWith("labkit.simulator.");
  }

  private boolean isOwn(StackFrame frame) {
    String name = frame.getClassName();
    return packages.contains(name.substring(0, Math.max(0, name.indexOf('.'))))
        && !Lab.isScriptClass(name);
  }
}
