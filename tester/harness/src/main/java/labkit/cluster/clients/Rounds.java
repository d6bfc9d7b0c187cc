package labkit.cluster.clients;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.time.Duration;
import java.util.Iterator;
import java.util.NoSuchElementException;
import labkit.cluster.RunSettings;
import labkit.cluster.TestRun;
import org.apiguardian.api.API;

/**
 * Repeats a scenario as often as the default time limit allows. The labs bound the time of each
 * operation but not the total, so a slow but correct solution gets fewer rounds instead of timing
 * out.
 */
@API(status = MAINTAINED)
public final class Rounds {

  /** The other half of the time limit is for the round in progress and the final checks. */
  private static final Duration BUDGET = RunSettings.LIMIT.dividedBy(2);

  private Rounds() {}

  /** Whether the current test has enough time left to start a round or inject a fault. */
  public static boolean isTimeLeft() {
    return TestRun.current().events().nowNanos() < BUDGET.toNanos();
  }

  /** Counts from 0 to {@code count - 1}, but stops once time is short. Round 0 always runs. */
  public static Iterable<Integer> upTo(int count) {
    return () ->
        new Iterator<>() {
          private int round;

          @Override
          public boolean hasNext() {
            return round < count && (round == 0 || isTimeLeft());
          }

          @Override
          public Integer next() {
            if (round == count) {
              throw new NoSuchElementException();
            }
            return round++;
          }
        };
  }
}
