package labkit.timeline.service;

/**
 * A service replaces its state with a snapshot.
 *
 * @param index the last index that the snapshot covers
 * @param sender the server whose InstallSnapshot carried it, {@link #DISK} or {@link #UNKNOWN}
 */
public record Restore(long atMicros, int server, int index, int sender) {

  /** The server restarted from its own snapshot. */
  public static final int DISK = -1;

  public static final int UNKNOWN = -2;
}
