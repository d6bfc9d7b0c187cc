package labkit.simulator.hooks;

import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Handles the calls that rewritten code makes to {@link Hooks}. The defaults here are for real
 * (unsimulated) threads, and the simulator overrides them. A method named {@code try...} that
 * returns false leaves the work to the JDK. In a simulation, each method runs on the thread
 * concerned, and only one thread runs at a time.
 */
public abstract class HookHandler {

  public long nanoTime() {
    return System.nanoTime();
  }

  /** The virtual time, for a reader that must not affect the run. */
  public long elapsedNanos() {
    return 0;
  }

  /** The code under test reads a clock. The next read must return a later time. */
  public void onClockRead() {}

  /**
   * A test library such as Mockito is about to read the clock. Its loops take no virtual time, so
   * after many reads the thread pauses; otherwise a loop that awaits a deadline would never end.
   */
  public void beforeTestLibraryReadsClock() {}

  /** A seeded random number in a simulation, and zero otherwise. */
  public long randomLong() {
    return 0;
  }

  // ---- Preemption points

  /** At the end of a loop iteration. */
  public void onBackEdge() {}

  /** Before an operation that may observe other threads' writes. */
  public void maybeYieldBeforeSync() {}

  /** Before a call into java.util.concurrent that observes nothing, such as unlock(). */
  public void maybeYieldBeforeInertSync() {}

  public void maybeYieldBeforeMonitor(@Nullable Object monitor) {}

  /** Like {@link #maybeYieldIfUnlocked}, where the collection is known. */
  public void maybeYieldBeforeCollection(@Nullable Object collection) {}

  /** Before and after a call to a collection; does nothing if the thread holds a lock. */
  public void maybeYieldIfUnlocked() {}

  /** After an operation that other threads may observe. */
  public void maybeYieldAfterSync() {}

  /** Before a thread that holds no lock accesses a variable that another thread has used. */
  public void maybeYieldBeforeSharedAccess() {}

  // ---- Monitors and locks

  public void monitorEnter(Object monitor) {}

  public void monitorExit(Object monitor) {}

  public boolean holdsLock(Object monitor) {
    return Thread.holdsLock(monitor);
  }

  /** Implements {@link Object#wait(long)}. A timeout of zero means forever. */
  @SuppressWarnings("WaitNotInLoop") // the caller has the loop
  public void await(Object monitor, long timeout, TimeUnit unit) throws InterruptedException {
    monitor.wait(unit.toMillis(timeout));
  }

  /** Whether the wait that the thread is about to begin should end without a cause. */
  public boolean wakesSpuriously() {
    return false;
  }

  /** Replaces {@link Object#notify}. By default, a caller without the monitor is ignored. */
  public void signal(Object monitor) {
    if (Thread.holdsLock(monitor)) {
      monitor.notify();
    }
  }

  public void signalAll(Object monitor) {
    if (Thread.holdsLock(monitor)) {
      monitor.notifyAll();
    }
  }

  /** An exclusive java.util.concurrent lock has been acquired, or released if the owner is null. */
  public void onOwnerChanged(Object lock, @Nullable Thread owner) {}

  // ---- Threads

  /** The Thread object that the code under test should see. */
  public Thread currentThread() {
    return Thread.currentThread();
  }

  public void beforeStart(Thread virtualThread) {}

  /** Starts a <em>twin</em>: a virtual thread that runs in place of a platform thread. */
  public boolean tryStartTwin(Thread platform) {
    return false;
  }

  /** Null if the thread has no twin. */
  public @Nullable Thread twinOf(Thread platform) {
    return null;
  }

  /** A deterministic ID for a new thread, or zero to let the JVM choose. */
  public long nextThreadId() {
    return 0;
  }

  /** Runs a task in place of the common pool. */
  public boolean tryRunAsync(Runnable task) {
    return false;
  }

  /** Runs a delayed task in place of the common pool, and returns it. Null outside a simulation. */
  public @Nullable ScheduledFuture<?> runDelayedOrNull(ScheduledFuture<?> task) {
    return null;
  }

  public void beforeUnpark(Thread thread) {}

  /** Joins a simulated thread, because JDK 27's {@link Thread#join} waits on a real monitor. */
  public boolean tryJoin(Thread thread, long millis) throws InterruptedException {
    return false;
  }

  /** The race detector's state for a thread; null if it is not simulated or detection is off. */
  public @Nullable ThreadState raceStateOf(Thread thread) {
    return null;
  }

  /** The running virtual thread is about to block its carrier thread, and so the whole run. */
  public void onPinned() {}

  // ---- Other hooks

  /**
   * On entry to a kit method.
   *
   * @param argument the method's first argument if that is a byte array, otherwise its receiver
   */
  public void onKitMethod(KitMethod method, Object argument) {}

  /** As Raft's start() returns. */
  public void onStartReturned() {}

  /** Under {@code @SimulatedTest}, keeps a weak, soft or phantom reference from being cleared. */
  public void retainReferent(@Nullable Object referent) {}

  /** After a class's static initializer. */
  public void onInitialized(Class<?> type) {}

  /** In a simulation, throws because the named operation is unsupported. */
  public void refuse(String operation) {}
}
