package labkit.simulator.hooks;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import labkit.simulator.hooks.ShadowState.Role;
import org.jspecify.annotations.Nullable;

/**
 * Hooks for happens-before edges (orderings between two threads): monitors, volatile fields in
 * java.util.concurrent, interrupts and joins. Releasing an object happens-before every later
 * acquire of it.
 */
public final class HappensBeforeHooks {

  private HappensBeforeHooks() {}

  /** The calling thread's state; null if it is ignoring edges or is not simulated (not virtual). */
  static @Nullable ThreadState edgeRecordingThread() {
    ThreadState thread = RaceDetector.caller();
    return thread != null && thread.ignoreEdgesDepth == 0 ? thread : null;
  }

  /** Joins the object's vector clock into the running thread's. */
  public static void acquire(@Nullable Object object) {
    ThreadState thread = edgeRecordingThread();
    if (thread == null || object == null) {
      return;
    }
    ShadowState shadow = thread.detector.shadows.find(object);
    if (shadow != null) {
      thread.acquire(shadow.syncOrNull());
    }
  }

  /** Joins the running thread's vector clock into the object's. */
  public static void release(@Nullable Object object) {
    ThreadState thread = edgeRecordingThread();
    if (thread != null && object != null) {
      thread.release(thread.detector.shadows.getOrCreate(object).sync());
    }
  }

  /**
   * Like {@link #release}, except for a ConcurrentHashMap's bins, whose edges {@link MapHooks}
   * supplies. The JDK's caches lock bins mostly in a process's first run, and each release can add
   * a preemption point, so that run would differ from later ones.
   */
  public static void releaseMonitor(Object monitor) {
    if (edgeRecordingThread() != null
        && !(monitor instanceof Map.Entry
            && monitor.getClass().getNestHost() == ConcurrentHashMap.class)) {
      release(monitor);
    }
  }

  public static void acquireAndRelease(@Nullable Object object) {
    acquire(object);
    release(object);
  }

  // ---- Read-write locks

  /** Unlike a reader, a writer is also ordered after earlier readers. */
  public static void acquireWriteLock(Object lock) {
    acquire(lock);
    ThreadState thread = edgeRecordingThread();
    ShadowState shadow = thread == null ? null : thread.detector.shadows.find(lock);
    if (thread != null && shadow != null) {
      thread.acquire(shadow.syncOrNull(Role.READERS));
    }
  }

  /** Orders a reader before later writers, but not before other readers. */
  public static void releaseReadLock(Object lock) {
    ThreadState thread = edgeRecordingThread();
    if (thread != null) {
      thread.release(thread.detector.shadows.getOrCreate(lock).sync(Role.READERS));
    }
  }

  // ---- Synchronization that must not create edges

  /** Whether this is System.out or System.err, as opposed to a stream of the program's own. */
  @SuppressWarnings("ReferenceEquality")
  public static boolean isConsole(@Nullable Object stream) {
    return stream == System.out || stream == System.err;
  }

  /**
   * Suppresses the running thread's edges until {@link #stopIgnoringEdges}. The JDK's locks also
   * call this on real threads, where it does nothing.
   */
  public static void ignoreEdges() {
    ThreadState thread = RaceDetector.caller();
    if (thread != null) {
      thread.ignoreEdgesDepth++;
    }
  }

  public static void stopIgnoringEdges() {
    ThreadState thread = RaceDetector.caller();
    if (thread != null && thread.ignoreEdgesDepth > 0) {
      thread.ignoreEdgesDepth--;
    }
  }

  /**
   * Stops ignoring edges on entry to a user's method that a logger may call, such as toString().
   * Pass the result to {@link #exitLogCallback}.
   */
  public static int enterLogCallback() {
    ThreadState thread = RaceDetector.caller();
    if (thread == null) {
      return 0;
    }
    int savedIgnoreDepth = thread.ignoreEdgesDepth;
    thread.ignoreEdgesDepth = 0;
    return savedIgnoreDepth;
  }

  public static void exitLogCallback(int savedIgnoreDepth) {
    ThreadState thread = RaceDetector.caller();
    if (thread != null) {
      thread.ignoreEdgesDepth = savedIgnoreDepth;
    }
  }

  // ---- Class initialization

  /** A static initializer happens-before every use of its class, so its accesses are ignored. */
  public static void onInitializerStart() {
    ThreadState thread = RaceDetector.running;
    if (thread != null) {
      thread.initializerDepth++;
    }
  }

  public static void onInitializerEnd() {
    ThreadState thread = RaceDetector.running;
    if (thread != null && thread.initializerDepth > 0) {
      thread.initializerDepth--;
    }
  }

  /**
   * Recomputes how many static initializers the thread is in, where the two hooks above do not run:
   * after an initializer throws, and in a class that has no race detection hooks.
   */
  static void recomputeInitializerDepth() {
    ThreadState thread = RaceDetector.running;
    if (thread != null) {
      thread.initializerDepth = InitializerHooks.initializerDepth();
    }
  }

  // ---- Exceptions, interrupts and joins

  /** On entry to a catch block: resets the state that the unwound calls would have reset. */
  public static void onCatch() {
    ThreadState thread = RaceDetector.running;
    if (thread != null) {
      thread.ignoreEdgesDepth = 0;
      thread.initializerDepth = InitializerHooks.initializerDepth();
    }
  }

  /** After any check that may have observed another thread's termination. */
  public static void afterJoin(Object otherThread) {
    RaceDetector.onJoin(Hooks.active().raceStateOf((Thread) otherThread));
  }

  public static void beforeInterrupt(Object otherThread) {
    ThreadState thread = RaceDetector.running;
    ThreadState target = Hooks.active().raceStateOf((Thread) otherThread);
    if (thread != null && target != null) {
      thread.release(target.interrupts());
    }
  }

  /** Any thread has found the target interrupted. The JDK checks before it throws, too. */
  public static void onInterruptSeen(Object target) {
    ThreadState thread = RaceDetector.caller();
    ThreadState interrupted = thread == null ? null : Hooks.active().raceStateOf((Thread) target);
    if (thread != null && interrupted != null) {
      thread.acquire(interrupted.interrupts());
    }
  }

  // ---- StampedLock

  /** An optimistic read races by design, so reads are ignored until the next call to the lock. */
  public static void beginOptimisticRead() {
    ThreadState thread = RaceDetector.running;
    if (thread != null) {
      thread.isInOptimisticRead = true;
    }
  }

  public static void endOptimisticRead() {
    ThreadState thread = RaceDetector.running;
    if (thread != null) {
      thread.isInOptimisticRead = false;
    }
  }
}
