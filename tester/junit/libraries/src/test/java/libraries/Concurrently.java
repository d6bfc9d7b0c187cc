package libraries;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

final class Concurrently {

  interface Task {
    void run() throws Exception;
  }

  private Concurrently() {}

  /** Runs each task on its own thread, waits for all of them, and rethrows the first failure. */
  static void run(Task... tasks) throws Exception {
    List<Callable<Task>> calls =
        Stream.of(tasks)
            .<Callable<Task>>map(task ->
                () -> {
                  task.run();
                  return task;
                })
            .toList();
    try (ExecutorService threads = Executors.newFixedThreadPool(tasks.length)) {
      for (Future<Task> result : threads.invokeAll(calls)) {
        result.get();
      }
    }
  }
}
