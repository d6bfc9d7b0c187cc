package labkit.cluster;

import static org.apiguardian.api.API.Status.MAINTAINED;

import org.apiguardian.api.API;

/** The earlier name of {@link labkit.cluster.raft.DiskSizes}, which custom labs may use. */
@API(status = MAINTAINED)
@Deprecated
public final class DiskSizes {

  private DiskSizes() {}

  public static String ofLargeStates(ServerGroup servers, int limitBytes) {
    return labkit.cluster.raft.DiskSizes.ofLargeStates(servers, limitBytes);
  }

  public static String ofLargeSnapshots(ServerGroup servers, int limitBytes) {
    return labkit.cluster.raft.DiskSizes.ofLargeSnapshots(servers, limitBytes);
  }
}
