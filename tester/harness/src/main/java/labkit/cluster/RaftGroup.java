package labkit.cluster;

import java.util.Optional;
import raft.RaftState;

/** Servers that replicate one log, each with a Raft. */
public interface RaftGroup {

  ServerGroup servers();

  /** The state that a server's Raft reports; empty if the server does not run. */
  Optional<RaftState> state(int server);

  /** Checks that all servers agree on something new; they run, and reach each other. */
  void agree() throws InterruptedException;
}
