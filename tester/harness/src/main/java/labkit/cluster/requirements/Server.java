package labkit.cluster.requirements;

import labkit.events.ServerId;
import raft.RaftState;

/** One server, from its start to its next start. Times are nanoseconds since the run began. */
final class Server {

  final int id;
  final long startedNanos;
  final boolean hasRestarted;

  /** False once it has crashed or been killed. */
  boolean isRunning = true;

  /** The latest result of getState(). */
  RaftState state = new RaftState(0, false);

  int termsLed;
  int snapshotBytes;
  boolean hasSlowService;

  /** The last index of any snapshot that its service has taken or received. */
  int snapshotIndex;

  /** When its service took a snapshot that it has not persisted; -1 if there is none. */
  long unsavedSnapshotNanos = -1;

  /** The index of the last command that its service has received. */
  int lastCommand;

  /** How far its service has got. After a restart from a snapshot, this is an upper bound. */
  int applied;

  // The latest command that start() has accepted, if the test calls start() itself.
  int acceptedTerm;
  int acceptedIndex;

  /** Its service is busy, or a message has reached it late, until this time. */
  long excusedUntilNanos;

  Server(int id, long startedNanos, boolean hasRestarted) {
    this.id = id;
    this.startedNanos = startedNanos;
    this.hasRestarted = hasRestarted;
  }

  int number() {
    return ServerId.numberOf(id);
  }

  /** The last index that it has accepted in its current term; 0 if there is none. */
  int acceptedInTerm() {
    return acceptedTerm == state.term() ? acceptedIndex : 0;
  }

  @Override
  public String toString() {
    return "S" + id;
  }
}
