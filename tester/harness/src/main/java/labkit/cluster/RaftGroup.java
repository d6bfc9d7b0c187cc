package labkit.cluster;

import static org.apiguardian.api.API.Status.MAINTAINED;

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
}
