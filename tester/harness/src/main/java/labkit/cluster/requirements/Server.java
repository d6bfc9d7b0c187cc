package labkit.cluster.requirements;

import labkit.events.ServerId;
import org.jspecify.annotations.Nullable;
import raft.RaftState;

/** One server, from its start to its next start. Times are nanoseconds since the run began. */
final class Server {

  final int id;
  final long startedNanos;
  final boolean hasRestarted;

  /** Whether an earlier instance saved a snapshot after it had {@link #hasLostEntries}. */
  final boolean hasRestoredTruncatedLog;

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

  /** Whether a later leader has reused an index that this server had given to a command. */
  boolean hasLostEntries;

  boolean hasSnapshotAfterLoss;

  /** Its service is busy, or a message has reached it late, until this time. */
  long excusedUntilNanos;

  Server(int id, long startedNanos, @Nullable Server previous) {
    this.id = id;
    this.startedNanos = startedNanos;
    hasRestarted = previous != null;
    hasRestoredTruncatedLog = previous != null && previous.hasSnapshotAfterLoss;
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
