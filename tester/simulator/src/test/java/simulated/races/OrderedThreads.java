package simulated.races;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import simulated.Threads;
import simulated.races.Both.Box;

/** Race-free programs ordered by the start and end of threads and tasks. */
public final class OrderedThreads {

  /** Runs a task on another thread, and waits for it. */
  private interface Runner {
    void run(Runnable task) throws Exception;
  }

  private final Box box = new Box(0);

  /** This thread writes, then a task, then this thread again. */
  private void inTurn(Runner runner) throws Exception {
    box.value++;
    runner.run(() -> box.value++);
    box.value++;
  }

  public void pollingIsAlive() throws Exception {
    inTurn(task -> {
      Thread thread = Thread.ofPlatform().start(task);
      while (thread.isAlive()) {
        Thread.sleep(1);
      }
    });
  }

  public void stateOfThread() throws Exception {
    inTurn(task -> {
      Thread thread = Thread.ofVirtual().start(task);
      while (thread.getState() != Thread.State.TERMINATED) {
        Thread.sleep(1);
      }
    });
  }

  public void timedJoin() throws Exception {
    inTurn(task -> Thread.startVirtualThread(task).join(Duration.ofSeconds(5)));
  }

  /** The handler runs on the failed thread, before that thread ends. */
  public void uncaughtException() throws Exception {
    inTurn(task ->
        Thread.ofPlatform()
            .uncaughtExceptionHandler((who, thrown) -> task.run())
            .start(() -> {
              task.run();
              throw new IllegalStateException("on purpose");
            })
            .join());
  }

  private void inPool(ExecutorService pool, Runner runner) throws Exception {
    inTurn(runner);
    pool.close();
  }

  public void get() throws Exception {
    ExecutorService pool = Executors.newFixedThreadPool(2);
    inPool(pool, task -> pool.submit(task).get());
  }

  public void timedGet() throws Exception {
    ExecutorService pool = Executors.newFixedThreadPool(1);
    inPool(pool, task -> pool.submit(task).get(5, TimeUnit.SECONDS));
  }

  public void pollingIsDone() throws Exception {
    ExecutorService pool = Executors.newFixedThreadPool(1);
    inPool(
        pool,
        task -> {
          Future<?> future = pool.submit(task);
          while (!future.isDone()) {
            Thread.sleep(1);
          }
        });
  }

  public void invokeAll() throws Exception {
    ExecutorService pool = Executors.newCachedThreadPool();
    inPool(pool, task -> pool.invokeAll(List.of(Executors.callable(task))));
  }

  public void invokeAny() throws Exception {
    ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor();
    inPool(pool, task -> pool.invokeAny(List.of(Executors.callable(task))));
  }

  public void firstCompleted() throws Exception {
    ExecutorService pool = Executors.newCachedThreadPool();
    inPool(
        pool,
        task -> {
          var tasks = new ExecutorCompletionService<Box>(pool);
          tasks.submit(task, new Box(0));
          tasks.take().get().value++;
        });
  }

  public void closeOfPool() throws Exception {
    inTurn(task -> {
      try (ExecutorService pool = Executors.newFixedThreadPool(3)) {
        pool.submit(task);
      }
    });
  }

  public void closeOfVirtualPool() throws Exception {
    inTurn(task -> {
      try (ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor()) {
        pool.submit(task);
      }
    });
  }

  public void singleThread() throws Exception {
    inTurn(task -> {
      try (ExecutorService one = Executors.newSingleThreadExecutor()) {
        for (int i = 0; i < 10; i++) {
          one.execute(task);
        }
      }
    });
  }

  public void futureTask() throws Exception {
    inTurn(task -> {
      FutureTask<String> future = new FutureTask<>(task, "");
      Thread.startVirtualThread(future);
      future.get();
    });
  }

  public void delayedFuture() throws Exception {
    inTurn(task ->
        CompletableFuture.runAsync(
                task, CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS))
            .get());
  }

  public void timeoutOfFuture() throws Exception {
    inTurn(task ->
        new CompletableFuture<String>()
            .completeOnTimeout("late", 5, TimeUnit.MILLISECONDS)
            .thenAccept(value -> task.run())
            .get());
  }

  public void timer() throws Exception {
    inTurn(task -> {
      CountDownLatch done = new CountDownLatch(1);
      Timer timer = new Timer();
      timer.schedule(
          new TimerTask() {
            @Override
            public void run() {
              task.run();
              done.countDown();
            }
          },
          5);
      done.await();
      timer.cancel();
    });
  }

  /** Each execution of a periodic task happens-before the next, even on another thread. */
  public void periodicTask() throws Exception {
    inTurn(task -> {
      CountDownLatch five = new CountDownLatch(5);
      try (ScheduledExecutorService pool = Executors.newScheduledThreadPool(3)) {
        Runnable counted =
            () -> {
              task.run();
              five.countDown();
            };
        Future<?> runs = pool.scheduleAtFixedRate(counted, 1, 10, TimeUnit.MILLISECONDS);
        five.await();
        runs.cancel(false);
      }
    });
  }

  /** The task reschedules itself, and may move to another thread. */
  public void rescheduledTask() throws Exception {
    CountDownLatch isDone = new CountDownLatch(1);
    try (ScheduledExecutorService pool = Executors.newScheduledThreadPool(3)) {
      Runnable task =
          new Runnable() {
            @Override
            public void run() {
              box.value++;
              if (box.value < 5) {
                pool.schedule(this, 2, TimeUnit.MILLISECONDS);
              } else {
                isDone.countDown();
              }
            }
          };
      pool.execute(task);
      isDone.await();
      box.value++;
    }
  }

  public void manyThreads() throws Exception {
    int[] each = new int[400];
    for (int round = 0; round < 3; round++) {
      List<Thread> all = new ArrayList<>();
      for (int i = 0; i < each.length; i++) {
        int mine = i;
        all.add(Thread.ofVirtual().start(() -> each[mine]++));
      }
      for (Thread thread : all) {
        thread.join();
      }
    }
  }

  public void interrupt() throws Exception {
    Thread sleeper =
        Threads.start(() -> {
          try {
            Thread.sleep(1_000_000);
          } catch (InterruptedException e) {
            box.value++;
          }
        });
    Thread.sleep(5);
    box.value = 4;
    sleeper.interrupt();
    sleeper.join();
  }

  public void interruptedFlag() throws Exception {
    Thread loop =
        Threads.start(() -> {
          while (!Thread.currentThread().isInterrupted()) {
            Thread.onSpinWait();
          }
          box.value++;
        });
    box.value = 4;
    loop.interrupt();
    loop.join();
  }

  /** Writes before a cancellation happen-before the task's reaction to it. */
  public void cancelledTask() throws Exception {
    try (ExecutorService pool = Executors.newSingleThreadExecutor()) {
      Future<?> task =
          pool.submit(() -> {
            try {
              Thread.sleep(1_000_000);
            } catch (InterruptedException e) {
              box.value++;
            }
          });
      Thread.sleep(5);
      box.value = 7;
      task.cancel(true);
    }
    box.value++;
  }

  public void parallelStream() {
    int[] squares = new int[50];
    IntStream.range(0, squares.length).parallel().forEach(i -> squares[i] = i * i);
    Arrays.stream(squares).sum();
    IntStream.range(0, 50)
        .parallel()
        .mapToObj(Box::new)
        .collect(Collectors.toList())
        .forEach(box -> box.value++);
  }

  /** Looks up waiters by index, as a replicated state machine does. */
  public void futuresInAMap() throws Exception {
    Map<Integer, CompletableFuture<Box>> waiting = new ConcurrentHashMap<>();
    LinkedBlockingQueue<Integer> started = new LinkedBlockingQueue<>();
    Both.run(
        () -> {
          for (int i = 0; i < 4; i++) {
            CompletableFuture<Box> result = new CompletableFuture<>();
            waiting.put(i, result);
            started.add(i);
            result.get(5, TimeUnit.SECONDS).value++;
          }
        },
        () -> {
          for (int i = 0; i < 4; i++) {
            Box box = new Box(0);
            box.value = i;
            waiting.remove(started.take()).complete(box);
          }
        });
  }

  private static CompletableFuture<Box> counted(Box box) {
    return CompletableFuture.supplyAsync(() -> {
      box.value++;
      return box;
    });
  }

  /** Each stage is ordered after its dependencies, whichever thread runs it. */
  public void chainOfFutures() {
    Box left = new Box(0);
    Box right = new Box(0);
    counted(left)
        .thenCombineAsync(counted(right), (a, b) -> a.value++ + b.value++)
        .thenComposeAsync(
            value -> CompletableFuture.supplyAsync(() -> value + left.value + right.value))
        .join();
    left.value++;
  }

  public void allOfFutures() {
    int[] results = new int[5];
    CompletableFuture<?>[] all = new CompletableFuture<?>[results.length];
    for (int i = 0; i < all.length; i++) {
      int mine = i;
      all[i] = CompletableFuture.runAsync(() -> results[mine] = mine);
    }
    CompletableFuture.allOf(all)
        .thenRunAsync(() -> results[0] = Arrays.stream(results).sum())
        .join();
    results[1]++;
  }

  /** Completing exceptionally creates an edge too. */
  public void failedFuture() {
    List<String> notes = new ArrayList<>();
    CompletableFuture<String> failed =
        CompletableFuture.supplyAsync(() -> {
          notes.add("before");
          throw new IllegalStateException("on purpose");
        });
    try {
      failed.join();
    } catch (CompletionException e) {
      notes.add("after");
    }
    failed.handleAsync((value, thrown) -> notes.add("handled")).join();
  }

  public void failedTask() throws Exception {
    List<String> notes = new ArrayList<>();
    ExecutorService pool = Executors.newSingleThreadExecutor();
    Future<?> failing =
        pool.submit(() -> {
          notes.add("before");
          throw new IllegalStateException("on purpose");
        });
    try {
      failing.get();
    } catch (ExecutionException e) {
      notes.add("after");
    }
    pool.close();
  }

  private static final ScopedValue<Map<String, Integer>> REQUEST = ScopedValue.newInstance();

  public void scopedValue() {
    Map<String, Integer> map = new HashMap<>();
    ScopedValue.where(REQUEST, map).run(() -> REQUEST.get().put("a", 1));
    map.size();
  }

  public void threadLocal() throws Exception {
    ThreadLocal<List<Integer>> lists = ThreadLocal.withInitial(ArrayList::new);
    Both.run(() -> lists.get().add(1));
  }

  /** The inherited value was written before the child started. */
  public void inheritedThreadLocal() throws Exception {
    InheritableThreadLocal<Box> box = new InheritableThreadLocal<>();
    box.set(new Box(1));
    box.get().value++;
    Thread.ofVirtual().start(() -> box.get().value++).join();
    box.get().value++;
  }
}
