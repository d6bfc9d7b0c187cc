package labkit.cluster.attacks;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.time.Duration;
import labkit.cluster.raft.RaftCluster;
import org.apiguardian.api.API;

/** The earlier name of {@code raft.AttackRounds}, which custom labs may use. */
@API(status = MAINTAINED)
@Deprecated
public class AttackRounds extends labkit.cluster.raft.AttackRounds {

  public AttackRounds(RaftCluster cluster, Duration timeBudget) {
    super(cluster, timeBudget);
  }
}
