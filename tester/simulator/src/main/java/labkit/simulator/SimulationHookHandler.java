package labkit.simulator;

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

/** What the hooks do on the threads of a simulation. */
final class SimulationHookHandler extends HookHandler {

  /** Above the ids of real threads: the JVM identifies the owner of a monitor by this id. */
  private static final long FIRST_THREAD_ID = 1_000_000;

  /** So many steps at once, if the options ask for preemptions where a thread holds no lock. */
  private static final int STEPS_BEFORE_SHARED_ACCESS = 8;

  /**
   * A test tool that reads the clock this often in one millisecond is spinning until a deadline.
   */
  private static final int MAX_TOOL_READS = 20;

  private static final long NANOS_PER_MS = 1_000_000;

  private final Scheduler scheduler;
  private final SimulatedLocks monitors;
  private final SimulatedThreads threads;
  private final StaticState statics;
  private final SimulationOptions.Turns turns;
  private long lastThreadId = FIRST_THREAD_ID;
  private @Nullable Thread platformOfNext;
  private long lastToolReadMs;
  private int toolReads;

  SimulationHookHandler(Scheduler scheduler, StaticState statics, SimulationOptions.Turns turns) {
    this.scheduler = scheduler;
    this.statics = statics;
    this.turns = turns;
    monitors = new SimulatedLocks(scheduler);
    threads = scheduler.threads;
  }

  @Override
  public long nanoTime() {
    return scheduler.readClock();
  }

  /** As with a real clock: solutions name clients by the time. */
  @Override
  public void looksAtClock() {
    if (scheduler.runningOrNull() != null) {
      scheduler.timers.advance(OperationCosts.CLOCK_NANOS);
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
    return scheduler.choices.number(scheduler.chooser());
  }

  // ---- places where another thread may run

  @Override
  public void backEdge() {
    if (InitializerHooks.initializerDepth() > 0) {
      return;
    }
    scheduler.timers.advance(OperationCosts.BACK_EDGE_NANOS);
    if (scheduler.running().polling.hasLooped()) {
      SimulatedThread.yieldNow();
    }
  }

  @Override
  public void mayYield() {
    SimulatedThread me = scheduler.running();
    me.polling.readsSharedState();
    me.mayBePreempted();
  }

  @Override
  public void mayYieldUnlocked() {
    SimulatedThread me = scheduler.runningOrNull();
    if (me != null && me.held.isEmpty()) {
      me.mayBePreempted();
    }
  }

  @Override
  public void mayYieldAfter() {
    scheduler.running().mayBePreempted();
  }

  @Override
  public void mayYieldBeforeSharedAccess() {
    if (turns == SimulationOptions.Turns.LOST_WITHOUT_LOCK) {
      for (int step = 0; step < STEPS_BEFORE_SHARED_ACCESS; step++) {
        if (scheduler.running().mayBePreempted()) {
          return;
        }
      }
    }
  }

  // ---- monitors and locks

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
    return monitors.isHeldByMe(monitor);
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
  public void owns(Object lock, @Nullable Thread owner) {
    SimulatedThread me = scheduler.runningOrNull();
    if (me != null && owner == null) {
      me.held.remove(lock);
    } else if (me != null && owner == me.thread()) {
      me.held.add(lock);
    }
  }

  // ---- threads

  @Override
  public void starting(Thread thread) {
    if (scheduler.runningOrNull() == null && threads.started() > 0) {
      return; // started by an observer, not by the simulation
    }
    Thread platform = platformOfNext;
    platformOfNext = null;
    threads.makeRoom();
    SimulatedThread simulated =
        new SimulatedThread(scheduler, thread, threads.started() + 1, platform);
    scheduler.queue.started(simulated);
    threads.add(simulated);
    JdkInternals.schedule(thread, simulated);
  }

  @Override
  public boolean startsTwin(Thread platform) {
    if (threads.twinOf(platform) != null) {
      throw new IllegalThreadStateException();
    }
    Thread twin = JdkInternals.newThread(platform.getName(), platform);
    JdkInternals.inherit(twin, platform);
    twin.setUncaughtExceptionHandler(
        (_, thrown) -> platform.getUncaughtExceptionHandler().uncaughtException(platform, thrown));
    platformOfNext = platform;
    twin.start();
    threads.latestIsTwinOf(platform);
    return true;
  }

  @Override
  public @Nullable Thread twin(Thread platform) {
    SimulatedThread twin = threads.twinOf(platform);
    return twin == null ? null : twin.thread();
  }

  @Override
  public Thread currentThread() {
    SimulatedThread me = scheduler.running();
    me.polling.readsSharedState(); // most likely to ask whether it is interrupted
    return me.known();
  }

  @Override
  public long nextThreadId() {
    boolean isOurs =
        threads.started() == 0
            || (scheduler.runningOrNull() != null && Thread.currentThread().isVirtual());
    return isOurs ? ++lastThreadId : 0;
  }

  @Override
  public boolean runsAsync(Runnable task) {
    Thread.ofVirtual().name("ForkJoinPool.commonPool-worker").start(task);
    return true;
  }

  @Override
  public ScheduledFuture<?> runsDelayed(ScheduledFuture<?> task) {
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
  public void wakes(Thread thread) {
    SimulatedThread me = scheduler.runningOrNull();
    if (me != null && me.calls.callEndedNanos() > 0 && thread.isVirtual()) {
      threads.find(thread).ifPresent(woken -> scheduler.findings.wakes(me, woken));
    }
  }

  @Override
  public boolean joins(Thread thread, long millis) throws InterruptedException {
    Optional<SimulatedThread> other = threads.find(thread);
    if (other.isPresent()) {
      other.get().awaitEnd(millis);
    }
    return other.isPresent();
  }

  @Override
  public @Nullable ThreadState raceStateOf(Thread thread) {
    return threads.find(thread).map(found -> found.raceState).orElse(null);
  }

  @Override
  public void pinned() {
    if (!isForLockOfRealThread()) {
      throw new NotSimulatedException("blocking in a static initializer or in native code");
    }
  }

  /**
   * Whether the running thread waits for a lock inside the JDK that a real thread has for a moment,
   * for example while a call is linked for the first time. The whole run waits, too.
   */
  private boolean isForLockOfRealThread() {
    if (!(LockSupport.getBlocker(Thread.currentThread())
        instanceof AbstractOwnableSynchronizer lock)) {
      return false;
    }
    Thread owner = JdkInternals.ownerOf(lock);
    return owner == null
        ? lock.getClass().getEnclosingClass() == ReentrantLock.class // it has just been released
        : threads.find(owner).isEmpty();
  }

  // ---- the rest

  @Override
  public void entersKitMethod(KitMethod method, Object argument) {
    scheduler.running().calls.enters(method, argument);
  }

  @Override
  public void initialized(Class<?> type) {
    if (!Standalone.isOn()) {
      statics.initialized(type);
    }
  }

  @Override
  public void refuse(String what) {
    throw scheduler.findings.refused(new NotSimulatedException(what));
  }
}
