package labkit.simulator.hooks;

import java.lang.ref.Cleaner;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.BaseStream;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The hooks for time, monitors and threads, which rewritten code calls in place of JDK methods. On
 * an unsimulated thread, most call the original or do nothing. {@link HookHandler} documents those
 * that delegate to it.
 */
public final class Hooks {

  private static final long SIMULATED_WALL_CLOCK_BASE_MS = 1_700_000_000_000L;
  private static final long NANOS_PER_MS = 1_000_000;
  private static final long NANOS_PER_S = 1_000_000_000;

  /** The handler for threads that are not simulated. */
  public static final HookHandler REAL = new HookHandler() {};

  /**
   * The running simulation's handler, or {@link #REAL} if there is none. It is not volatile,
   * because it is read in every loop iteration, and simulated threads run on the thread that sets
   * it.
   */
  public static HookHandler handler = REAL;

  private static final List<Class<?>> INITIALIZED_EARLY = new CopyOnWriteArrayList<>();

  private Hooks() {}

  /** Whether the calling thread is simulated. */
  public static boolean isActive() {
    return active() != REAL;
  }

  /** The handler for the calling thread. */
  static HookHandler active() {
    HookHandler running = handler;
    return running != REAL && Thread.currentThread().isVirtual() ? running : REAL;
  }

  /** In a simulation, throws because the operation is unsupported. */
  public static void refuse(String operation) {
    active().refuse(operation);
  }

  public static void onKitMethod(KitMethod method, Object argument) {
    active().onKitMethod(method, argument);
  }

  // ---- Clocks

  public static long nanoTime() {
    active().onClockRead();
    return active().nanoTime();
  }

  /**
   * For the JDK's own clock reads, which unlike others cost no virtual time. The JDK reads the
   * clock more often in a process's first run, while it initializes classes, and that must not
   * change the run.
   */
  public static long nanoTimeInJdk() {
    return active().nanoTime();
  }

  public static void beforeTestLibraryReadsClock() {
    active().beforeTestLibraryReadsClock();
  }

  public static long currentTimeMillis() {
    return isActive()
        ? SIMULATED_WALL_CLOCK_BASE_MS + nanoTimeInJdk() / NANOS_PER_MS
        : System.currentTimeMillis();
  }

  /** For java.time: the nanoseconds since {@code offsetSeconds} after the epoch. */
  public static long nanoTimeAdjustment(long offsetSeconds, long realNanos) {
    return isActive()
        ? (SIMULATED_WALL_CLOCK_BASE_MS / 1000 - offsetSeconds) * NANOS_PER_S + nanoTime()
        : realNanos;
  }

  /** Not a clock read, so that enabling a log line does not change a run. */
  public static Instant timeOfLogRecord() {
    return isActive()
        ? Instant.ofEpochMilli(SIMULATED_WALL_CLOCK_BASE_MS).plusNanos(active().elapsedNanos())
        : Instant.now();
  }

  // ---- Java monitors. await, signal and signalAll replace wait, notify and notifyAll.

  public static void monitorEnter(Object monitor) {
    Objects.requireNonNull(monitor);
    active().monitorEnter(monitor);
  }

  public static void monitorExit(Object monitor) {
    active().monitorExit(monitor);
  }

  /**
   * Enters a simulated monitor, and returns an uncontended object for the JVM to lock instead. JDK
   * code that calls wait() needs this, or it would keep the real monitor while it waits.
   */
  public static Object enterSubstituteMonitor(Object monitor) {
    monitorEnter(monitor);
    return isActive() ? Thread.currentThread() : monitor;
  }

  /** Exits a simulated monitor, and returns the object for the JVM to unlock. */
  public static Object exitSubstituteMonitor(Object monitor) {
    monitorExit(monitor);
    return isActive() ? Thread.currentThread() : monitor;
  }

  public static boolean holdsLock(Object monitor) {
    return active().holdsLock(monitor);
  }

  public static void await(Object monitor) throws InterruptedException {
    await(monitor, 0);
  }

  public static void await(Object monitor, long millis) throws InterruptedException {
    if (millis < 0) {
      throw new IllegalArgumentException("timeout value is negative");
    }
    active().await(monitor, millis, TimeUnit.MILLISECONDS);
  }

  public static void await(Object monitor, long millis, int nanos) throws InterruptedException {
    if (millis < 0 || nanos < 0 || nanos > 999_999) {
      throw new IllegalArgumentException("timeout value is negative or out of range");
    }
    await(monitor, nanos > 0 && millis < Long.MAX_VALUE ? millis + 1 : millis);
  }

  public static void signal(Object monitor) {
    active().signal(monitor);
  }

  public static void signalAll(Object monitor) {
    active().signalAll(monitor);
  }

  public static void onOwnerChanged(Object lock, @Nullable Thread owner) {
    active().onOwnerChanged(lock, owner);
  }

  // ---- Preemption points

  public static void onBackEdge() {
    active().onBackEdge();
  }

  public static void maybeYieldBeforeSync() {
    active().maybeYieldBeforeSync();
  }

  public static void maybeYieldBeforeInertSync() {
    active().maybeYieldBeforeInertSync();
  }

  public static void maybeYieldBeforeMonitor(@Nullable Object monitor) {
    active().maybeYieldBeforeMonitor(monitor);
  }

  public static void maybeYieldBeforeCollection(@Nullable Object collection) {
    active().maybeYieldBeforeCollection(collection);
  }

  public static void maybeYieldIfUnlocked() {
    StepHooks.beforeYield();
    active().maybeYieldIfUnlocked();
  }

  public static void maybeYieldAfterSync() {
    StepHooks.beforeYield();
    active().maybeYieldAfterSync();
  }

  // ---- Threads. A twin is a virtual thread that runs in place of a platform thread.

  public static Thread currentThread() {
    return active().currentThread();
  }

  public static void beforeStart(Thread thread) {
    handler.beforeStart(thread);
  }

  public static boolean tryStartTwin(Thread platform) {
    return !platform.isVirtual() && active().tryStartTwin(platform);
  }

  public static @Nullable Thread twinOf(@Nullable Thread thread) {
    return thread == null || thread.isVirtual() ? null : handler.twinOf(thread);
  }

  public static long nextThreadId() {
    return handler.nextThreadId();
  }

  public static boolean tryJoin(Thread thread, long millis) throws InterruptedException {
    return millis >= 0 && active().tryJoin(thread, millis);
  }

  /** Returns the thread to unpark: the virtual twin of a platform thread, if it has one. */
  public static @Nullable Thread beforeUnpark(@Nullable Thread thread) {
    Thread twin = twinOf(thread);
    Thread woken = twin == null ? thread : twin;
    if (woken != null) {
      handler.beforeUnpark(woken);
    }
    return woken;
  }

  public static void onPinned() {
    active().onPinned();
  }

  /** A virtual thread's toString() without its carrier thread. Null outside a simulation. */
  public static @Nullable String describeThread(Thread thread) {
    String state = thread.getState().toString().toLowerCase(Locale.ROOT);
    return isActive()
        ? "VirtualThread[#%d,%s]/%s".formatted(thread.threadId(), thread.getName(), state)
        : null;
  }

  // ---- The common pool

  public static boolean tryRunAsync(Runnable task) {
    return active().tryRunAsync(task);
  }

  /** Runs the task on a simulated thread of its own. Returns null outside a simulation. */
  public static @Nullable ForkJoinTask<?> fork(ForkJoinTask<?> task) {
    return tryRunAsync(task::quietlyInvoke) ? task : null;
  }

  public static @Nullable ScheduledFuture<?> runDelayedOrNull(ScheduledFuture<?> task) {
    return active().runDelayedOrNull(task);
  }

  // Parallel streams stay sequential, because they would run on the common pool's real threads.

  public static <T> Stream<T> parallelStream(Collection<T> collection) {
    return collection.stream();
  }

  public static BaseStream<?, ?> parallel(BaseStream<?, ?> stream) {
    return stream;
  }

  public static IntStream parallel(IntStream stream) {
    return stream;
  }

  public static LongStream parallel(LongStream stream) {
    return stream;
  }

  public static DoubleStream parallel(DoubleStream stream) {
    return stream;
  }

  // ---- Garbage collection and class initialization

  public static void retainReferent(@Nullable Object referent) {
    active().retainReferent(referent);
  }

  /** Replaces Cleaner.register, so the action runs only on request. Null outside a simulation. */
  public static Cleaner.@Nullable Cleanable newCleanable(Runnable action) {
    return isActive() ? new OnceCleanable(action) : null;
  }

  private static final class OnceCleanable implements Cleaner.Cleanable {

    private @Nullable Runnable action;

    OnceCleanable(Runnable action) {
      this.action = action;
    }

    @Override
    public void clean() {
      Runnable pending = action;
      action = null;
      if (pending != null) {
        pending.run();
      }
    }
  }

  public static void onInitialized(Class<?> type) {
    if (handler == REAL) {
      INITIALIZED_EARLY.add(type);
    } else {
      handler.onInitialized(type);
    }
  }

  /** The rewritten classes that were initialized while no simulation was running. */
  public static List<Class<?>> initializedEarly() {
    return List.copyOf(INITIALIZED_EARLY);
  }
}
