package labkit.cluster.environment;

import java.util.concurrent.TimeUnit;
import labkit.simulator.Simulation;

/**
 * Limits how many operations a client does in a simulated second, because each of them costs real
 * time. A client does some at full speed, and then rests until its next turn. All clients have
 * their turns at the same time, so that they compete as without a limit.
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

  /** The pace of one client, when there are this many. */
  public ClientPace(int clients) {
    this(clients, PUTS_IN_A_SECOND);
  }

  /**
   * The same for a test that runs for long.
   *
   * @param putsInASecond the Puts of all clients together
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
