package labkit.cluster;

import static org.apiguardian.api.API.Status.MAINTAINED;

import org.apiguardian.api.API;

/** The earlier name of {@code environment.ServerMemory}, which custom labs may use. */
@API(status = MAINTAINED)
@Deprecated
public final class ServerMemory {

  private ServerMemory() {}

  public static long of(Object server) {
    return labkit.cluster.environment.ServerMemory.of(server);
  }
}
