package labkit.cluster;

import java.util.List;
import raft.Persister;

/** Server instances on which nothing runs, for tests of {@link ThreadOwner}s. */
public final class IdleServers {

  private IdleServers() {}

  /** One that goes on, in the test of the calling thread. */
  public static ThreadOwner going() {
    return new RealTimeInstance("server", 0, TestRun.current(), new Persister(), List.of());
  }

  /** One that has ended by a crash. */
  public static ThreadOwner crashed() {
    ServerInstance instance =
        new RealTimeInstance("server", 0, TestRun.current(), new Persister(), List.of());
    Persister _ = instance.leaveDisk(ServerInstance.Ending.CRASH);
    return instance;
  }
}
