package raft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs tasks on one thread, in batches. A task's result is withheld until its batch has been
 * flushed, so one disk write serves the whole batch, and no reply gets ahead of that write.
 *
 * <p>Threading: any thread may submit a task, but a task must not wait for another.
 */
final class EventLoop {

  /** {@code action} returns the step that publishes its result; {@code cancel} stands in for it. */
  private record Task(Supplier<Runnable> action, Runnable cancel) {}

  private final BlockingQueue<Task> queue = new LinkedBlockingQueue<>();
  private volatile boolean isStopped;

  /** Runs a task and waits for its result, which is empty once the loop has stopped. */
  <T> Optional<T> call(Supplier<T> task) {
    CompletableFuture<Optional<T>> result = new CompletableFuture<>();
    Supplier<Runnable> action =
        () -> {
          T value = task.get();
          return () -> result.complete(Optional.of(value));
        };
    enqueue(new Task(action, () -> result.complete(Optional.empty())));
    return result.join();
  }

  /** Runs a task without waiting for it. */
  void post(Runnable task) {
    Runnable nothing = () -> {};
    enqueue(
        new Task(
            () -> {
              task.run();
              return nothing;
            },
            nothing));
  }

  private void enqueue(Task task) {
    queue.add(task);
    if (isStopped) { // checked afterward, so that either we or run() will see the task
      task.cancel.run();
    }
  }

  /**
   * Loops until {@link #stop} or an interrupt. Missed ticks are dropped, so that a server that was
   * paused does not conclude that everyone else has failed.
   */
  void run(Duration tickInterval, Runnable tick, Runnable flush) {
    List<Task> batch = new ArrayList<>();
    long nextTickNanos = System.nanoTime() + tickInterval.toNanos();
    try {
      while (true) {
        Task first = queue.poll(nextTickNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        if (first != null) {
          batch.add(first);
          queue.drainTo(batch);
        }
        if (isStopped) {
          return;
        }
        List<Runnable> results = batch.stream().map(task -> task.action.get()).toList();
        if (System.nanoTime() - nextTickNanos >= 0) {
          nextTickNanos = System.nanoTime() + tickInterval.toNanos();
          tick.run();
        }
        flush.run();
        results.forEach(Runnable::run);
        batch.clear();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      isStopped = true;
      queue.drainTo(batch);
      batch.forEach(task -> task.cancel.run());
    }
  }

  /** Ends the loop within one tick. */
  void stop() {
    isStopped = true;
  }
}
