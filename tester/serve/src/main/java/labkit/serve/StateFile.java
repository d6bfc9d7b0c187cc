package labkit.serve;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import labkit.serve.ClusterFile.Progress;
import labkit.serve.StateFormat.Owner;
import labkit.serve.Storage.Appender;
import org.jspecify.annotations.Nullable;

/**
 * Writes a file in {@link StateFormat}. When a write returns, it is durable, it is in the file that
 * a restart will read, and the {@link ClusterFile} counts it.
 *
 * <p>Threading: thread-safe.
 */
final class StateFile implements Closeable {

  /** How many bytes of obsolete records a small file may accumulate. */
  private static final int SLACK_BYTES = 1 << 20;

  private final Storage storage;
  private final Path path;
  private final Owner owner;

  // Guarded by this.
  private final ClusterFile clusterFile;
  private int length;
  private long writes;

  /** Null until {@link #start}. */
  private @Nullable Appender appender;

  StateFile(Storage storage, ClusterData cluster, int replica) throws IOException {
    Layout layout = cluster.layout();
    this.storage = storage;
    path = layout.stateFile(replica).toAbsolutePath();
    owner = new Owner(cluster.id(), replica, layout.servers(), new SecureRandom().nextLong());
    clusterFile = new ClusterFile(layout.clusterFile());
  }

  Path path() {
    return path;
  }

  /** Copies the file to an unused name, and returns the copy's path. */
  Path keepDamagedCopy() throws IOException {
    for (int number = 1; ; number++) {
      Path copy = path.resolveSibling(path.getFileName() + ".damaged-" + number);
      if (!Files.exists(copy, LinkOption.NOFOLLOW_LINKS)) {
        storage.write(copy, Files.readAllBytes(path));
        storage.syncFolder(path.resolveSibling(""));
        return copy;
      }
    }
  }

  /**
   * Begins a new incarnation with the recovered state. Rewriting the file also removes a torn
   * record, and migrates an older format.
   */
  synchronized void start(Progress recovered, byte[] raftState, byte[] snapshot)
      throws IOException {
    writes = recovered.writes();
    if (recovered.hasData()) {
      // The last process may have died before a sync, and only durable writes may be counted.
      try (RandomAccessFile old = new RandomAccessFile(path.toFile(), "rw")) {
        storage.sync(old);
      }
      storage.syncFolder(path.resolveSibling(""));
    }
    clusterFile.writeProgress(
        owner.replica(), new Progress(writes, recovered.incarnation(), owner.incarnation()));
    clusterFile.sync(storage);
    rewrite(raftState, snapshot);
    clusterFile.sync(storage);
  }

  /** Whether so much of the file is obsolete that it should be rewritten. */
  synchronized boolean isBloated(int liveBytes) {
    return length > 2L * liveBytes + SLACK_BYTES;
  }

  /** Replaces the file atomically, so a crash leaves either the old contents or the new. */
  synchronized void rewrite(byte[] raftState, byte[] snapshot) throws IOException {
    byte[] base = StateFormat.base(owner, writes + 1, raftState, snapshot);
    // No file of the user's has this name, and a leftover from a crash is reused.
    Path next = path.resolveSibling(owner.cluster() + ".tmp");
    requireUnchanged();
    storage.write(next, base);
    requireUnchanged();
    if (appender != null) {
      appender.close(); // Windows cannot replace an open file
    }
    storage.rename(next, path);
    length = base.length;
    appender = storage.open(path, base);
    storage.syncFolder(path.resolveSibling(""));
    finishWrite();
  }

  /** Records that the Raft state was cut to {@code keptLength} and extended by {@code bytes}. */
  synchronized void append(int keptLength, byte[] bytes) throws IOException {
    if (appender == null) {
      throw new IllegalStateException("the file has no base record yet");
    }
    byte[] record = StateFormat.change(length, keptLength, bytes);
    appender.requireUnchanged();
    appender.append(record);
    appender.sync();
    length += record.length;
    finishWrite();
  }

  /** The count is not synced: if a power failure loses it, an earlier lower bound remains. */
  private void finishWrite() throws IOException {
    requireUnchanged();
    writes++;
    clusterFile.writeProgress(owner.replica(), new Progress(writes, owner.incarnation()));
  }

  /** See {@link Appender#requireUnchanged}. */
  synchronized void requireUnchanged() throws IOException {
    if (appender != null) {
      appender.requireUnchanged();
    }
  }

  @Override
  public synchronized void close() throws IOException {
    try (clusterFile) {
      if (appender != null) {
        appender.close();
      }
    }
  }
}
