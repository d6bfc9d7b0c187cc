package labkit.simulator.hooks;

import org.jspecify.annotations.Nullable;

/**
 * Hooks for happens-before edges (orderings between two threads): monitors, volatile fields in
 * java.util.concurrent, interrupts and joins. Releasing an object happens-before every later
 * acquire of it.
 */
public final class HappensBeforeHooks {

  private HappensBeforeHooks() {}

  /** The calling thread's state; null if it is ignoring edges or is not simulated (not virtual). */
  private static @Nullable ThreadState edgeRecordingThread() {
    ThreadState thread = RaceDetector.running;
    return thread != null && thread.ignoreEdgesDepth == 0 && Thread.currentThread().isVirtual()
        ? thread
        : null;
  }

  /** Joins the object's vector clock into the running thread's. */
  public static void acquire(@Nullable Object object) {
    ThreadState thread = edgeRecordingThread();
    if (thread == null || object == null) {
      return;
    }
    if (thread.currentMap != null) { // it may have blocked inside a concurrent map's method
      MapHooks.reacquire(thread);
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
      thread.acquire(shadow.syncsByKey().get(MapHooks.SpecialKey.READERS));
    }
  }

  /** Orders a reader before later writers, but not before other readers. */
  public static void releaseReadLock(Object lock) {
    ThreadState thread = edgeRecordingThread();
    if (thread != null) {
      thread.release(thread.detector.shadows.getOrCreate(lock).syncOf(MapHooks.SpecialKey.READERS));
    }
  }

  // ---- Synchronization that must not create edges

  /**
   * Suppresses the running thread's edges until {@link #stopIgnoringEdges}. The JDK's locks also
   * call this on real threads, where it does nothing.
   */
  public static void ignoreEdges() {
    ThreadState thread = RaceDetector.running;
    if (thread != null && Thread.currentThread().isVirtual()) {
      thread.ignoreEdgesDepth++;
    }
  }

  public static void stopIgnoringEdges() {
    ThreadState thread = RaceDetector.running;
    if (thread != null && thread.ignoreEdgesDepth > 0 && Thread.currentThread().isVirtual()) {
      thread.ignoreEdgesDepth--;
    }
  }

  /**
   * Stops ignoring edges on entry to a user's toString() or a lambda that returns a string: its
   * caller may be a logger, whose edges are ignored. Pass the result to {@link #exitToString}.
   */
  public static int enterToString() {
    ThreadState thread = RaceDetector.running;
    if (thread == null || !Thread.currentThread().isVirtual()) {
      return 0;
    }
    int savedIgnoreDepth = thread.ignoreEdgesDepth;
    thread.ignoreEdgesDepth = 0;
    return savedIgnoreDepth;
  }

  public static void exitToString(int savedIgnoreDepth) {
    ThreadState thread = RaceDetector.running;
    if (thread != null && Thread.currentThread().isVirtual()) {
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
  public static void onCatch(Throwable thrown) {
    ThreadState thread = RaceDetector.running;
    if (thread != null) {
      thread.ignoreEdgesDepth = 0;
      thread.initializerDepth = InitializerHooks.initializerDepth();
      thread.currentMap = null;
      if (thrown instanceof InterruptedException) {
        thread.acquireInterrupts();
      }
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

  public static void afterInterruptCheck() {
    ThreadState thread = RaceDetector.running;
    if (thread != null) {
      thread.acquireInterrupts();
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
