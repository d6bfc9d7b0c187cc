package labkit.cluster;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;
import raft.RaftState;

/** A group of servers that replicate one log using Raft. */
@API(status = MAINTAINED)
public interface RaftGroup {

  ServerGroup servers();

  /** The state that a server's Raft reports, or empty if the server is not running. */
  Optional<RaftState> state(int server);

  /** Checks that all servers can agree on a new command. They must be running and connected. */
  void agree() throws InterruptedException;

  /**
   * Checks that a connected majority completes a new operation without the other servers. By
   * default, that is left to the calls that the script itself makes.
   */
  default void agreeAmong(List<Integer> majority) throws InterruptedException {}
}
