package labkit.cluster.environment;

import java.util.concurrent.TimeUnit;
import labkit.simulator.Simulation;

/**
 * Limits a client's operations per simulated second, because each operation costs real time. A
 * client runs a burst at full speed, then sleeps until its next turn. All clients take their turns
 * at the same moment, so they contend just as they would without a limit.
 *
 * <p>In real time there is no limit, as in the course.
 */
public final class ClientPace {

  /** The Puts of all clients together. */
  private static final int PUTS_IN_A_SECOND = 100;

  private static final long PUTS_IN_A_TURN = 5;

  private final long nanosFromTurnToTurn;
  private long turn = System.nanoTime();
  private int puts;

  /** Creates the pace for one of the given number of clients. */
  public ClientPace(int clients) {
    this(clients, PUTS_IN_A_SECOND);
  }

  /**
   * The same with a custom rate, for long-running tests.
   *
   * @param putsInASecond the combined rate of all clients
   */
  public ClientPace(int clients, int putsInASecond) {
    nanosFromTurnToTurn = clients * PUTS_IN_A_TURN * TimeUnit.SECONDS.toNanos(1) / putsInASecond;
  }

  public void awaitTurn() throws InterruptedException {
    if (!Simulation.isRunning()) {
      return;
    }
    if (puts == PUTS_IN_A_TURN) {
      puts = 0;
      turn += nanosFromTurnToTurn;
      TimeUnit.NANOSECONDS.sleep(turn - System.nanoTime()); // not at all if it is late
    }
    puts++;
  }
}
