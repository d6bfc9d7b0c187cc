package labkit.serve;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import labkit.serve.ClusterFile.Progress;
import labkit.serve.StateFormat.Contents;
import org.apache.commons.io.function.IORunnable;
import org.jspecify.annotations.Nullable;
import raft.Persister;
import trace.Probe.DiskMirror;

/**
 * The real disk behind a {@link Persister}.
 *
 * <p>A save changes only memory, and {@link #sync} writes all saves so far at once. That is as safe
 * as syncing every save, provided that nothing leaves the process before a sync: nobody can observe
 * state that a crash would lose. It gives any Raft group commit, because concurrent operations
 * share a write, and no write happens under Raft's lock.
 *
 * <p>Threading: thread-safe, and unaffected by interrupts.
 */
final class Disk implements DiskMirror, Closeable {

  /** Written by one thread at a time: the one that set {@link #writeInProgress}. */
  private final StateFile file;

  private final Consumer<ServeException> onFailure;
  private final Persister persister;

  // Guarded by this.
  private final RaftStateBuffer raftState;
  private byte[] snapshot;
  private boolean isSnapshotNew;

  /** How many leading bytes of the Raft state have not changed since the last write began. */
  private int keptLength;

  private @Nullable CompletableFuture<Boolean> writeInProgress;
  private @Nullable IOException failure;

  // Both only grow, and are written under the lock.
  private volatile long saves;
  private volatile long syncedSaves;

  private Disk(
      StateFile file, byte[] raftState, byte[] snapshot, Consumer<ServeException> onFailure) {
    this.file = file;
    this.raftState = new RaftStateBuffer(raftState);
    this.snapshot = snapshot;
    this.onFailure = onFailure;
    keptLength = raftState.length;
    persister = Persister.over(raftState, snapshot, this);
  }

  /**
   * Recovers a replica's state, or creates it. The caller has locked the replica's folder.
   *
   * @param notes receives a line for the user if the state is incomplete
   * @param onFailure stops the replica when a write fails
   */
  static Disk open(
      ClusterData cluster,
      int replica,
      Storage storage,
      Consumer<String> notes,
      Consumer<ServeException> onFailure)
      throws ServeException {
    ClusterData.Admission admission = cluster.admit(replica);
    Optional<Contents> stored = admission.stored();
    byte[] raftState = stored.map(Contents::raftState).orElse(new byte[0]);
    byte[] snapshot = stored.map(Contents::snapshot).orElse(new byte[0]);
    int unreadableBytes = stored.map(Contents::unreadableBytes).orElse(0);
    Path path = cluster.layout().stateFile(replica);
    admission
        .loss()
        .ifPresent(
            loss -> notes.accept("%s %s; acknowledged Puts may be lost".formatted(path, loss)));
    try {
      StateFile file = new StateFile(storage, cluster, replica);
      try {
        if (unreadableBytes > 0) {
          notes.accept(
              "dropped the last %s bytes of %s, which are unreadable; the original is kept as %s"
                  .formatted(unreadableBytes, path, file.keepDamagedCopy().getFileName()));
        }
        file.start(stored.map(Progress::of).orElse(Progress.NEVER_RAN), raftState, snapshot);
      } catch (IOException e) {
        file.close();
        throw e;
      }
      return new Disk(file, raftState, snapshot, onFailure);
    } catch (IOException e) {
      throw ServeException.cannotUse(path, e);
    }
  }

  Persister persister() {
    return persister;
  }

  // ---- Saves

  /** Most solutions save their whole state every time, so only the changed end is written. */
  @Override
  public synchronized void saved(byte[] newState) {
    int common = raftState.commonPrefixLength(newState);
    if (common < newState.length || common < raftState.size()) {
      change(common, Arrays.copyOfRange(newState, common, newState.length));
    }
  }

  @Override
  public synchronized void saved(byte[] newState, byte[] newSnapshot) {
    snapshot = newSnapshot;
    isSnapshotNew = true;
    change(0, newState);
  }

  @Override
  public synchronized void appended(byte[] moreState) {
    change(raftState.size(), moreState);
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // the caller holds the lock
  private void change(int from, byte[] bytes) {
    raftState.replaceFrom(from, bytes);
    keptLength = Math.min(keptLength, from);
    saves++;
  }

  // ---- Syncs

  /**
   * Returns once everything that was saved before this call is durable.
   *
   * @throws IOException if this or any earlier write has failed
   */
  void sync() throws IOException {
    long needed = saves;
    while (syncedSaves < needed) {
      nextStep(needed).run();
    }
  }

  /** Decides whether the caller writes or waits. Either happens after the lock is released. */
  private synchronized IORunnable nextStep(long needed) throws IOException {
    if (failure != null) {
      // After a failed sync, the OS may have dropped the data, so a retry could falsely succeed.
      throw new IOException("an earlier write failed", failure);
    }
    if (syncedSaves >= needed) {
      return () -> {};
    }
    if (writeInProgress != null) {
      return writeInProgress::join;
    }
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    writeInProgress = done;
    long covered = saves;
    IORunnable write = takeChanges();
    return () -> perform(write, covered, done);
  }

  // The caller holds the lock.
  private IORunnable takeChanges() {
    boolean rewrites = isSnapshotNew || file.isBloated(raftState.size() + snapshot.length);
    int from = rewrites ? 0 : keptLength;
    byte[] bytes = raftState.copyFrom(from);
    byte[] currentSnapshot = snapshot;
    isSnapshotNew = false;
    keptLength = raftState.size();
    return rewrites ? () -> file.rewrite(bytes, currentSnapshot) : () -> file.append(from, bytes);
  }

  private void perform(IORunnable write, long covered, CompletableFuture<Boolean> done)
      throws IOException {
    try {
      write.run();
      synchronized (this) {
        syncedSaves = covered;
        writeInProgress = null;
      }
    } catch (IOException e) {
      fail(e);
      throw e;
    } finally {
      done.complete(true);
    }
  }

  /** Stops the replica if its file is gone or has changed. Every write checks this too. */
  void checkFile() {
    try {
      file.requireUnchanged();
    } catch (IOException e) {
      fail(e);
    }
  }

  private void fail(IOException cause) {
    synchronized (this) {
      if (failure != null) {
        return;
      }
      failure = cause;
    }
    onFailure.accept(new ServeException("cannot write " + file.path() + ": " + cause.getMessage()));
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
