package labkit.cluster.attacks;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.time.Duration;
import java.util.Optional;
import labkit.cluster.Cluster;
import org.apiguardian.api.API;
import raft.RaftState;

/** The earlier name of {@code raft.AttackTarget}, which custom labs may use. */
@API(status = MAINTAINED)
@Deprecated
public interface AttackTarget {

  Cluster cluster();

  Optional<RaftState> state(int server);

  void execute(int server, int commandCount, int replicaCount, Duration timeout)
      throws InterruptedException;

  void endInAgreement() throws InterruptedException;
}
