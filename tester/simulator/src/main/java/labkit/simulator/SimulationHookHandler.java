package labkit.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import labkit.Standalone;
import labkit.simulator.hooks.HookHandler;
import labkit.simulator.hooks.InitializerHooks;
import labkit.simulator.hooks.JdkInternals;
import labkit.simulator.hooks.KitMethod;
import labkit.simulator.hooks.ThreadState;
import labkit.simulator.rewriting.StaticState;
import org.jspecify.annotations.Nullable;

/** Implements the hooks for simulated threads. */
final class SimulationHookHandler extends HookHandler {

  /** Above the IDs of real threads, because the JVM identifies a monitor's owner by thread ID. */
  private static final long FIRST_THREAD_ID = 1_000_000;

  /** An unlocked access to shared state counts as this many steps, to make preemption likely. */
  private static final int STEPS_BEFORE_SHARED_ACCESS = 8;

  /**
   * A test tool that reads the clock this often in one millisecond is spinning until a deadline.
   */
  private static final int MAX_TOOL_READS = 20;

  private static final long NANOS_PER_MS = 1_000_000;

  private final Scheduler scheduler;
  private final SimulatedMonitors monitors;
  private final SimulatedThreads threads;
  private final StaticState statics;
  private final SimulationOptions.Preemption preemption;
  private final List<@Nullable Object> referents = new ArrayList<>();
  private long lastThreadId = FIRST_THREAD_ID;
  private @Nullable Thread pendingPlatformThread;
  private long lastToolReadMs;
  private int toolReads;

  SimulationHookHandler(
      Scheduler scheduler, StaticState statics, SimulationOptions.Preemption preemption) {
    this.scheduler = scheduler;
    this.statics = statics;
    this.preemption = preemption;
    monitors = new SimulatedMonitors(scheduler);
    threads = scheduler.threads;
  }

  @Override
  public long nanoTime() {
    return scheduler.readClock();
  }

  /** Each read must see a later time, because solutions derive client IDs from the clock. */
  @Override
  public void onClockRead() {
    if (scheduler.runningOrNull() != null) {
      scheduler.timers.advance(OperationCosts.CLOCK_READ_NANOS);
    }
  }

  @Override
  public void beforeToolReadsClock() {
    toolReads = scheduler.timers.nowNanos() / NANOS_PER_MS == lastToolReadMs ? toolReads + 1 : 0;
    if (toolReads >= MAX_TOOL_READS) {
      scheduler.running().pause(NANOS_PER_MS);
    }
    lastToolReadMs = scheduler.timers.nowNanos() / NANOS_PER_MS;
  }

  @Override
  public long randomLong() {
    return scheduler.choices.nextRandom(scheduler.chooser());
  }

  // ---- Preemption points

  @Override
  public void onBackEdge() {
    if (InitializerHooks.initializerDepth() > 0) {
      return;
    }
    scheduler.timers.advance(OperationCosts.BACK_EDGE_NANOS);
    if (scheduler.running().polling.countIteration()) {
      SimulatedThread.yieldNow();
    }
  }

  @Override
  public void maybeYield() {
    SimulatedThread me = scheduler.running();
    me.polling.onSharedRead();
    me.tryPreempt();
  }

  @Override
  public void maybeYieldIfUnlocked() {
    SimulatedThread me = scheduler.runningOrNull();
    if (me != null && me.heldLocks.isEmpty()) {
      me.tryPreempt();
    }
  }

  @Override
  public void maybeYieldAfter() {
    scheduler.running().tryPreempt();
  }

  @Override
  public void maybeYieldBeforeSharedAccess() {
    if (preemption == SimulationOptions.Preemption.BEFORE_UNLOCKED_ACCESS) {
      for (int step = 0; step < STEPS_BEFORE_SHARED_ACCESS; step++) {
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
  public void await(Object monitor, long millis) throws InterruptedException {
    monitors.await(monitor, TimeUnit.MILLISECONDS.toNanos(millis));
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
    if (me != null && owner == null) {
      me.heldLocks.remove(lock);
    } else if (me != null && owner == me.thread()) {
      me.heldLocks.add(lock);
    }
  }

  // ---- Threads

  @Override
  public void beforeStart(Thread thread) {
    if (scheduler.runningOrNull() == null && threads.startedCount() > 0) {
      return; // started by an observer, not by the simulation
    }
    Thread platform = pendingPlatformThread;
    pendingPlatformThread = null;
    threads.checkThreadLimit();
    SimulatedThread simulated =
        new SimulatedThread(scheduler, thread, threads.startedCount() + 1, platform);
    scheduler.queue.register(simulated);
    threads.add(simulated);
    JdkInternals.setScheduler(thread, simulated);
  }

  @Override
  public boolean tryStartTwin(Thread platform) {
    if (threads.twinOf(platform) != null) {
      throw new IllegalThreadStateException();
    }
    Thread twin = JdkInternals.newThread(platform.getName(), platform);
    JdkInternals.copyInheritableLocals(twin, platform);
    twin.setUncaughtExceptionHandler(
        (_, thrown) -> platform.getUncaughtExceptionHandler().uncaughtException(platform, thrown));
    pendingPlatformThread = platform;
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
    me.polling.onSharedRead(); // most likely to check for an interrupt
    return me.visibleThread();
  }

  @Override
  public long nextThreadId() {
    boolean isSimulated =
        threads.startedCount() == 0
            || (scheduler.runningOrNull() != null && Thread.currentThread().isVirtual());
    return isSimulated ? ++lastThreadId : 0;
  }

  @Override
  public boolean tryRunAsync(Runnable task) {
    Thread.ofVirtual().name("ForkJoinPool.commonPool-worker").start(task);
    return true;
  }

  @Override
  public ScheduledFuture<?> tryRunDelayed(ScheduledFuture<?> task) {
    long nanos = task.getDelay(TimeUnit.NANOSECONDS);
    Thread.ofVirtual()
        .name("ForkJoinPool.commonPool-delayScheduler")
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
    if (me != null && me.calls.lastRpcEndNanos() > 0 && thread.isVirtual()) {
      threads.find(thread).ifPresent(woken -> scheduler.findings.onUnpark(me, woken));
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
        ? lock.getClass().getEnclosingClass() == ReentrantLock.class // just released
        : threads.find(owner).isEmpty();
  }

  // ---- Other hooks

  @Override
  public void onKitMethod(KitMethod method, Object argument) {
    scheduler.running().calls.onEnter(method, argument);
  }

  @Override
  public void retainReferent(@Nullable Object referent) {
    referents.add(referent);
  }

  @Override
  public void onInitialized(Class<?> type) {
    if (!Standalone.isOn()) {
      statics.onInitialized(type);
    }
  }

  @Override
  public void refuse(String what) {
    throw scheduler.findings.recordRefusal(new NotSimulatedException(what));
  }
}
