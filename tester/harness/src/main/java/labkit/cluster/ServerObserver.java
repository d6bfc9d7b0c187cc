package labkit.cluster;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
import raft.Persister;
import raft.RaftPeer;
import raft.RaftState;

/**
 * Sees what a group's servers do at the boundaries of their contracts. Unlike an invariant monitor,
 * it sees every run, however little is recorded, and it may decide the verdict. Servers are
 * numbered within their group.
 *
 * @hidden
 */
@API(status = INTERNAL)
public interface ServerObserver {

  ServerObserver NONE = new ServerObserver() {};

  /** A server is about to start from this disk, and will go on writing to it. */
  default void onStart(int server, Persister disk) {}

  default void onStop(int server) {}

  /** Calls getState() on the kit's behalf. */
  default RaftState readState(int server, RaftPeer raft) {
    return raft.getState();
  }

  /** A server's service has received a command, and has not yet executed it. */
  default void onCommand(int server, int index, Object command) {}

  /** A server's service has received a snapshot from its Raft. */
  default void onSnapshot(int server, int index) {}

  /** The test has made all of its own checks. */
  default void onEnd() throws InterruptedException {}
}
