package labkit.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import labkit.serve.ClusterFile.Progress;
import labkit.serve.StateFormat.Contents;
import labkit.serve.StateFormat.Owner;
import labkit.serve.StateFormat.UnreadableException;

/**
 * The cluster that a data folder holds. It decides whether a replica may join with the data that it
 * has: one that has forgotten a vote or an entry can make the cluster lose committed data (§5.2,
 * §5.4).
 *
 * @param initialProgress what the {@link ClusterFile} will start with; empty if it exists
 */
record ClusterData(Layout layout, UUID id, List<Progress> initialProgress) {

  /** Returns what {@link #open} would find, without creating or changing anything. */
  static synchronized ClusterData inspect(Layout layout) throws ServeException {
    if (!hasClusterFile(layout)) {
      try {
        return fromStateFiles(layout);
      } catch (ServeException e) {
        if (!hasClusterFile(layout)) {
          throw e;
        }
        // Another command has just created the cluster, and started a replica.
      }
    }
    try (ClusterFile file = new ClusterFile(layout.clusterFile())) {
      return lockAndRead(layout, file);
    } catch (IOException e) {
      throw ServeException.cannotUse(layout.data(), e);
    }
  }

  /** Opens or creates the cluster. It is synchronized because a file lock is per process. */
  static synchronized ClusterData open(Layout layout, Storage storage) throws ServeException {
    try {
      storage.createFolder(layout.data());
      try (ClusterFile file = new ClusterFile(layout.clusterFile())) {
        ClusterData cluster = lockAndRead(layout, file);
        if (!cluster.initialProgress.isEmpty()) {
          file.initialize(cluster.id, cluster.initialProgress);
        }
        file.sync(storage);
        storage.syncFolder(layout.data());
        return new ClusterData(layout, cluster.id, List.of());
      }
    } catch (IOException e) {
      throw ServeException.cannotUse(layout.data(), e);
    }
  }

  private static boolean hasClusterFile(Layout layout) throws ServeException {
    DataFolder.requireFolderOrNothing(layout.data());
    return DataFolder.hasPlainFile(layout.clusterFile());
  }

  private static ClusterData lockAndRead(Layout layout, ClusterFile file)
      throws IOException, ServeException {
    file.lock();
    try {
      Optional<ClusterFile.Header> header = file.readHeader();
      if (header.isEmpty()) {
        return fromStateFiles(layout);
      }
      requireServers(layout, header.get().servers());
      return new ClusterData(layout, header.get().id(), List.of());
    } catch (UnreadableException e) {
      throw unreadableClusterFile(layout, e);
    }
  }

  private static ServeException unreadableClusterFile(Layout layout, UnreadableException e) {
    return e.toRefusal(layout.clusterFile(), "move it away, or choose another DATA");
  }

  /** Without a cluster file, the data is new, has format 1, or has lost that file. */
  private static ClusterData fromStateFiles(Layout layout) throws ServeException {
    TreeMap<Integer, Owner> owners = new TreeMap<>();
    List<Progress> progress =
        new ArrayList<>(Collections.nCopies(Layout.MAX_SERVERS, Progress.UNKNOWN));
    List<ServeException> problems = new ArrayList<>();
    for (int replica = 0; replica < Layout.MAX_SERVERS; replica++) {
      DataFolder.requireUnlocked(layout, replica);
      try {
        Optional<Contents> stored = DataFolder.read(layout, replica);
        if (stored.isPresent()) {
          owners.put(replica, stored.get().owner());
          if (stored.get().owner().replica() == replica) {
            progress.set(replica, Progress.of(stored.get()));
          }
        }
      } catch (ServeException e) {
        problems.add(e); // the other replicas can run without this one
      }
    }
    if (!owners.isEmpty()) {
      return new ClusterData(
          layout, commonId(layout, owners), progress.subList(0, layout.servers()));
    }
    if (!problems.isEmpty()) {
      throw problems.getFirst();
    }
    return new ClusterData(
        layout, UUID.randomUUID(), Collections.nCopies(layout.servers(), Progress.NEVER_RAN));
  }

  private static UUID commonId(Layout layout, Map<Integer, Owner> owners) throws ServeException {
    // A file in format 1 names no cluster, so it may belong to a partly converted one.
    Map.Entry<Integer, Owner> first =
        owners.entrySet().stream()
            .filter(entry -> entry.getValue().hasClusterId())
            .findFirst()
            .orElse(owners.entrySet().iterator().next());
    Owner owner = first.getValue();
    for (Map.Entry<Integer, Owner> other : owners.entrySet()) {
      if (!other.getValue().mayBelongTo(owner.cluster(), owner.servers())) {
        throw new ServeException(
            "%s and %s disagree about their cluster; move away the one that does not belong"
                .formatted(layout.folder(first.getKey()), layout.folder(other.getKey())));
      }
    }
    requireServers(layout, owner.servers());
    return owner.hasClusterId() ? owner.cluster() : UUID.randomUUID();
  }

  private static void requireServers(Layout layout, int found) throws ServeException {
    if (found != layout.servers()) {
      throw new ServeException(
          "%s belongs to a cluster of size %s, not %s; use SERVERS=%s, or choose another DATA"
              .formatted(layout.data(), found, layout.servers(), found));
    }
  }

  /** Whether the folder holds no cluster yet. */
  boolean isNew() {
    return initialProgress.contains(Progress.NEVER_RAN);
  }

  /**
   * The ID by which running replicas recognize each other. It depends on where the folder is,
   * because a copy of the folder has the same {@link #id} but a history of its own.
   */
  String networkId() throws ServeException {
    try {
      String name = id + " " + layout.data().toRealPath();
      return UUID.nameUUIDFromBytes(name.getBytes(UTF_8)).toString();
    } catch (IOException e) {
      throw ServeException.cannotUse(layout.data(), e);
    }
  }

  /**
   * The data that a replica may start with.
   *
   * @param stored empty if the replica has never run
   * @param loss what is wrong with the data, as the end of a sentence about the state file
   */
  record Admission(Optional<Contents> stored, Optional<String> loss) {}

  /** Reads the data of a replica that is not running, and checks that it may join with it. */
  Admission admit(int replica) throws ServeException {
    Progress expected = progressOf(replica);
    Optional<Contents> stored = DataFolder.read(layout, replica);
    if (stored.isEmpty()) {
      if (expected.hasData()) {
        throw refusal(replica, "is missing, and a replica cannot safely rejoin without its data");
      }
      return new Admission(stored, Optional.empty());
    }
    requireOwner(replica, stored.get().owner(), expected);
    Optional<String> loss = describeLoss(stored.get(), expected);
    // A sole replica can mislead no other, and what it has left is the only copy.
    if (loss.isPresent() && layout.servers() > 1) {
      throw refusal(replica, loss.get());
    }
    return new Admission(stored, loss);
  }

  private Progress progressOf(int replica) throws ServeException {
    if (!initialProgress.isEmpty()) {
      return initialProgress.get(replica);
    }
    try (ClusterFile file = new ClusterFile(layout.clusterFile())) {
      return file.readProgress(replica);
    } catch (IOException e) {
      throw ServeException.cannotUse(layout.data(), e);
    } catch (UnreadableException e) {
      throw unreadableClusterFile(layout, e);
    }
  }

  private void requireOwner(int replica, Owner found, Progress expected) throws ServeException {
    if (!found.mayBelongTo(id, layout.servers())) {
      throw refusal(replica, "belongs to another cluster");
    }
    if (found.replica() != replica) {
      throw new ServeException(
          "%s holds the data of replica %s; put each replica's own folder back"
              .formatted(layout.folder(replica), found.replica()));
    }
    if (!found.hasClusterId() && !expected.allowsIncarnation(found.incarnation())) {
      throw unexpectedFormat1(replica);
    }
  }

  /** Such a file names no cluster and counts no writes, so only the user knows if it is current. */
  private ServeException unexpectedFormat1(int replica) {
    return new ServeException(
        ("%s has format 1, and is not the file that %s expects. If you are sure that it is this"
                + " replica's latest data, stop the service, move %s away, and start again. Otherwise"
                + " it is an older copy, or belongs to another cluster; %s")
            .formatted(
                layout.stateFile(replica),
                layout.clusterFile(),
                layout.clusterFile().getFileName(),
                Advice.forBadData(layout)));
  }

  private static Optional<String> describeLoss(Contents found, Progress expected) {
    if (!expected.allowsIncarnation(found.owner().incarnation())) {
      return Optional.of("is an older copy, or comes from a copy of this cluster");
    }
    if (found.writes() >= expected.writes()) {
      return Optional.empty();
    }
    String cause =
        found.unreadableBytes() > 0
            ? "is damaged in its last " + found.unreadableBytes() + " bytes"
            : "is an older copy or has been cut short";
    return Optional.of(
        "%s, and lacks at least %s of the writes that the replica had synced"
            .formatted(cause, expected.writes() - found.writes()));
  }

  private ServeException refusal(int replica, String problem) {
    return new ServeException(
        "%s %s; %s".formatted(layout.stateFile(replica), problem, Advice.forBadData(layout)));
  }
}
