package labkit.cluster.clients;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import labkit.cluster.Cluster;
import labkit.cluster.environment.CalmPeriod;
import org.apiguardian.api.API;

/** Waits for a condition that a test needs, when the time it takes depends on the solution. */
@API(status = MAINTAINED)
public final class Await {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

  private Await() {}

  /** Returns true as soon as the condition holds, and false if the timeout passes first. */
  public static boolean until(Duration timeout, BooleanSupplier condition)
      throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline >= 0) {
        return false;
      }
      Thread.sleep(POLL_INTERVAL);
    }
    return true;
  }

  /**
   * Like {@link #until}, for a deadline stated in a lab's instructions. Such a deadline applies
   * only to servers that are up and can communicate, so if it expires while the simulator is adding
   * faults to the test's own, the wait starts over with the added faults suspended.
   */
  public static boolean byDeadline(Cluster cluster, Duration timeLimit, BooleanSupplier condition)
      throws InterruptedException {
    if (until(timeLimit, condition)) {
      return true;
    }
    if (!cluster.hasExtraFaults()) {
      return false;
    }
    try (CalmPeriod _ = CalmPeriod.begin()) {
      return until(timeLimit, condition);
    }
  }
}
