package simulated;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import labkit.simulator.Simulation;

/** Small multithreaded programs, in which the simulator can inject scheduling delays. */
public final class ChoiceSamples {

  private static final int THREADS = 5;

  private ChoiceSamples() {}

  private static void all(Threads.Code code) throws InterruptedException {
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < THREADS; i++) {
      threads.add(Threads.start(Thread.ofVirtual().name("worker-" + i), code));
    }
    for (Thread thread : threads) {
      thread.join();
    }
  }

  /** Threads that increment a counter and wake each other. */
  public static void work() throws InterruptedException {
    AtomicInteger count = new AtomicInteger();
    Object turn = new Object();
    all(() -> {
      for (int i = 0; i < 20; i++) {
        count.incrementAndGet();
        synchronized (turn) {
          if (i % 4 == 0) {
            turn.notify();
          } else {
            turn.wait(2);
          }
        }
      }
    });
  }

  /** The random values that each thread draws, sorted by thread. The threads share one lock. */
  public static List<String> numbers() throws InterruptedException {
    List<String> drawn = Collections.synchronizedList(new ArrayList<>());
    Random ofTheTest = Simulation.perThreadRandom();
    all(() -> {
      for (int i = 0; i < 10; i++) {
        List<Integer> order = new ArrayList<>(IntStream.range(0, 20).boxed().toList());
        Collections.shuffle(order);
        drawn.add(
            String.join(
                " ",
                Thread.currentThread().getName(),
                String.valueOf(i),
                String.valueOf(Math.random()),
                String.valueOf(ThreadLocalRandom.current().nextLong()),
                String.valueOf(new Random().nextInt()),
                UUID.randomUUID().toString(),
                order.toString(),
                String.valueOf(ofTheTest.nextInt(1_000_000))));
      }
    });
    Collections.sort(drawn);
    return drawn;
  }
}
