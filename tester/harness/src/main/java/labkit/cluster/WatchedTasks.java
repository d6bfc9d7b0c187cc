package labkit.cluster;

import static org.apiguardian.api.API.Status.INTERNAL;

import java.lang.Thread.UncaughtExceptionHandler;
import java.util.Collection;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import labkit.cluster.internal.HiddenExceptions.Task;
import labkit.cluster.internal.Ownership;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the tasks that a solution submits to the JDK's executors and futures, to observe their
 * exceptions. {@link labkit.solution.TaskInstrumenter} inserts calls to these methods, by name,
 * into a solution's bytecode.
 *
 * <p>This class cannot move or be renamed: the compiled submissions that the grader has stored call
 * it by name.
 */
@API(status = INTERNAL)
@SuppressWarnings("overloads") // only generated calls use these, with exact types
public final class WatchedTasks {

  private WatchedTasks() {}

  public static @Nullable Runnable watched(@Nullable Runnable task) {
    return task == null ? null : watched(task, Task.ONCE);
  }

  /** Wraps a periodic task. */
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

  public static <T> @Nullable Supplier<T> watched(@Nullable Supplier<T> task) {
    Origin origin = Origin.ofCaller(Task.ONCE);
    return task == null ? null : () -> origin.call(() -> task.get());
  }

  public static <T, R> @Nullable Function<T, R> watched(@Nullable Function<T, R> task) {
    Origin origin = Origin.ofCaller(Task.ONCE);
    return task == null ? null : value -> origin.call(() -> task.apply(value));
  }

  public static <T, U, R> @Nullable BiFunction<T, U, R> watched(
      @Nullable BiFunction<T, U, R> task) {
    Origin origin = Origin.ofCaller(Task.ONCE);
    return task == null ? null : (value, other) -> origin.call(() -> task.apply(value, other));
  }

  public static <T> @Nullable Consumer<T> watched(@Nullable Consumer<T> task) {
    Origin origin = Origin.ofCaller(Task.ONCE);
    return task == null ? null : value -> origin.run(() -> task.accept(value));
  }

  public static <T, U> @Nullable BiConsumer<T, U> watched(@Nullable BiConsumer<T, U> task) {
    Origin origin = Origin.ofCaller(Task.ONCE);
    return task == null ? null : (value, other) -> origin.run(() -> task.accept(value, other));
  }

  public static <T> @Nullable Collection<Callable<T>> watched(
      @Nullable Collection<? extends Callable<T>> tasks) {
    return tasks == null ? null : tasks.stream().map(WatchedTasks::<T>watched).toList();
  }

  /** Wraps a thread's own exception handler, so that the kit's handler runs first. */
  public static @Nullable UncaughtExceptionHandler watched(
      @Nullable UncaughtExceptionHandler handler) {
    return handler == null
        ? null
        : (thread, thrown) -> {
          uncaught(thread, thrown);
          handler.uncaughtException(thread, thrown);
        };
  }

  /** Wraps a solution's default exception handler to run second, after the kit's. */
  public static @Nullable UncaughtExceptionHandler second(
      @Nullable UncaughtExceptionHandler handler) {
    UncaughtExceptionHandler kitHandler = Thread.getDefaultUncaughtExceptionHandler();
    if (kitHandler == null || handler == null) {
      return kitHandler == null ? handler : kitHandler;
    }
    return (thread, thrown) -> {
      kitHandler.uncaughtException(thread, thrown);
      handler.uncaughtException(thread, thrown);
    };
  }

  /** Calls the default handler. Inserted first in a ThreadGroup.uncaughtException override. */
  public static void uncaught(Thread thread, Throwable thrown) {
    UncaughtExceptionHandler defaultHandler = Thread.getDefaultUncaughtExceptionHandler();
    if (defaultHandler != null) {
      defaultHandler.uncaughtException(thread, thrown);
    }
  }

  /** Records the exception of a task that extends a JDK task class and so is not wrapped. */
  public static void thrown(Throwable thrown) {
    Origin.ofCaller(Task.ONCE).report(thrown);
  }

  private interface Body<T extends @Nullable Object, E extends Exception> {
    T run() throws E;
  }

  /** Remembers who submitted a task, because the pool thread may belong to another server. */
  private record Origin(@Nullable ThreadOwner owner, Task kind) {

    static Origin ofCaller(Task kind) {
      return new Origin(Ownership.currentOwnerOrLatestTest(), kind);
    }

    <T extends @Nullable Object, E extends Exception> T call(Body<T, E> task) throws E {
      try {
        return task.run();
      } catch (Throwable thrown) {
        report(thrown);
        throw thrown;
      }
    }

    void run(Runnable task) {
      call(() -> {
        task.run();
        return null;
      });
    }

    void report(Throwable thrown) {
      if (owner != null) {
        owner.testRun().parts().hiddenExceptions().onTaskFailed(thrown, kind, owner);
      }
    }
  }
}
