package labkit.cluster.requirements;

/**
 * How far the services of a group have got, across restarts. It keeps each {@link ServerProgress}
 * up to date.
 */
public class GroupProgress {
  private int highestApplied;

  /** The highest index that any server has ever applied. */
  public final int highestApplied() {
    return highestApplied;
  }

  public final void onCommand(ServerProgress server, int index) {
    server.lastCommand = index;
    onApplied(server, index);
  }

  /** Its service has received a command, or a snapshot that ends at this index. */
  public final void onApplied(ServerProgress server, int index) {
    server.applied = index;
    highestApplied = Math.max(highestApplied, index);
  }

  /** The service reads its snapshot from the disk, and the kit cannot tell where it ends. */
  public final void onStartFromSnapshot(ServerProgress server) {
    server.applied = highestApplied;
  }
}
