package labkit.cluster.requirements;

import labkit.events.ServerId;

/** One server, from its start to its next start. Times are nanoseconds since the run began. */
final class Server extends ServerProgress {

  final int id;
  final long startedNanos;

  int snapshotBytes;
  boolean hasSlowService;

  /** The last index of any snapshot that its service has taken or received. */
  int snapshotIndex;

  /** When its service took a snapshot that it has not persisted; -1 if there is none. */
  long unsavedSnapshotNanos = -1;

  /** Its service is busy, or a message has reached it late, until this time. */
  long excusedUntilNanos;

  Server(int id, long startedNanos) {
    this.id = id;
    this.startedNanos = startedNanos;
    isRunning = true;
  }

  int number() {
    return ServerId.numberOf(id);
  }

  @Override
  public String toString() {
    return "S" + id;
  }
}
