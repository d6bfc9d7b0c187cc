package simulated;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import labkit.simulator.Simulation;

/** Loops that compute, and loops that spin waiting for another thread. */
public final class LoopSamples {

  private static final long MS = 1_000_000;

  private static volatile boolean isOver;
  private static boolean isOverPlain;
  private static int sum;

  private LoopSamples() {}

  /** Returns the findings for a server that computes every 10 ms for a minute. */
  public static List<String> computePeriodically(int iterations) throws InterruptedException {
    HostSamples.onHost(() -> {
      for (int i = 0; i < 6000; i++) {
        Threads.sleep(10);
        compute(iterations);
      }
    });
    return HostSamples.findingLines();
  }

  /** Like {@link #computePeriodically}, but the loop updates shared state. */
  public static List<String> countPeriodically() throws InterruptedException {
    AtomicInteger count = new AtomicInteger();
    HostSamples.onHost(() -> {
      for (int i = 0; i < 6000; i++) {
        Threads.sleep(10);
        while (count.incrementAndGet() % 1500 != 0) {}
      }
    });
    return HostSamples.findingLines();
  }

  public static long computationMs(int iterations) throws InterruptedException {
    long before = System.nanoTime();
    HostSamples.onHost(() -> compute(iterations));
    return (System.nanoTime() - before) / MS;
  }

  private static void compute(int iterations) {
    for (int i = 0; i < iterations; i++) {
      sum += i;
    }
  }

  /** Returns the findings for a server thread that spins. */
  public static List<String> spinOnVolatileField() throws InterruptedException {
    isOver = false;
    return findingsOf(
        () -> {
          while (!isOver) {}
        },
        () -> isOver = true);
  }

  public static List<String> spinOnPlainField() throws InterruptedException {
    isOverPlain = false;
    return findingsOf(
        () -> {
          while (!isOverPlain) {}
        },
        () -> isOverPlain = true);
  }

  private static List<String> findingsOf(Threads.Code loop, Runnable end)
      throws InterruptedException {
    Thread spinner = HostSamples.start(Simulation.newHost("m"), loop);
    Thread.sleep(10_000);
    List<String> findings = HostSamples.findingLines();
    end.run();
    spinner.join();
    return findings;
  }
}
