package labkit.simulator.hooks;

import org.jspecify.annotations.Nullable;

/**
 * Called by rewritten code at happens-before edges: monitors, volatile fields in
 * java.util.concurrent, interrupts. A thread that acquires an object learns what the threads knew
 * that have released it.
 */
public final class HappensBeforeHooks {

  private HappensBeforeHooks() {}

  /** The running thread if its edges count now; null if not, or if the caller is another thread. */
  private static @Nullable ThreadState active() {
    ThreadState thread = RaceDetector.running;
    return thread != null && thread.ignoringEdges == 0 && Thread.currentThread().isVirtual()
        ? thread
        : null;
  }

  /** The running thread learns what the threads knew that have released the object. */
  public static void acquire(@Nullable Object object) {
    ThreadState thread = active();
    if (thread == null || object == null) {
      return;
    }
    if (thread.map != null) {
      MapHooks.again(thread);
    }
    ShadowState entry = thread.detector.objects.find(object);
    SyncObject sync = entry == null ? null : entry.syncOrNull();
    if (sync != null) {
      thread.acquire(sync);
    }
  }

  /** The running thread stores what it knows with the object. */
  public static void release(@Nullable Object object) {
    ThreadState thread = active();
    if (thread != null && object != null) {
      thread.release(thread.detector.objects.of(object).sync());
    }
  }

  public static void both(@Nullable Object object) {
    acquire(object);
    release(object);
  }

  // ---- locks for one writer or several readers

  /** A writer has entered: unlike a reader, it learns what earlier readers knew, too. */
  public static void writerEnters(Object lock) {
    acquire(lock);
    ThreadState thread = active();
    ShadowState entry = thread == null ? null : thread.detector.objects.find(lock);
    SyncObject readers = entry == null ? null : entry.syncs().get(MapHooks.NoKey.READERS);
    if (thread != null && readers != null) {
      thread.acquire(readers);
    }
  }

  /** A reader leaves: later writers learn what it knows, other readers do not. */
  public static void readerLeaves(Object lock) {
    ThreadState thread = active();
    if (thread != null) {
      thread.release(thread.detector.objects.of(lock).syncOf(MapHooks.NoKey.READERS));
    }
  }

  // ---- synchronization that makes no edges

  /**
   * From now on the running thread makes no edges. The JDK's locks call this on other threads, too;
   * those calls are ignored.
   */
  public static void ignoreEdges() {
    ThreadState thread = RaceDetector.running;
    if (thread != null && Thread.currentThread().isVirtual()) {
      thread.ignoringEdges++;
    }
  }

  public static void countEdges() {
    ThreadState thread = RaceDetector.running;
    if (thread != null && thread.ignoringEdges > 0 && Thread.currentThread().isVirtual()) {
      thread.ignoringEdges--;
    }
  }

  /**
   * A method of the code under test begins that makes a text. Logging may have called it, which
   * makes no edges; but the method itself does.
   *
   * @return what to pass to {@link #endText}
   */
  public static int beginText() {
    ThreadState thread = RaceDetector.running;
    if (thread == null || !Thread.currentThread().isVirtual()) {
      return 0;
    }
    int before = thread.ignoringEdges;
    thread.ignoringEdges = 0;
    return before;
  }

  /** The method ends. */
  public static void endText(int before) {
    ThreadState thread = RaceDetector.running;
    if (thread != null && Thread.currentThread().isVirtual()) {
      thread.ignoringEdges = before;
    }
  }

  // ---- classes

  /**
   * A static initializer begins. It happens before all uses of the class, so its accesses need not
   * be recorded.
   */
  public static void initializerBegins() {
    ThreadState thread = RaceDetector.running;
    if (thread != null) {
      thread.initializing++;
    }
  }

  public static void initializerEnds() {
    ThreadState thread = RaceDetector.running;
    if (thread != null && thread.initializing > 0) {
      thread.initializing--;
    }
  }

  /** Covers initializers that end with an exception, or whose class reports no accesses. */
  static void syncInitializerDepth() {
    ThreadState thread = RaceDetector.running;
    if (thread != null) {
      thread.initializing = InitializerHooks.initializerDepth();
    }
  }

  // ---- exceptions, interrupts and ends of threads

  /** An exception has been caught: it has left all calls without edges and static initializers. */
  public static void caught(Throwable thrown) {
    ThreadState thread = RaceDetector.running;
    if (thread != null) {
      thread.ignoringEdges = 0;
      thread.initializing = InitializerHooks.initializerDepth();
      thread.map = null;
      if (thrown instanceof InterruptedException) {
        thread.seesInterrupt();
      }
    }
  }

  /** The running thread has found out whether another one has ended. */
  public static void joined(Object other) {
    RaceDetector.joined(Hooks.active().raceStateOf((Thread) other));
  }

  /** The running thread interrupts another one. */
  public static void interrupts(Object other) {
    ThreadState thread = RaceDetector.running;
    ThreadState target = Hooks.active().raceStateOf((Thread) other);
    if (thread != null && target != null) {
      thread.release(target.interrupts());
    }
  }

  /** After the thread has asked whether it is interrupted. */
  public static void interruptSeen() {
    ThreadState thread = RaceDetector.running;
    if (thread != null) {
      thread.seesInterrupt();
    }
  }

  // ---- StampedLock

  /** An optimistic read begins: accesses are not recorded until the lock has validated it. */
  public static void optimistic() {
    ThreadState thread = RaceDetector.running;
    if (thread != null) {
      thread.isOptimistic = true;
    }
  }

  public static void validated() {
    ThreadState thread = RaceDetector.running;
    if (thread != null) {
      thread.isOptimistic = false;
    }
  }
}
