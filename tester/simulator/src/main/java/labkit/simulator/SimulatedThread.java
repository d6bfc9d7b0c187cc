package labkit.simulator;

import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import labkit.UserCode;
import labkit.events.Caller;
import labkit.events.ThreadSentence.ServerThread;
import labkit.simulator.hooks.Actor;
import labkit.simulator.hooks.HeldLocks;
import labkit.simulator.hooks.InitializerHooks;
import labkit.simulator.hooks.JdkInternals;
import labkit.simulator.hooks.RaceDetector;
import labkit.simulator.hooks.ThreadState;
import org.jspecify.annotations.Nullable;

/**
 * A thread of a simulation. It is also the scheduler of its one virtual thread: when that thread
 * can go on, the JDK submits its continuation here.
 */
final class SimulatedThread extends RunQueue.Queued implements Executor, Actor, WaitGraph.Node {

  private static final int NOT_ASKED = -1;

  private final Scheduler scheduler;
  private final Thread thread;

  /** Counted from 1 in the order of the starts: the same in each run of a seed. */
  private final int number;

  /** The platform thread in whose place this one runs, which the code under test knows. */
  private final @Nullable Thread original;

  /** Where it runs; null: on no server, but on behalf of the test. */
  @Nullable SimulatedHost host;

  final KitCalls calls;
  final HeldLocks held = new HeldLocks(this);

  /** Tells whether the thread only polls. */
  final PollingDetector polling = new PollingDetector();

  /** Its state in the race detector; null if races are not looked for. */
  final @Nullable ThreadState raceState;

  /** When it last stopped running. */
  private long stoppedNanos;

  /** Where others wait for its end; null if none ever has. */
  private @Nullable CountDownLatch end;

  private @Nullable Runnable continuation;
  private boolean isLookedAt;

  /** The JVM has told it to try again to enter the monitor that it wants. */
  private volatile boolean isFree;

  private long pauseNanos = NOT_ASKED;
  private boolean isPreempted;

  SimulatedThread(Scheduler scheduler, Thread thread, int number, @Nullable Thread original) {
    super(scheduler.chooser().childKey());
    this.scheduler = scheduler;
    this.thread = thread;
    this.number = number;
    this.original = original;
    calls = new KitCalls(this, scheduler);
    SimulatedThread parent = scheduler.runningOrNull();
    host = parent == null ? null : parent.host;
    raceState = RaceDetector.started(parent == null ? null : parent.raceState, held);
  }

  /**
   * The thread has yielded, or what it waited for has come.
   *
   * <p>Threading: the thread of the simulation, or one of the JVM's if a monitor was released.
   */
  @Override
  public void execute(Runnable newContinuation) {
    if (JdkInternals.isStopped(thread)) {
      continuation = newContinuation;
      isFree = true;
      return;
    }
    if (isLookedAt) {
      return; // the JDK submits it again after each stack trace
    }
    continuation = newContinuation;
    long pause = pauseNanos;
    pauseNanos = NOT_ASKED;
    if (pause > 0) {
      if (!isPreempted) {
        polling.hasWaited(scheduler.timers.nowNanos());
      }
      scheduler.timers.after(pause, () -> scheduler.queue.add(this), hostThatWaits());
      return;
    }
    if (pause == NOT_ASKED && scheduler.runningOrNull() == this) {
      polling.hasYielded(scheduler.timers.nowNanos());
      scheduler.queue.hasYielded(this);
    } else if (pause == NOT_ASKED) {
      polling.hasWaited(scheduler.timers.nowNanos());
    }
    scheduler.queue.add(this);
  }

  /** The host whose time passes while this thread waits; null: only the network's. */
  @Nullable SimulatedHost hostThatWaits() {
    return calls.isInNetwork() ? null : host;
  }

  /** The running thread waits until this one has ended, for so long at most; zero: forever. */
  void awaitEnd(long millis) throws InterruptedException {
    if (thread.isAlive()) {
      end = end == null ? new CountDownLatch(1) : end;
      if (millis == 0) {
        end.await();
      } else {
        boolean _ = end.await(millis, TimeUnit.MILLISECONDS);
      }
    }
    RaceDetector.joined(raceState);
  }

  /** Runs the thread until it waits, yields or ends. */
  void run() {
    Runnable next = continuation;
    if (next != null) {
      RaceDetector.resumed(raceState);
      next.run();
      RaceDetector.resumed(null);
    }
    if (raceState != null && thread.getState() == Thread.State.TERMINATED) {
      RaceDetector.ended(raceState);
    }
    if (end != null && !thread.isAlive()) {
      end.countDown();
    }
    stoppedNanos = scheduler.timers.nowNanos();
  }

  long stoppedNanos() {
    return stoppedNanos;
  }

  // ---- locks

  /** Whether the JVM has told it to try again since this was last asked. */
  boolean isFreedByJvm() {
    boolean wasFree = isFree;
    if (wasFree) {
      isFree = false;
    }
    return wasFree;
  }

  /** The monitor that it waits to enter; null: none. */
  SimulatedLocks.@Nullable Monitor wantedMonitor() {
    return LockSupport.getBlocker(thread) instanceof SimulatedLocks.Monitor monitor
        ? monitor
        : null;
  }

  /** Who holds the lock of java.util.concurrent that it waits for; null for a latch, too. */
  @Nullable Thread ownerOfWantedLock() {
    return LockSupport.getBlocker(thread) instanceof AbstractOwnableSynchronizer lock
        ? JdkInternals.ownerOf(lock)
        : null;
  }

  // ---- what it does while it is the running thread

  /**
   * Suspends it.
   *
   * @param nanos when it can run again; zero: when the schedule chooses it
   * @return whether it was possible
   */
  private boolean yieldOnce(long nanos) {
    pauseNanos = nanos;
    yieldNow();
    boolean couldNot = pauseNanos != NOT_ASKED;
    pauseNanos = NOT_ASKED;
    return !couldNot;
  }

  /** Time passes for it, and others go on meanwhile. */
  void pause(long nanos) {
    if (!yieldOnce(nanos)) {
      scheduler.timers.advance(nanos);
    }
  }

  /**
   * Others go on in the middle of what it does, if the seed says so. This does not count as
   * waiting.
   *
   * @return whether it has lost its turn
   */
  boolean mayBePreempted() {
    if (InitializerHooks.initializerDepth() > 0) {
      return false;
    }
    long nanos = scheduler.queue.preemptionNanos(this);
    if (nanos == RunQueue.NOT_PREEMPTED) {
      return false;
    }
    isPreempted = true;
    yieldOnce(nanos);
    isPreempted = false;
    return true;
  }

  /** Lets the running thread yield. */
  @SuppressWarnings("ThreadPriorityCheck") // a simulated thread always yields
  static void yieldNow() {
    Thread.yield();
  }

  // ---- what others ask

  @Override
  public OptionalInt server() {
    return host == null ? OptionalInt.empty() : host.server();
  }

  @Override
  public long nanosSinceStart() {
    return scheduler.timers.sinceStartNanos();
  }

  /** Whether it could run, and is not in a busy loop. */
  boolean isAboutToGoOn() {
    return thread.getState() == Thread.State.RUNNABLE && !polling.isInBusyLoop();
  }

  /** Where it is in the user's code. */
  String place() {
    return UserCode.innermostIn(stackTrace()).orElse("its entry point");
  }

  @Override
  public String at() {
    return " at " + place();
  }

  @Override
  public ServerThread inSentence() {
    return new ServerThread(server().orElse(Caller.TESTER), name(), toString());
  }

  @Override
  String placeOfChoice() {
    return scheduler.runningOrNull() == this
        ? UserCode.innermostIn(stackTrace()).orElse("") // none if the kit makes the choice
        : place();
  }

  /** Its stack trace. Taking it does not affect the simulation. */
  StackTraceElement[] stackTrace() {
    isLookedAt = true;
    try {
      return thread.getStackTrace();
    } finally {
      isLookedAt = false;
    }
  }

  /** Whether it waits for something other than a lock. */
  boolean isWaitingForResult() {
    return (thread.getState() == Thread.State.WAITING
            || thread.getState() == Thread.State.TIMED_WAITING)
        && wantedMonitor() == null
        && ownerOfWantedLock() == null;
  }

  @Override
  String message() {
    return calls.message();
  }

  boolean isAlive() {
    return thread.isAlive() && (host == null || !host.isCrashed());
  }

  @Override
  public int number() {
    return number;
  }

  /** The virtual thread itself. */
  Thread thread() {
    return thread;
  }

  /** The thread object that the code under test knows. */
  Thread known() {
    return original == null ? thread : original;
  }

  /** Identity hashes are all the same here (build/sim.args): a map would search like a list. */
  @Override
  public int hashCode() {
    return number;
  }

  @Override
  public String name() {
    // The kit names a handler's thread after its host, which reports name beside it.
    return calls.served() == null ? givenName() : "handler";
  }

  private String givenName() {
    return thread.getName().isEmpty() ? "thread-" + number : thread.getName();
  }

  @Override
  public String nameForUsers() {
    return host == null ? givenName() : givenName() + " of " + host.nameForUsers();
  }

  @Override
  public String toString() {
    String name = givenName();
    return host == null || name.contains(host.toString()) ? name : name + " of " + host;
  }
}
