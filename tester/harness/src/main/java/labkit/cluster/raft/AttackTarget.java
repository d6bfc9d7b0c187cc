package labkit.cluster.raft;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.time.Duration;
import labkit.cluster.Cluster;
import labkit.cluster.RaftGroup;
import labkit.cluster.ServerGroup;
import org.apiguardian.api.API;

/**
 * What targeted fault injection ({@link Attacker}) needs from a cluster besides its servers. Each
 * lab implements it differently.
 */
@API(status = MAINTAINED)
public interface AttackTarget extends RaftGroup {

  Cluster cluster();

  @Override
  default ServerGroup servers() {
    return cluster().servers();
  }

  /**
   * Submits commands to a server, if it accepts them, and waits until they are executed or the
   * timeout passes. Only Lab 3 uses {@code replicaCount}, the number of servers to wait for.
   */
  void execute(int server, int commandCount, int replicaCount, Duration timeout)
      throws InterruptedException;

  /** Checks that the servers, all connected, catch up and agree on a command. Ends the test. */
  default void endInAgreement() throws InterruptedException {
    Guarantees.checkCatchUp(servers());
    agree();
    cluster().end();
  }
}
