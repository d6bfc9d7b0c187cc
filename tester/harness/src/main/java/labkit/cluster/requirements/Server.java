package labkit.cluster.requirements;

import labkit.events.ServerId;
import org.jspecify.annotations.Nullable;

/** One server, from its start to its next start. Times are nanoseconds since the run began. */
final class Server extends ServerProgress {

  final int id;
  final long startedNanos;
  final boolean hasRestarted;

  /** Whether an earlier instance saved a snapshot after it had {@link #hasLostEntries}. */
  final boolean hasRestoredTruncatedLog;

  int termsLed;
  int snapshotBytes;
  boolean hasSlowService;

  /** The last index of any snapshot that its service has taken or received. */
  int snapshotIndex;

  /** When its service took a snapshot that it has not persisted; -1 if there is none. */
  long unsavedSnapshotNanos = -1;

  /** Whether a later leader has reused an index that this server had given to a command. */
  boolean hasLostEntries;

  boolean hasSnapshotAfterLoss;

  /** Its service is busy, or a message has reached it late, until this time. */
  long excusedUntilNanos;

  Server(int id, long startedNanos, @Nullable Server previous) {
    this.id = id;
    this.startedNanos = startedNanos;
    isRunning = true;
    hasRestarted = previous != null;
    hasRestoredTruncatedLog = previous != null && previous.hasSnapshotAfterLoss;
  }

  int number() {
    return ServerId.numberOf(id);
  }

  @Override
  public String toString() {
    return "S" + id;
  }
}
