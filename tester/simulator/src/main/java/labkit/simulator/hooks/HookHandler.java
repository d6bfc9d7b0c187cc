package labkit.simulator.hooks;

import java.util.concurrent.ScheduledFuture;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link Hooks}. The defaults here are for real threads, and the simulator overrides
 * them. In a simulation, each method runs on the thread concerned, and only one thread runs at a
 * time.
 */
public abstract class HookHandler {

  public long nanoTime() {
    return System.nanoTime();
  }

  /** The code under test reads a clock. The next read must return a later time. */
  public void onClockRead() {}

  /** An unsimulated test tool is about to read the clock. Its loops take no virtual time. */
  public void beforeToolReadsClock() {}

  /** A seeded random number in a simulation, and zero otherwise. */
  public long randomLong() {
    return 0;
  }

  // ---- Preemption points

  /** At the end of a loop iteration. */
  public void onBackEdge() {}

  /** Before an operation that may observe other threads' writes. */
  public void maybeYield() {}

  /** A preemption point only if the thread holds no lock. */
  public void maybeYieldIfUnlocked() {}

  /** After an operation that other threads may observe. */
  public void maybeYieldAfter() {}

  /** Before a thread that holds no lock accesses a variable that another thread has used. */
  public void maybeYieldBeforeSharedAccess() {}

  // ---- Monitors and locks

  public void monitorEnter(Object monitor) {}

  public void monitorExit(Object monitor) {}

  public boolean holdsLock(Object monitor) {
    return Thread.holdsLock(monitor);
  }

  /** Implements {@link Object#wait(long)}. */
  @SuppressWarnings("WaitNotInLoop") // the caller has the loop
  public void await(Object monitor, long millis) throws InterruptedException {
    monitor.wait(millis);
  }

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

  /** Before a virtual thread starts. */
  public void beforeStart(Thread thread) {}

  /** Starts a <em>twin</em>: a virtual thread that runs a platform thread's code in its place. */
  public boolean tryStartTwin(Thread platform) {
    return false;
  }

  public @Nullable Thread twinOf(Thread platform) {
    return null;
  }

  /** A deterministic ID for a new thread, or zero to let the JVM choose. */
  public long nextThreadId() {
    return 0;
  }

  /** Runs a task in place of the common pool. Returns false outside a simulation. */
  public boolean tryRunAsync(Runnable task) {
    return false;
  }

  /** Runs a delayed task in place of the common pool, and returns it. Null outside a simulation. */
  public @Nullable ScheduledFuture<?> tryRunDelayed(ScheduledFuture<?> task) {
    return null;
  }

  public void beforeUnpark(Thread thread) {}

  /**
   * Implements {@link Thread#join(long)}, which on JDK 27 would wait on a real JVM monitor.
   *
   * @return false, without waiting, if the thread is not simulated
   */
  public boolean tryJoin(Thread thread, long millis) throws InterruptedException {
    return false;
  }

  /** Null if the thread is not simulated or race detection is off. */
  public @Nullable ThreadState raceStateOf(Thread thread) {
    return null;
  }

  /** The running thread is about to block its carrier, and with it the whole simulation. */
  public void onPinned() {}

  // ---- Other hooks

  /**
   * The argument is the method's first parameter if that is a byte array, otherwise its receiver.
   */
  public void onKitMethod(KitMethod method, Object argument) {}

  /** In standalone mode, keeps a new weak, soft or phantom reference from being cleared. */
  public void retainReferent(@Nullable Object referent) {}

  /** A class's static initializer has finished. */
  public void onInitialized(Class<?> type) {}

  /** In a simulation, throws because the named operation is unsupported. */
  public void refuse(String what) {}
}
