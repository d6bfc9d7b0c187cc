package labkit.cluster.attacks;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.time.Duration;
import labkit.cluster.raft.RaftCluster;
import org.apiguardian.api.API;

/** The earlier name of {@code raft.ClusterActions}, which custom labs may use. */
@API(status = MAINTAINED)
@Deprecated
public class ClusterActions extends labkit.cluster.raft.ClusterActions {

  public ClusterActions(RaftCluster cluster, Duration timeBudget) {
    super(cluster, timeBudget);
  }
}
