package labkit.cluster.requirements;

import raft.RaftState;

/**
 * What the contracts show of one server's term and log, from its start to its next start. The
 * requirements and the guarantees each add what only they need.
 */
public class ServerProgress {
  /** False once it has crashed or been killed. */
  public boolean isRunning;

  /** The latest result of getState(), which the kit polls. */
  public RaftState state = new RaftState(0, false);

  /** The index of the last command that its service has received. */
  public int lastCommand;

  /** How far its service has got. After a restart from a snapshot, this is an upper bound. */
  public int applied;

  // The latest command that start() has accepted, if the test calls start() itself.
  public int acceptedTerm;
  public int acceptedIndex;

  /** Concurrent calls to start() may return in any order. */
  public final void onAccepted(int index, int term) {
    if (term > acceptedTerm || (term == acceptedTerm && index > acceptedIndex)) {
      acceptedTerm = term;
      acceptedIndex = index;
    }
  }

  /** The last index that it has accepted in its current term; 0 if there is none. */
  public final int acceptedInTerm() {
    return acceptedTerm == state.term() ? acceptedIndex : 0;
  }
}
