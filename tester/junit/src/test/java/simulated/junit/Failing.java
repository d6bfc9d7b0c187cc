package simulated.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import labkit.junit.SimulatedTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Timeout;
import raft.Persister;

/** Each test fails in its own way. */
public class Failing {

  private int unguarded;

  static void both(Runnable first, Runnable second) {
    try (var threads = Executors.newFixedThreadPool(2)) {
      threads.execute(first);
      threads.execute(second);
    }
  }

  @SimulatedTest
  void lostUpdate() {
    Persister persister = new Persister();
    both(() -> persister.save(), () -> persister.save());
    System.out.println("saves: " + persister.saves());
    assertEquals(2, persister.saves());
  }

  @SimulatedTest
  void deadlock() {
    Object left = new Object();
    Object right = new Object();
    both(() -> lock(left, right), () -> lock(right, left));
  }

  private void lock(Object outer, Object inner) {
    synchronized (outer) {
      synchronized (inner) {
        unguarded++;
      }
    }
  }

  @SimulatedTest(races = true)
  void dataRace() {
    both(() -> unguarded++, () -> unguarded++);
  }

  @SimulatedTest
  void uncaughtException() throws InterruptedException {
    Thread.ofPlatform().start(() -> Integer.parseInt("oops")).join();
  }

  @SimulatedTest(limitSeconds = 5)
  void waitsForever() throws InterruptedException {
    new CountDownLatch(1).await();
  }

  @SimulatedTest
  void tooSlow() {
    assertTimeout(Duration.ofSeconds(1), () -> Thread.sleep(2000));
  }

  @SimulatedTest
  void opensSocket() throws IOException {
    new Socket().close();
  }

  @SimulatedTest
  void exits() {
    System.exit(0);
  }

  @SimulatedTest(seeds = Integer.MAX_VALUE)
  @Timeout(1)
  void endlessSweep() {}

  /** Its name starts with its subclass's, so the names alone do not show what is inherited. */
  abstract static class HeirBase {
    @Nested
    class Inner {
      @SimulatedTest(seed = 1)
      void fails() {
        assertEquals(1, 2);
      }
    }
  }

  static class Heir extends HeirBase {}

  @Nested
  class Cleanup {
    @AfterEach
    void tearDown() {
      throw new IllegalStateException("cleanup failed");
    }

    @SimulatedTest
    void afterFailedAssumption() {
      assumeTrue(false);
    }
  }
}
