package labkit.cluster.clients;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for a situation that a test needs. How long that takes depends on the solution. */
public final class Await {

  private static final Duration POLL = Duration.ofMillis(2);

  private Await() {}

  /** Returns true as soon as the condition holds, and false if the timeout passes first. */
  public static boolean until(Duration timeout, BooleanSupplier condition)
      throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline >= 0) {
        return false;
      }
      Thread.sleep(POLL);
    }
    return true;
  }
}
