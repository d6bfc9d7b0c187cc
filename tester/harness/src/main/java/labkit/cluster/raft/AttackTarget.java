package labkit.cluster.raft;

import java.time.Duration;
import labkit.cluster.Cluster;
import labkit.cluster.RaftGroup;
import labkit.cluster.ServerGroup;

/**
 * What targeted fault injection ({@link Attacker}) needs from a cluster besides its servers. Each
 * lab implements it differently.
 */
public interface AttackTarget extends RaftGroup {

  Cluster cluster();

  @Override
  default ServerGroup servers() {
    return cluster().servers();
  }

  /**
   * Submits commands to a server, if it accepts them, and waits at most {@code time} until the
   * given number of servers have executed them.
   */
  void execute(int server, int commands, int servers, Duration time) throws InterruptedException;

  /** Checks that all servers can agree on a new command, and ends the test. */
  default void endInAgreement() throws InterruptedException {
    agree();
    cluster().end();
  }
}
