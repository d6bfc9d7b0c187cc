package labkit.simulator.hooks;

import static labkit.simulator.hooks.JdkMembers.accessible;
import static labkit.simulator.hooks.JdkMembers.call;
import static labkit.simulator.hooks.JdkMembers.field;
import static labkit.simulator.hooks.JdkMembers.get;
import static labkit.simulator.hooks.JdkMembers.loadClass;
import static labkit.simulator.hooks.JdkMembers.method;
import static labkit.simulator.hooks.JdkMembers.set;
import static labkit.simulator.hooks.JdkMembers.staticValue;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Timer;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Access to internals of the JDK: virtual threads with a custom scheduler, the JVM's monitors, and
 * sources of randomness. Needs the {@code --add-opens} of build/sim.args; known to work with JDK
 * 25, 26 and 27.
 */
public final class JdkInternals {

  private static final int NO_CHARACTERISTICS = 0;

  static {
    // Load these now: their initializers draw random numbers, which would alter the first run.
    loadClass("java.util.concurrent.ThreadLocalRandom");
    loadClass("java.util.SplittableRandom");
  }

  private static final Class<?> VIRTUAL_THREAD = loadClass("java.lang.VirtualThread");
  private static final Constructor<?> NEW_VIRTUAL_THREAD =
      accessible(
          call(() ->
              VIRTUAL_THREAD.getDeclaredConstructor(
                  Executor.class, String.class, int.class, Runnable.class)));
  private static final Field SCHEDULER = field(VIRTUAL_THREAD, "scheduler");
  private static final Field INHERITABLE_LOCALS = field(Thread.class, "inheritableThreadLocals");
  private static final Field RANDOM_PROBE = field(Thread.class, "threadLocalRandomProbe");
  private static final Field TIMER_QUEUES =
      field(loadClass("java.lang.VirtualThread$DelayedTaskSchedulers"), "INSTANCE");
  private static final Method EXCLUSIVE_OWNER =
      method(AbstractOwnableSynchronizer.class, "getExclusiveOwnerThread");
  private static final Object MATH_RANDOM =
      staticValue(loadClass("java.lang.Math$RandomNumberGeneratorHolder"), "randomNumberGenerator");
  private static final Field SHUFFLE_RANDOM = field(Collections.class, "r");
  private static final Field HAS_SPARE_GAUSSIAN = field(Random.class, "haveNextNextGaussian");
  private static final Object THREAD_LOCAL_RANDOM =
      staticValue(loadClass("java.util.concurrent.ThreadLocalRandom"), "instance");
  private static final Field THREAD_NUMBER =
      field(loadClass("java.lang.Thread$ThreadNumbering"), "next");
  private static final Object POOL_NUMBER =
      staticValue(loadClass("java.util.concurrent.Executors$DefaultThreadFactory"), "poolNumber");
  private static final Object TIMER_NUMBER = staticValue(Timer.class, "nextSerialNumber");

  /** Not a Field, which is too slow for every context switch. */
  private static final MethodHandle STATE =
      call(() -> MethodHandles.lookup().unreflectGetter(field(VIRTUAL_THREAD, "state")))
          .asType(MethodType.methodType(int.class, Thread.class));

  private static final int BLOCKED = (int) staticValue(VIRTUAL_THREAD, "BLOCKED");
  private static final int UNBLOCKED = (int) staticValue(VIRTUAL_THREAD, "UNBLOCKED");
  private static final Class<?> SNAPSHOT_CLASS = loadClass("jdk.internal.vm.ThreadSnapshot");
  private static final Method TAKE_SNAPSHOT = method(SNAPSHOT_CLASS, "of", Thread.class);
  private static final Method THREAD_STATE = method(SNAPSHOT_CLASS, "threadState");
  private static final Method BLOCKED_ON = method(SNAPSHOT_CLASS, "blockedOn");
  private static final Field LOCKS = field(SNAPSHOT_CLASS, "locks");
  private static final Field LOCKED_OBJECT =
      field(loadClass("jdk.internal.vm.ThreadSnapshot$ThreadLock"), "obj");

  private static final Field THREAD_FIELD_HOLDER = field(Thread.class, "holder");
  private static final Field TASK = field(loadClass("java.lang.Thread$FieldHolder"), "task");
  private static final Class<?> POOL_WORKER =
      loadClass("java.util.concurrent.ThreadPoolExecutor$Worker");
  private static final Field EXECUTOR_OF_WORKER = field(POOL_WORKER, "this$0"); // its outer object

  private JdkInternals() {}

  /** Creates an unstarted virtual thread. Call {@link #setScheduler} before it starts. */
  public static Thread newThread(String name, Runnable body) {
    return call(() ->
        (Thread)
            NEW_VIRTUAL_THREAD.newInstance(
                (Executor) Runnable::run, name, NO_CHARACTERISTICS, body));
  }

  /** The thread must be virtual and not yet started. */
  public static void setScheduler(Thread thread, Executor scheduler) {
    set(SCHEDULER, thread, scheduler);
  }

  public static Executor schedulerOf(Thread thread) {
    return call(() -> (Executor) SCHEDULER.get(thread));
  }

  /** Gives {@code to} the same map of thread-locals, not a copy, so only one of them may run. */
  public static void shareInheritableLocals(Thread to, Thread from) {
    set(INHERITABLE_LOCALS, to, get(INHERITABLE_LOCALS, from));
  }

  /** Sets the service that wakes sleeping virtual threads. */
  public static void setTimerService(ScheduledExecutorService service) {
    Arrays.fill((ScheduledExecutorService[]) call(() -> TIMER_QUEUES.get(null)), service);
  }

  /** The owner of a java.util.concurrent lock; null if it is free. */
  public static @Nullable Thread ownerOf(AbstractOwnableSynchronizer lock) {
    return call(() -> (Thread) EXCLUSIVE_OWNER.invoke(lock));
  }

  /** The synchronizer of the lock that a condition belongs to. */
  public static AbstractQueuedSynchronizer lockOf(
      AbstractQueuedSynchronizer.ConditionObject condition) {
    return call(
        () -> (AbstractQueuedSynchronizer) field(condition.getClass(), "this$0").get(condition));
  }

  /** The pool that a platform thread works for, if any. */
  public static Optional<ThreadPoolExecutor> executorOf(Thread platform) {
    Object task = call(() -> TASK.get(THREAD_FIELD_HOLDER.get(platform)));
    return POOL_WORKER.isInstance(task)
        ? Optional.of(call(() -> (ThreadPoolExecutor) EXECUTOR_OF_WORKER.get(task)))
        : Optional.empty();
  }

  /** Seeds the JDK's shared generators. Must be called on the carrier thread. */
  public static void seedRandomness(Random random) {
    ((Random) MATH_RANDOM).setSeed(random.nextLong());
    // ThreadLocalRandom's probe outlives a run, so reset it. Zero would mean uninitialized.
    set(RANDOM_PROBE, Thread.currentThread(), 1);
    set(SHUFFLE_RANDOM, null, null); // recreated on demand
    set(HAS_SPARE_GAUSSIAN, THREAD_LOCAL_RANDOM, false); // all threads share this instance
  }

  /** Resets the counters in the default names of threads, pools and timers. */
  public static void resetNames() {
    ((AtomicInteger) POOL_NUMBER).set(1);
    ((AtomicInteger) TIMER_NUMBER).set(0);
    set(THREAD_NUMBER, null, 0);
  }

  // ---- Real JVM monitors

  /** Whether a thread is blocked on a monitor, or was unblocked and has not run since. */
  public static boolean isBlockedOnMonitor(Thread thread) {
    try {
      int state = (int) STATE.invokeExact(thread);
      return state == BLOCKED || state == UNBLOCKED;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  /** The object on whose monitor the thread is currently blocked, if any. */
  public static Optional<Object> blockedOn(Thread thread) {
    return call(() -> {
      Object snapshot = TAKE_SNAPSHOT.invoke(null, thread);
      return snapshot != null && THREAD_STATE.invoke(snapshot) == Thread.State.BLOCKED
          ? Optional.ofNullable(BLOCKED_ON.invoke(snapshot))
          : Optional.empty();
    });
  }

  /** The objects whose monitors the thread owns. */
  public static Stream<Object> monitorsOf(Thread thread) {
    Object snapshot = call(() -> TAKE_SNAPSHOT.invoke(null, thread));
    return snapshot == null
        ? Stream.empty()
        : Arrays.stream(call(() -> (Object[]) LOCKS.get(snapshot)))
            .map(lock -> get(LOCKED_OBJECT, lock))
            .filter(Objects::nonNull);
  }
}
