package simulated;

import java.util.List;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import labkit.simulator.SimulatedHost;
import labkit.simulator.Simulation;

/** Loops that compute, and loops that spin waiting for another thread. */
public final class LoopSamples {

  private static final long MS = 1_000_000;

  private static volatile boolean isOver;
  private static boolean isOverPlain;
  private static int sum;

  private LoopSamples() {}

  /** Reads the clock twice without a loop, whose iterations would take time themselves. */
  public static List<Long> consecutiveClockReads() {
    return List.of(System.nanoTime(), System.nanoTime());
  }

  /** Returns whether waits time out that are so short that the JDK spins instead of parking. */
  public static boolean briefWaitsTimeOut() throws InterruptedException {
    return new SynchronousQueue<>().poll(500, TimeUnit.NANOSECONDS) == null
        && !new LinkedTransferQueue<>().tryTransfer("x", 1, TimeUnit.MICROSECONDS)
        && !new Semaphore(0).tryAcquire(1, TimeUnit.NANOSECONDS);
  }

  /**
   * Returns the findings for a server that computes between sleeps. In all, it computes for longer
   * than a busy loop may, and it is paused in the middle of each computation.
   */
  public static List<String> computePeriodically() throws InterruptedException {
    return findingsWithPauses(110, () -> compute(1_000_000));
  }

  /** Like {@link #computePeriodically}, but the loop updates shared state. */
  public static List<String> countPeriodically() throws InterruptedException {
    AtomicInteger count = new AtomicInteger();
    return findingsWithPauses(
        20,
        () -> {
          while (count.incrementAndGet() % 8000 != 0) {}
        });
  }

  private static List<String> findingsWithPauses(int rounds, Runnable work)
      throws InterruptedException {
    SimulatedHost host = Simulation.newHost("m");
    Semaphore started = new Semaphore(0);
    Thread server =
        HostSamples.start(
            host,
            () -> {
              for (int i = 0; i < rounds; i++) {
                Threads.sleep(10);
                started.release();
                work.run();
              }
            });
    for (int i = 0; i < rounds; i++) {
      started.acquire(); // runs once the server's loop is forced to yield
      host.suspend();
      Thread.sleep(1000);
      host.resume();
    }
    server.join();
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
