package labkit.serve;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import labkit.serve.ClusterFile.Progress;
import labkit.serve.StateFormat.Contents;
import labkit.serve.StateFormat.UnreadableException;

/**
 * The time during which a cluster has a {@link ClusterFile}, but not all of its replicas have
 * converted their data from format 1. Version 1.1.0 of the kit can still run those replicas, and
 * does not update the cluster file.
 *
 * <p>Until a majority has converted, only that version can have committed anything, so its files
 * are trusted as they are found. From then on, it can commit nothing, and a file that changes may
 * just as well be an older copy.
 */
final class Upgrade {

  private Upgrade() {}

  /** Returns new records for the replicas that the older kit has run. The caller holds the lock. */
  static Map<Integer, Progress> findChanges(Layout layout, ClusterFile file)
      throws IOException, ServeException {
    Map<Integer, Progress> unconverted = readUnconverted(layout, file);
    Map<Integer, Progress> changes = new TreeMap<>();
    if (layout.servers() - unconverted.size() > layout.servers() / 2) {
      return changes;
    }
    for (Map.Entry<Integer, Progress> entry : unconverted.entrySet()) {
      int replica = entry.getKey();
      Optional<Progress> found = readFormat1(layout, replica).map(Progress::of);
      if (found.isPresent() && found.get().incarnation() != entry.getValue().incarnation()) {
        DataFolder.requireUnlocked(layout, replica); // the older kit may still be running
        changes.put(replica, found.get());
      }
    }
    if (!changes.isEmpty()) {
      // The older kit may have run any replica, so none is known to be new.
      unconverted.forEach((replica, recorded) -> {
        if (!recorded.hasData() && Files.notExists(layout.stateFile(replica))) {
          changes.put(replica, Progress.UNKNOWN);
        }
      });
    }
    return changes;
  }

  private static Map<Integer, Progress> readUnconverted(Layout layout, ClusterFile file)
      throws IOException {
    Map<Integer, Progress> records = new TreeMap<>();
    for (int replica = 0; replica < layout.servers(); replica++) {
      try {
        Progress recorded = file.readProgress(replica);
        if (!recorded.isConverted()) {
          records.put(replica, recorded);
        }
      } catch (UnreadableException _) {
        // The replica is writing its record right now, or will report the damage when it starts.
      }
    }
    return records;
  }

  private static Optional<Contents> readFormat1(Layout layout, int replica) {
    try {
      return DataFolder.read(layout, replica)
          .filter(stored -> !stored.owner().hasClusterId())
          .filter(stored -> stored.owner().replica() == replica)
          .filter(stored -> stored.owner().servers() == layout.servers());
    } catch (ServeException _) {
      return Optional.empty(); // the other replicas can run without this one
    }
  }

  /** For a file in format 1 that is not trusted. Only the user knows where it came from. */
  static ServeException refusal(Layout layout, int replica) {
    return new ServeException(
        ("%s has format 1, and is not the file that %s expects. If you have run version 1.1.0 of the"
                + " kit again, and have not restored or replaced this file, stop the service, move %s"
                + " away, and start again. Otherwise it is an older copy, or belongs to another"
                + " cluster; %s")
            .formatted(
                layout.stateFile(replica),
                layout.clusterFile(),
                layout.clusterFile().getFileName(),
                Advice.forBadData(layout)));
  }
}
