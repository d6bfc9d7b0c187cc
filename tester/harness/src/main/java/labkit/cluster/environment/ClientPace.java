package labkit.cluster.environment;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.util.concurrent.TimeUnit;
import labkit.simulator.Simulation;
import org.apiguardian.api.API;

/**
 * Limits a client's Puts per simulated second, because simulating each one costs wall-clock time. A
 * client runs a burst at full speed, then sleeps until its next turn. All clients take their turns
 * at the same moment, so they contend just as they would without a limit.
 *
 * <p>In real time there is no limit, as in MIT's original tests.
 */
@API(status = MAINTAINED)
public final class ClientPace {

  /** The combined rate of all clients. */
  private static final int PUTS_PER_SECOND = 100;

  private static final long PUTS_PER_TURN = 5;

  private final long turnIntervalNanos;
  private long turnStartNanos = System.nanoTime();
  private int putsThisTurn;

  public ClientPace(int clientCount) {
    this(clientCount, PUTS_PER_SECOND);
  }

  /** For one of several clients with a custom combined rate, as in long-running tests. */
  public ClientPace(int clientCount, int putsPerSecond) {
    turnIntervalNanos = clientCount * PUTS_PER_TURN * TimeUnit.SECONDS.toNanos(1) / putsPerSecond;
  }

  /** Call before each Put. Sleeps if this turn's burst is used up. */
  public void awaitTurn() throws InterruptedException {
    if (!Simulation.isRunning()) {
      return;
    }
    if (putsThisTurn == PUTS_PER_TURN) {
      putsThisTurn = 0;
      turnStartNanos += turnIntervalNanos;
      // Returns at once if the turn has already started.
      TimeUnit.NANOSECONDS.sleep(turnStartNanos - System.nanoTime());
    }
    putsThisTurn++;
  }
}
