package simulated.races;

import java.util.concurrent.atomic.AtomicInteger;
import simulated.Threads;

/** A program that has fewer preemption points if some work of the JDK's orders two threads. */
public final class FirstUse {

  private static final int STEPS = 50;

  private FirstUse() {}

  /** One thread reads a variable before the work, and another reads it afterwards. */
  public static void readAround(Runnable work) throws InterruptedException {
    int[] shared = new int[1];
    Both.staggered(
        () -> {
          int _ = shared[0];
          work.run();
        },
        () -> {
          work.run();
          Thread rival = Threads.start(FirstUse::count);
          for (int i = 0; i < STEPS; i++) {
            int _ = shared[0];
          }
          rival.join();
        });
  }

  private static void count() {
    AtomicInteger counter = new AtomicInteger();
    for (int i = 0; i < STEPS; i++) {
      counter.incrementAndGet();
    }
  }
}
