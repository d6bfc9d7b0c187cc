package labkit.simulator.hooks;

import java.lang.ref.Cleaner;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ScheduledFuture;
import java.util.stream.BaseStream;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The static methods that rewritten code calls instead of the JDK's. On a thread that is not
 * simulated they do what the original does. Most are described at {@link HookHandler}.
 */
public final class Hooks {

  private static final long EPOCH_MS = 1_700_000_000_000L;
  private static final long NANOS_PER_MS = 1_000_000;
  private static final long NANOS_PER_S = 1_000_000_000;

  /** Handles the calls of threads that are not simulated. */
  public static final HookHandler REAL = new HookHandler() {};

  /** The running simulation; {@link #REAL} if there is none. */
  public static volatile HookHandler handler = REAL;

  private static final List<Class<?>> EARLY = new CopyOnWriteArrayList<>();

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

  public static void refuse(String what) {
    active().refuse(what);
  }

  public static void entersKitMethod(KitMethod method, Object argument) {
    active().entersKitMethod(method, argument);
  }

  // ---- clocks

  public static long nanoTime() {
    active().looksAtClock();
    return active().nanoTime();
  }

  /**
   * What the JDK's code sees. It looks at the clock more often in the first run than in later ones,
   * as it initializes its classes, so no time passes.
   */
  public static long nanoTimeInJdk() {
    return active().nanoTime();
  }

  public static void beforeToolReadsClock() {
    active().beforeToolReadsClock();
  }

  public static long currentTimeMillis() {
    return isActive() ? EPOCH_MS + nanoTimeInJdk() / NANOS_PER_MS : System.currentTimeMillis();
  }

  /** For java.time: the nanoseconds since {@code offsetSeconds} after the start of 1970. */
  public static long nanosSince(long offsetSeconds, long real) {
    return isActive() ? (EPOCH_MS / 1000 - offsetSeconds) * NANOS_PER_S + nanoTime() : real;
  }

  // ---- monitors

  public static void monitorEnter(Object monitor) {
    Objects.requireNonNull(monitor);
    active().monitorEnter(monitor);
  }

  public static void monitorExit(Object monitor) {
    active().monitorExit(monitor);
  }

  /**
   * Enters a monitor. In a simulation the JVM locks another object, which no other thread locks.
   */
  public static Object enterInstead(Object monitor) {
    monitorEnter(monitor);
    return isActive() ? Thread.currentThread() : monitor;
  }

  /** Leaves the monitor; returns the object that the JVM is to unlock. */
  public static Object exitInstead(Object monitor) {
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
    active().await(monitor, millis);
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

  public static void owns(Object lock, @Nullable Thread owner) {
    active().owns(lock, owner);
  }

  // ---- places where another thread may run

  public static void backEdge() {
    active().backEdge();
  }

  public static void mayYield() {
    active().mayYield();
  }

  public static void mayYieldUnlocked() {
    active().mayYieldUnlocked();
  }

  public static void mayYieldAfter() {
    active().mayYieldAfter();
  }

  // ---- threads

  public static Thread currentThread() {
    return active().currentThread();
  }

  public static void starting(Thread thread) {
    handler.starting(thread);
  }

  public static boolean startsTwin(Thread platform) {
    return !platform.isVirtual() && active().startsTwin(platform);
  }

  public static @Nullable Thread twin(@Nullable Thread thread) {
    return thread == null || thread.isVirtual() ? null : handler.twin(thread);
  }

  public static long nextThreadId() {
    return handler.nextThreadId();
  }

  public static boolean joins(Thread thread, long millis) throws InterruptedException {
    return millis >= 0 && active().joins(thread, millis);
  }

  /** The thread to unpark when the code under test unparks the given one. */
  public static @Nullable Thread wakes(@Nullable Thread thread) {
    Thread twin = twin(thread);
    Thread woken = twin == null ? thread : twin;
    if (woken != null) {
      handler.wakes(woken);
    }
    return woken;
  }

  public static void pinned() {
    active().pinned();
  }

  /** What toString() of a thread returns: without the carrier thread. Elsewhere null. */
  public static @Nullable String describe(Thread thread) {
    String state = thread.getState().toString().toLowerCase(Locale.ROOT);
    return isActive()
        ? "VirtualThread[#%d,%s]/%s".formatted(thread.threadId(), thread.getName(), state)
        : null;
  }

  // ---- the common pool

  public static boolean runsAsync(Runnable task) {
    return active().runsAsync(task);
  }

  /** Runs the task on a simulated thread of its own. Returns null outside a simulation. */
  public static @Nullable ForkJoinTask<?> fork(ForkJoinTask<?> task) {
    return runsAsync(task::quietlyInvoke) ? task : null;
  }

  public static @Nullable ScheduledFuture<?> runsDelayed(ScheduledFuture<?> task) {
    return active().runsDelayed(task);
  }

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

  // ---- what the JVM does at moments that no seed controls

  /** What Cleaner.register returns: the action runs only when asked for. Elsewhere null. */
  public static Cleaner.@Nullable Cleanable cleanable(Runnable action) {
    return isActive() ? new OnceCleanable(action) : null;
  }

  private static final class OnceCleanable implements Cleaner.Cleanable {

    private @Nullable Runnable action;

    OnceCleanable(Runnable action) {
      this.action = action;
    }

    @Override
    public void clean() {
      Runnable todo = action;
      action = null;
      if (todo != null) {
        todo.run();
      }
    }
  }

  /** A static initializer has ended. */
  public static void initialized(Class<?> type) {
    if (handler == REAL) {
      EARLY.add(type);
    } else {
      handler.initialized(type);
    }
  }

  /** The classes of the code under test that were initialized before the first simulation. */
  public static List<Class<?>> initializedEarly() {
    return List.copyOf(EARLY);
  }
}
