package labkit.simulator.hooks;

import java.util.concurrent.ScheduledFuture;
import org.jspecify.annotations.Nullable;

/**
 * What the hooks do: here for real threads, and overridden for those of the running simulation. In
 * a simulation each method is called by the thread that it concerns; only one runs at a time.
 */
public abstract class HookHandler {

  public long nanoTime() {
    return System.nanoTime();
  }

  /** The code under test looks at a clock. The next look must show a later time. */
  public void looksAtClock() {}

  /** An unsimulated test tool is about to read the clock. Its loops take no virtual time. */
  public void beforeToolReadsClock() {}

  /** A random number in a simulation; elsewhere zero. */
  public long randomLong() {
    return 0;
  }

  // ---- places where another thread may run, if the seed says so

  /** An iteration of a loop has ended. */
  public void backEdge() {}

  /** The thread is about to look at something that others may have changed. */
  public void mayYield() {}

  /** The same if the thread holds no lock. */
  public void mayYieldUnlocked() {}

  /** The thread has just done something that others may see. */
  public void mayYieldAfter() {}

  /** The thread holds no lock and is about to use a variable that another thread has used. */
  public void mayYieldBeforeSharedAccess() {}

  // ---- monitors and locks

  public void monitorEnter(Object monitor) {}

  public void monitorExit(Object monitor) {}

  public boolean holdsLock(Object monitor) {
    return Thread.holdsLock(monitor);
  }

  /** Waits as {@link Object#wait(long)} does; zero: forever. */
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

  /** An exclusive lock of java.util.concurrent has a new owner. */
  public void owns(Object lock, @Nullable Thread owner) {}

  // ---- threads

  /** The running thread, as the code under test knows it. */
  public Thread currentThread() {
    return Thread.currentThread();
  }

  /** A virtual thread is about to start. */
  public void starting(Thread thread) {}

  /** Starts a simulated thread in place of a platform thread; returns whether it did. */
  public boolean startsTwin(Thread platform) {
    return false;
  }

  /** The simulated thread that runs in a platform thread's place; null if there is none. */
  public @Nullable Thread twin(Thread platform) {
    return null;
  }

  /** The id of a new thread, the same in each run; zero: the JVM chooses it. */
  public long nextThreadId() {
    return 0;
  }

  /** Runs a task as the common pool would; returns whether it does. */
  public boolean runsAsync(Runnable task) {
    return false;
  }

  /** The same for a delayed task, which it returns; null if it does not run it. */
  public @Nullable ScheduledFuture<?> runsDelayed(ScheduledFuture<?> task) {
    return null;
  }

  /** The running thread unparks another one. */
  public void wakes(Thread thread) {}

  /**
   * Waits until another thread has ended or the time is over. JDK 27 would wait in the thread's
   * monitor, which is the JVM's.
   *
   * @param millis zero: forever
   * @return whether the other thread is simulated; if not, it has not waited
   */
  public boolean joins(Thread thread, long millis) throws InterruptedException {
    return false;
  }

  /** The state of a thread in the race detector; null if it has none. */
  public @Nullable ThreadState raceStateOf(Thread thread) {
    return null;
  }

  /** The running thread is about to block its carrier thread, and so the whole simulation. */
  public void pinned() {}

  // ---- the rest

  /** The thread has called a method of the kit: with this byte array, or else of this object. */
  public void entersKitMethod(KitMethod method, Object argument) {}

  /** A static initializer has ended. */
  public void initialized(Class<?> type) {}

  /** Throws: the code under test does what cannot be simulated. */
  public void refuse(String what) {}
}
