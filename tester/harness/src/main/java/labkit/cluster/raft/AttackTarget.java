package labkit.cluster.raft;

import java.time.Duration;
import labkit.cluster.Cluster;
import labkit.cluster.RaftGroup;
import labkit.cluster.ServerGroup;

/** What an attack needs of a cluster beside its servers, which the labs do in different ways. */
public interface AttackTarget extends RaftGroup {

  Cluster cluster();

  @Override
  default ServerGroup servers() {
    return cluster().servers();
  }

  /**
   * Gives a server some commands, if it takes any, and waits until this many servers have executed
   * them.
   *
   * @param time after which this method returns in any case
   */
  void execute(int server, int commands, int servers, Duration time) throws InterruptedException;

  /** Checks that all servers agree on something new, and ends the test. */
  default void endInAgreement() throws InterruptedException {
    agree();
    cluster().end();
  }
}
