package labkit.cluster;

import java.util.List;
import labkit.cluster.internal.RealTimeInstance;
import labkit.cluster.internal.ServerInstance;
import raft.Persister;

/** Server instances that run no code, for tests that need a {@link ThreadOwner}. */
public final class IdleServers {

  private IdleServers() {}

  /** Returns a running instance in the calling thread's test. */
  public static ThreadOwner running() {
    return new RealTimeInstance("server", 0, TestRun.current(), new Persister(), List.of());
  }

  public static ThreadOwner crashed() {
    ServerInstance instance =
        new RealTimeInstance("server", 0, TestRun.current(), new Persister(), List.of());
    Persister _ = instance.detach(ServerInstance.StopMode.CRASH);
    return instance;
  }
}
