package labkit.simulator;

import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import java.util.Optional;
import java.util.Vector;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import labkit.simulator.StallPoints.Step;
import labkit.simulator.choices.ChoiceKind;
import labkit.simulator.hooks.HookHandler;
import labkit.simulator.hooks.InitializerHooks;
import labkit.simulator.hooks.JdkInternals;
import labkit.simulator.hooks.KitMethod;
import labkit.simulator.hooks.ThreadState;
import labkit.simulator.rewriting.StaticState;
import labkit.usercode.Standalone;
import org.jspecify.annotations.Nullable;

/**
 * Implements the hooks, which rewritten code calls, for simulated threads; {@link HookHandler}
 * documents each one. A <em>twin</em> is the virtual thread that runs in place of a platform
 * thread.
 */
final class SimulationHookHandler extends HookHandler {

  /** Starts the name of each thread that stands in for one of the common pool's. */
  static final String COMMON_POOL_PREFIX = "ForkJoinPool.commonPool-";

  /** Above the IDs of real threads, because the JVM identifies a monitor's owner by thread ID. */
  private static final long FIRST_THREAD_ID = 1_000_000;

  private static final long JVM_CHOOSES_ID = 0;

  /** Several tries make preemption likely right before an unlocked access to shared state. */
  private static final int PREEMPTION_TRIES_PER_SHARED_ACCESS = 8;

  /** A test library that reads the clock this often is spinning, as Mockito's timeout() does. */
  private static final int MAX_LIBRARY_CLOCK_READS_PER_MS = 20;

  /** So many that only a thread that spins on the clock gets there. */
  private static final int MAX_CLOCK_READS_PER_INSTANT = 100_000;

  private static final long CLOCK_SPIN_NANOS = 1000;

  private static final int WAITS_PER_SPURIOUS_WAKEUP = 8;

  private static final long NANOS_PER_MS = 1_000_000;

  private final Scheduler scheduler;
  private final SimulatedMonitors monitors;
  private final SimulatedThreads threads;
  private final StaticState statics;
  private final SimulationOptions.Preemption preemption;

  /** Keeps the targets of weak references alive, so that garbage collection cannot affect a run. */
  private final List<@Nullable Object> retainedReferents = new ArrayList<>();

  private long lastThreadId = FIRST_THREAD_ID;
  private @Nullable Thread platformThreadBeingStarted;
  private long lastLibraryClockReadMs;
  private int readsInSameMs;
  private long lastClockReadNanos;
  private int readsAtSameInstant;

  SimulationHookHandler(
      Scheduler scheduler, StaticState statics, SimulationOptions.Preemption preemption) {
    this.scheduler = scheduler;
    this.statics = statics;
    this.preemption = preemption;
    monitors = new SimulatedMonitors(scheduler);
    threads = scheduler.threads;
  }

  /**
   * The JDK's own clock reads take no virtual time. But SynchronousQueue and others spin through
   * the last microsecond of a timeout instead of parking, so the clock must move eventually.
   */
  @Override
  public long nanoTime() {
    if (scheduler.runningOrNull() != null) {
      long now = scheduler.timers.nowNanos();
      readsAtSameInstant = now == lastClockReadNanos ? readsAtSameInstant + 1 : 0;
      lastClockReadNanos = now;
      if (readsAtSameInstant >= MAX_CLOCK_READS_PER_INSTANT) {
        scheduler.timers.advance(CLOCK_SPIN_NANOS);
      }
    }
    return scheduler.readClock();
  }

  @Override
  public long elapsedNanos() {
    return scheduler.timers.nowNanos();
  }

  /** Each read must see a later time, because solutions derive client IDs from the clock. */
  @Override
  public void onClockRead() {
    if (scheduler.runningOrNull() != null) {
      scheduler.timers.advance(OperationCosts.CLOCK_READ_NANOS);
    }
  }

  @Override
  public void beforeTestLibraryReadsClock() {
    long nowMs = scheduler.timers.nowNanos() / NANOS_PER_MS;
    readsInSameMs = nowMs == lastLibraryClockReadMs ? readsInSameMs + 1 : 0;
    if (readsInSameMs >= MAX_LIBRARY_CLOCK_READS_PER_MS) {
      scheduler.running().pause(NANOS_PER_MS);
    }
    lastLibraryClockReadMs = scheduler.timers.nowNanos() / NANOS_PER_MS;
  }

  @Override
  public long randomLong() {
    return scheduler.choices.nextRandom(scheduler.chooser());
  }

  // ---- Preemption points

  @Override
  public void onBackEdge() {
    if (InitializerHooks.initializerDepth() > 0 || scheduler.running().isUntimed) {
      return;
    }
    scheduler.timers.advance(OperationCosts.LOOP_ITERATION_NANOS);
    if (scheduler.running().polling.countIteration()) {
      SimulatedThread.yieldNow();
    }
  }

  @Override
  public void maybeYieldBeforeSync() {
    maybeYieldBefore(Step.SYNC);
  }

  @Override
  public void maybeYieldBeforeInertSync() {
    maybeYieldBefore(Step.INERT_SYNC);
  }

  @Override
  public void maybeYieldBeforeMonitor(@Nullable Object monitor) {
    boolean isReentry = scheduler.stall != null && scheduler.running().heldLocks.contains(monitor);
    maybeYieldBefore(isReentry ? Step.INERT_SYNC : Step.SYNC);
  }

  private void maybeYieldBefore(Step step) {
    SimulatedThread me = scheduler.running();
    me.polling.onSharedRead();
    if (scheduler.stall != null) {
      scheduler.stall.before(step, me);
    }
    me.tryPreempt();
  }

  @Override
  public void maybeYieldBeforeCollection(@Nullable Object collection) {
    SimulatedThread me = scheduler.runningOrNull();
    if (scheduler.stall != null && me != null) {
      if (me.hasJustCalledStart) {
        me.hasJustCalledStart = false;
        scheduler.stall.before(Step.CALL_AFTER_START, me);
      } else if (collection != null && isThreadSafe(collection)) {
        scheduler.stall.before(Step.COLLECTION_CALL, me);
      }
    }
    maybeYieldIfUnlocked();
  }

  private static boolean isThreadSafe(Object collection) {
    String type = collection.getClass().getName();
    return type.startsWith("java.util.concurrent.")
        || type.startsWith("java.util.Collections$Synchronized")
        || collection instanceof Vector
        || collection instanceof Hashtable
        || collection instanceof StringBuffer;
  }

  @Override
  public void maybeYieldIfUnlocked() {
    SimulatedThread me = scheduler.runningOrNull();
    if (me != null && me.heldLocks.isEmpty()) {
      me.tryPreempt();
    }
  }

  @Override
  public void maybeYieldAfterSync() {
    scheduler.running().tryPreempt();
  }

  @Override
  public void maybeYieldBeforeSharedAccess() {
    if (preemption == SimulationOptions.Preemption.BEFORE_UNLOCKED_ACCESS) {
      for (int attempt = 0; attempt < PREEMPTION_TRIES_PER_SHARED_ACCESS; attempt++) {
        if (scheduler.running().tryPreempt()) {
          return;
        }
      }
    }
  }

  // ---- Monitors and locks

  @Override
  public void monitorEnter(Object monitor) {
    monitors.enter(monitor);
  }

  @Override
  public void monitorExit(Object monitor) {
    monitors.exit(monitor);
  }

  @Override
  public boolean holdsLock(Object monitor) {
    return monitors.isHeldByCurrentThread(monitor);
  }

  @Override
  public void await(Object monitor, long timeout, TimeUnit unit) throws InterruptedException {
    monitors.await(monitor, unit.toNanos(timeout));
  }

  @Override
  public boolean wakesSpuriously() {
    return InitializerHooks.initializerDepth() == 0
        && Simulation.choose(
                ChoiceKind.WAKE,
                0,
                random -> random.nextInt(WAITS_PER_SPURIOUS_WAKEUP) == 0 ? ChoiceKind.SPURIOUS : 0)
            == ChoiceKind.SPURIOUS;
  }

  @Override
  public void signal(Object monitor) {
    monitors.signal(monitor);
  }

  @Override
  public void signalAll(Object monitor) {
    monitors.signalAll(monitor);
  }

  @Override
  public void onOwnerChanged(Object lock, @Nullable Thread owner) {
    SimulatedThread me = scheduler.runningOrNull();
    Inspection.LockListener listener = scheduler.lockListener;
    if (me != null && owner == null) {
      me.heldLocks.remove(lock);
      if (listener != null) {
        listener.onReleased(lock);
      }
    } else if (me != null && owner == me.thread()) {
      me.heldLocks.add(lock);
      if (listener != null) {
        listener.onAcquired(lock, me);
      }
    }
  }

  // ---- Threads

  @Override
  public void beforeStart(Thread thread) {
    if (scheduler.runningOrNull() == null && threads.startedCount() > 0) {
      return; // a real thread starts only real threads, except for the run's main thread
    }
    Thread platform = platformThreadBeingStarted;
    platformThreadBeingStarted = null;
    threads.checkThreadLimit();
    SimulatedThread simulated =
        new SimulatedThread(scheduler, thread, threads.startedCount() + 1, platform);
    scheduler.queue.register(simulated);
    threads.add(simulated);
    JdkInternals.setScheduler(thread, simulated);
    SimulatedThread parent = scheduler.runningOrNull();
    if (scheduler.stall != null && parent != null) {
      scheduler.stall.beforeStart(parent, simulated);
    }
  }

  @Override
  public boolean tryStartTwin(Thread platform) {
    if (threads.twinOf(platform) != null) {
      throw new IllegalThreadStateException();
    }
    Thread twin = JdkInternals.newThread(platform.getName(), platform);
    JdkInternals.shareInheritableLocals(twin, platform);
    twin.setUncaughtExceptionHandler(
        (_, thrown) -> platform.getUncaughtExceptionHandler().uncaughtException(platform, thrown));
    platformThreadBeingStarted = platform;
    twin.start();
    threads.markLatestAsTwinOf(platform);
    return true;
  }

  @Override
  public @Nullable Thread twinOf(Thread platform) {
    SimulatedThread twin = threads.twinOf(platform);
    return twin == null ? null : twin.thread();
  }

  @Override
  public Thread currentThread() {
    SimulatedThread me = scheduler.running();
    me.polling.onSharedRead(); // counts toward a busy loop, as the caller may poll for interrupts
    return me.visibleThread();
  }

  @Override
  public long nextThreadId() {
    boolean isSimulated =
        threads.startedCount() == 0 // the run's main thread is being created
            || (scheduler.runningOrNull() != null && Thread.currentThread().isVirtual());
    return isSimulated ? ++lastThreadId : JVM_CHOOSES_ID;
  }

  @Override
  public boolean tryRunAsync(Runnable task) {
    Thread.ofVirtual().name(COMMON_POOL_PREFIX + "worker").start(task);
    return true;
  }

  @Override
  public ScheduledFuture<?> runDelayedOrNull(ScheduledFuture<?> task) {
    long nanos = task.getDelay(TimeUnit.NANOSECONDS);
    Thread.ofVirtual()
        .name(COMMON_POOL_PREFIX + "delayScheduler")
        .start(() -> {
          scheduler.running().pause(nanos);
          if (!task.isCancelled()) {
            ((Runnable) task).run();
          }
        });
    return task;
  }

  @Override
  public void beforeUnpark(Thread thread) {
    SimulatedThread me = scheduler.runningOrNull();
    // If this thread has made an RPC, the woken thread may have held a lock across that RPC.
    if (me != null && me.kitCalls.lastRpcEndNanos() > 0 && thread.isVirtual()) {
      threads.find(thread).ifPresent(woken -> scheduler.warnings.onUnpark(me, woken));
    }
  }

  @Override
  public boolean tryJoin(Thread thread, long millis) throws InterruptedException {
    Optional<SimulatedThread> other = threads.find(thread);
    if (other.isPresent()) {
      other.get().join(millis);
    }
    return other.isPresent();
  }

  @Override
  public @Nullable ThreadState raceStateOf(Thread thread) {
    return threads.find(thread).map(found -> found.raceState).orElse(null);
  }

  @Override
  public void onPinned() {
    if (!isWaitingForRealThread()) {
      throw new NotSimulatedException("blocking in a static initializer or in native code");
    }
  }

  /**
   * Whether the running thread is waiting for a JDK-internal lock that a real thread holds briefly,
   * for example while linking a call site. The whole run waits with it.
   */
  private boolean isWaitingForRealThread() {
    if (!(LockSupport.getBlocker(Thread.currentThread())
        instanceof AbstractOwnableSynchronizer lock)) {
      return false;
    }
    Thread owner = JdkInternals.ownerOf(lock);
    return owner == null
        ? lock.getClass().getEnclosingClass() == ReentrantLock.class // it was just released
        : threads.find(owner).isEmpty();
  }

  // ---- Other hooks

  @Override
  public void onKitMethod(KitMethod method, Object argument) {
    if (scheduler.stall != null
        && (method == KitMethod.CALL || method == KitMethod.SAVE || method == KitMethod.APPEND)) {
      scheduler.stall.before(Step.KIT_CALL, scheduler.running());
    }
    scheduler.running().kitCalls.onEnter(method, argument);
  }

  @Override
  public void onStartReturned() {
    scheduler.running().hasJustCalledStart = true;
  }

  @Override
  public void retainReferent(@Nullable Object referent) {
    retainedReferents.add(referent);
  }

  @Override
  public void onInitialized(Class<?> type) {
    if (!Standalone.isOn()) { // under @SimulatedTest, InitializerHooks resets static state
      statics.onInitialized(type);
    }
  }

  @Override
  public void refuse(String operation) {
    throw scheduler.warnings.recordUnsupportedCall(new NotSimulatedException(operation));
  }
}
