package labkit.cluster;

import java.lang.Thread.UncaughtExceptionHandler;
import java.util.Collection;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import labkit.cluster.HiddenExceptions.Task;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the tasks that a solution gives to the JDK's executors and futures, to learn what they
 * throw. {@link labkit.solution.TaskCalls} puts the calls of these methods into the classes of a
 * solution.
 */
@SuppressWarnings("overloads") // nobody writes these calls: TaskCalls names them with their types
public final class WatchedTasks {

  private WatchedTasks() {}

  public static @Nullable Runnable watched(@Nullable Runnable task) {
    return task == null ? null : watched(task, Task.ONCE);
  }

  /** A task that runs again and again until it throws. */
  public static @Nullable Runnable repeated(@Nullable Runnable task) {
    return task == null ? null : watched(task, Task.REPEATED);
  }

  private static Runnable watched(Runnable task, Task kind) {
    Origin origin = Origin.ofCaller(kind);
    return () -> origin.run(task);
  }

  public static <T> @Nullable Callable<T> watched(@Nullable Callable<T> task) {
    Origin origin = Origin.ofCaller(Task.ONCE);
    return task == null ? null : () -> origin.call(() -> task.call());
  }

  /** A function that makes a future's value. */
  public static <T> @Nullable Supplier<T> watched(@Nullable Supplier<T> task) {
    Origin origin = Origin.ofCaller(Task.ONCE);
    return task == null ? null : () -> origin.call(() -> task.get());
  }

  /** A function that makes one future's value from another's. */
  public static <T, R> @Nullable Function<T, R> watched(@Nullable Function<T, R> task) {
    Origin origin = Origin.ofCaller(Task.ONCE);
    return task == null ? null : value -> origin.call(() -> task.apply(value));
  }

  /** A function of two futures' values, or of one future's value and exception. */
  public static <T, U, R> @Nullable BiFunction<T, U, R> watched(
      @Nullable BiFunction<T, U, R> task) {
    Origin origin = Origin.ofCaller(Task.ONCE);
    return task == null ? null : (value, other) -> origin.call(() -> task.apply(value, other));
  }

  /** An action on a future's value. */
  public static <T> @Nullable Consumer<T> watched(@Nullable Consumer<T> task) {
    Origin origin = Origin.ofCaller(Task.ONCE);
    return task == null ? null : value -> origin.run(() -> task.accept(value));
  }

  /** An action on two futures' values, or on the value or exception of one. */
  public static <T, U> @Nullable BiConsumer<T, U> watched(@Nullable BiConsumer<T, U> task) {
    Origin origin = Origin.ofCaller(Task.ONCE);
    return task == null ? null : (value, other) -> origin.run(() -> task.accept(value, other));
  }

  public static <T> @Nullable Collection<Callable<T>> watched(
      @Nullable Collection<? extends Callable<T>> tasks) {
    return tasks == null ? null : tasks.stream().map(WatchedTasks::<T>watched).toList();
  }

  /**
   * A solution's own handler of uncaught exceptions. The thread is lost all the same, so the
   * default handler is called first.
   */
  public static @Nullable UncaughtExceptionHandler watched(
      @Nullable UncaughtExceptionHandler handler) {
    return handler == null
        ? null
        : (thread, thrown) -> {
          uncaught(thread, thrown);
          handler.uncaughtException(thread, thrown);
        };
  }

  /** Wraps a solution's default handler so that it runs after the kit's. */
  public static @Nullable UncaughtExceptionHandler second(
      @Nullable UncaughtExceptionHandler handler) {
    UncaughtExceptionHandler first = Thread.getDefaultUncaughtExceptionHandler();
    if (first == null || handler == null) {
      return first == null ? handler : first;
    }
    return (thread, thrown) -> {
      first.uncaughtException(thread, thrown);
      handler.uncaughtException(thread, thrown);
    };
  }

  /** Calls the default handler, before the solution handles what has ended a thread. */
  public static void uncaught(Thread thread, Throwable thrown) {
    UncaughtExceptionHandler ofAll = Thread.getDefaultUncaughtExceptionHandler();
    if (ofAll != null) {
      ofAll.uncaughtException(thread, thrown);
    }
  }

  /** Records an exception of a task that the calling thread runs. */
  public static void thrown(Throwable thrown) {
    Origin.ofCaller(Task.ONCE).saw(thrown);
  }

  private interface Body<T extends @Nullable Object, E extends Exception> {
    T run() throws E;
  }

  /** Remembers the owner of a task, because a pool's thread may belong to another one. */
  private record Origin(@Nullable ThreadOwner owner, Task kind) {

    static Origin ofCaller(Task kind) {
      return new Origin(ThreadOwner.currentOrLatestTest(), kind);
    }

    /** Runs a task, and passes on what it throws. */
    <T extends @Nullable Object, E extends Exception> T call(Body<T, E> task) throws E {
      try {
        return task.run();
      } catch (Throwable thrown) {
        saw(thrown);
        throw thrown;
      }
    }

    void run(Runnable task) {
      call(() -> {
        task.run();
        return null;
      });
    }

    void saw(Throwable thrown) {
      if (owner != null) {
        owner.testRun().hidden.taskThrew(thrown, kind, owner);
      }
    }
  }
}
