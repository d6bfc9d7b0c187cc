package labkit.simulator;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import labkit.events.Caller;
import labkit.events.ThreadNames;
import labkit.events.ThreadPosition;
import labkit.events.ThreadSentence.ServerThread;
import labkit.simulator.hooks.HeldLocks;
import labkit.simulator.hooks.InitializerHooks;
import labkit.simulator.hooks.JdkInternals;
import labkit.simulator.hooks.RaceDetector;
import labkit.simulator.hooks.ThreadState;
import labkit.usercode.UserCode;
import org.jspecify.annotations.Nullable;

/**
 * The simulator's state for one virtual thread. It is also that thread's JDK scheduler: whenever
 * the thread becomes runnable, the JDK submits its continuation here.
 */
final class SimulatedThread extends RunQueue.Entry
    implements Executor, InspectedThread, WaitGraph.Node {

  private static final int NO_PAUSE_REQUESTED = -1;

  private final Scheduler scheduler;
  private final Thread thread;

  /** The thread's position in start order, from 1. The same in every run of a seed. */
  private final int number;

  /** The platform thread that this virtual thread runs in place of, if any. */
  private final @Nullable Thread platformThread;

  /** The simulated machine that the thread runs on; null for one of the test's own threads. */
  @Nullable SimulatedHost host;

  final KitCalls kitCalls; // its calls to the network, ApplyChannel and Persister
  final HeldLocks heldLocks = new HeldLocks(this);
  final PollingDetector polling = new PollingDetector();

  /** Null if race detection is off. */
  final @Nullable ThreadState raceState;

  /** Whether the thread is doing {@link UntimedWork}. */
  boolean isUntimed;

  /** Whether it has returned from Raft's start(), and called no collection since. */
  boolean hasJustCalledStart;

  /** The thread that it is joining without a timeout, if any. */
  @Nullable SimulatedThread joined;

  /** When the thread last stopped running. */
  private long lastRanNanos;

  /** Created only once, because without C2 a capturing lambda is slow to allocate. */
  private final Runnable enqueue;

  /** Created by the first {@link #join}. */
  private @Nullable CountDownLatch terminationLatch;

  private @Nullable Object attachment;

  private @Nullable Runnable continuation;
  private boolean isTakingStackTrace;

  /** Whether the JVM has woken the thread to retry a real (not simulated) monitor. */
  private volatile boolean isUnblocked;

  /** How long {@link #tryYield} asked to pause. {@link #execute} consumes the request. */
  private long pauseNanos = NO_PAUSE_REQUESTED;

  /** Whether the requested pause is a preemption, as opposed to a wait for the network or disk. */
  private boolean isPreempted;

  SimulatedThread(Scheduler scheduler, Thread thread, int number, @Nullable Thread platformThread) {
    super(scheduler.chooser().nextChildKey()); // identifies this thread's random choices
    this.scheduler = scheduler;
    this.thread = thread;
    this.number = number;
    this.platformThread = platformThread;
    kitCalls = new KitCalls(this, scheduler);
    enqueue = () -> scheduler.queue.add(this);
    SimulatedThread parent = scheduler.runningOrNull();
    host = parent == null ? null : parent.host;
    raceState = RaceDetector.onThreadStart(parent == null ? null : parent.raceState, heldLocks);
  }

  /**
   * Called by the JDK when the thread has yielded or become runnable. Runs on the scheduler's
   * thread, or on a JVM thread after a real monitor is released.
   */
  @Override
  public void execute(Runnable newContinuation) {
    if (JdkInternals.isBlockedOnMonitor(thread)) {
      continuation = newContinuation;
      isUnblocked = true;
      return;
    }
    if (isTakingStackTrace) {
      return; // the JDK resubmits the continuation after each stack trace
    }
    continuation = newContinuation;
    if (scheduler.stall != null && scheduler.stall.isHolding(this)) {
      return;
    }
    long pause = pauseNanos;
    pauseNanos = NO_PAUSE_REQUESTED;
    if (pause > 0) {
      if (!isPreempted) {
        polling.onWait(scheduler.timers.nowNanos());
      }
      scheduler.timers.runAfter(pause, enqueue, clockHost());
      return;
    }
    if (pause == NO_PAUSE_REQUESTED && scheduler.runningOrNull() == this) {
      // The code under test yielded, or its loop was forced to.
      polling.onYield(scheduler.timers.nowNanos());
      scheduler.queue.demote(this);
    } else if (pause == NO_PAUSE_REQUESTED) {
      // The thread has just started or been woken.
      polling.onWait(scheduler.timers.nowNanos());
    }
    scheduler.queue.add(this);
  }

  /** The machine whose clock times the current wait; null for a network delay or a test thread. */
  @Nullable SimulatedHost clockHost() {
    return kitCalls.isInNetwork() ? null : host;
  }

  /** Blocks the running thread until this one ends. A timeout of zero means forever. */
  void join(long millis) throws InterruptedException {
    if (thread.isAlive()) {
      terminationLatch = terminationLatch == null ? new CountDownLatch(1) : terminationLatch;
      if (millis == 0) {
        SimulatedThread waiter = scheduler.running();
        waiter.joined = this;
        try {
          terminationLatch.await();
        } finally {
          waiter.joined = null;
        }
      } else {
        boolean _ = terminationLatch.await(millis, TimeUnit.MILLISECONDS);
      }
    }
    RaceDetector.onJoin(raceState);
  }

  /** Runs the thread until it blocks, yields or ends. */
  void run() {
    Runnable next = continuation;
    if (next != null) {
      RaceDetector.setRunning(raceState);
      next.run();
      RaceDetector.setRunning(null);
    }
    if (raceState != null && thread.getState() == Thread.State.TERMINATED) {
      RaceDetector.onThreadEnd(raceState);
    }
    if (terminationLatch != null && !thread.isAlive()) {
      terminationLatch.countDown();
    }
    lastRanNanos = scheduler.timers.nowNanos();
  }

  @Override
  public <T> T attachment(Class<T> type, IntFunction<T> fromThreadNumber) {
    if (attachment == null) {
      attachment = fromThreadNumber.apply(number);
    }
    return type.cast(attachment);
  }

  @Override
  public long idleSinceNanos() {
    return lastRanNanos - Timers.START_NANOS;
  }

  long lastRanNanos() {
    return lastRanNanos;
  }

  // ---- Locks

  /** Whether the JVM has unblocked the thread since the last call. */
  boolean consumeUnblocked() {
    boolean wasUnblocked = isUnblocked;
    if (wasUnblocked) {
      isUnblocked = false;
    }
    return wasUnblocked;
  }

  /** The simulated monitor that the thread is waiting to enter, if any. */
  SimulatedMonitors.@Nullable Monitor blockingMonitor() {
    return LockSupport.getBlocker(thread) instanceof SimulatedMonitors.Monitor monitor
        ? monitor
        : null;
  }

  @Override
  public @Nullable Object blocker() {
    SimulatedMonitors.Monitor monitor = blockingMonitor();
    return monitor == null ? LockSupport.getBlocker(thread) : monitor.object;
  }

  /** The owner of the java.util.concurrent lock that blocks the thread. A latch has no owner. */
  @Nullable Thread blockingLockOwner() {
    return LockSupport.getBlocker(thread) instanceof AbstractOwnableSynchronizer lock
        ? JdkInternals.ownerOf(lock)
        : null;
  }

  // ---- Called by the thread itself

  /**
   * Suspends the thread.
   *
   * @param nanos how long until it is runnable again; zero to rejoin the run queue at once
   * @return false if the thread is pinned to its carrier and cannot yield
   */
  private boolean tryYield(long nanos) {
    pauseNanos = nanos;
    yieldNow();
    boolean wasPinned = pauseNanos != NO_PAUSE_REQUESTED;
    pauseNanos = NO_PAUSE_REQUESTED;
    return !wasPinned;
  }

  /** Lets virtual time pass while other threads run, or just advances it if pinned. */
  void pause(long nanos) {
    if (!tryYield(nanos)) {
      scheduler.timers.advance(nanos);
    }
  }

  boolean isPreemptible() {
    return !isUntimed && InitializerHooks.initializerDepth() == 0;
  }

  /** Returns whether the schedule chose to preempt the thread here. If so, it tries to yield. */
  boolean tryPreempt() {
    if (!isPreemptible()) {
      return false;
    }
    long nanos = scheduler.queue.decidePreemption(this);
    if (nanos == RunQueue.NOT_PREEMPTED) {
      return false;
    }
    isPreempted = true;
    tryYield(nanos);
    isPreempted = false;
    return true;
  }

  @SuppressWarnings("ThreadPriorityCheck") // a simulated thread always yields
  static void yieldNow() {
    Thread.yield();
  }

  // ---- Queries

  @Override
  public OptionalInt server() {
    return host == null ? OptionalInt.empty() : host.server();
  }

  @Override
  public long nanosSinceRunStart() {
    return scheduler.timers.sinceStartNanos();
  }

  /** Whether the thread is runnable and not in a busy loop. */
  boolean canMakeProgress() {
    return thread.getState() == Thread.State.RUNNABLE && !polling.isInBusyLoop();
  }

  String userCodeLocation() {
    return UserCode.innermostLine(stackTrace()).orElse("its entry point");
  }

  @Override
  public ServerThread asServerThread() {
    return new ServerThread(server().orElse(Caller.TESTER), name(), toString());
  }

  @Override
  protected String sourceLocation() {
    return scheduler.runningOrNull() == this
        ? UserCode.innermostLine(stackTrace()).orElse("") // empty if only kit code is running
        : userCodeLocation();
  }

  /** Takes a stack trace without affecting the simulation. */
  @Override
  public StackTraceElement[] stackTrace() {
    isTakingStackTrace = true;
    try {
      return thread.getStackTrace();
    } finally {
      isTakingStackTrace = false;
    }
  }

  @Override
  public Optional<ThreadPosition> waitingPosition() {
    return ThreadPositions.ofWaiter(this);
  }

  @Override
  public boolean canWake() {
    return SpuriousWakeups.canWake(this);
  }

  @Override
  public void wake() throws InterruptedException {
    SpuriousWakeups.wake(this);
  }

  @Override
  public boolean isWaitingForResult() {
    return (thread.getState() == Thread.State.WAITING
            || thread.getState() == Thread.State.TIMED_WAITING)
        && blockingMonitor() == null
        && blockingLockOwner() == null;
  }

  @Override
  protected String currentRpc() {
    return kitCalls.currentRpc();
  }

  @Override
  public boolean isAlive() {
    return thread.isAlive() && (host == null || !host.isCrashed());
  }

  @Override
  public int number() {
    return number;
  }

  Thread thread() {
    return thread;
  }

  /** The Thread object that the code under test sees. */
  Thread visibleThread() {
    return platformThread == null ? thread : platformThread;
  }

  /** Overridden because all identity hashes are 1 in this JVM, which would make lookups linear. */
  @Override
  @SuppressWarnings("EqualsHashCode")
  public int hashCode() {
    return number;
  }

  @Override
  public String name() {
    // An RPC handler's thread name only repeats its host, which reports already mention.
    return kitCalls.servedRpc() == null ? threadName() : "handler";
  }

  private String threadName() {
    return thread.getName().isEmpty() ? ThreadNames.unnamed(number) : thread.getName();
  }

  @Override
  public String displayName() {
    return host == null ? threadName() : threadName() + " of " + host.displayName();
  }

  @Override
  public String toString() {
    String name = threadName();
    return host == null || name.contains(host.toString()) ? name : name + " of " + host;
  }
}
