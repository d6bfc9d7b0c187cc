package labkit.messages;

import static labkit.messages.MessageFields.UNKNOWN;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import labkit.events.Event;

/**
 * Infers the last index of the snapshot on a server's disk, which a call to {@code Persister.save}
 * does not reveal.
 *
 * <p>The index is certain if the tester's own service (which sits on top of Raft in Lab 3) took the
 * snapshot, if it was saved during the service's snapshot() call, or if it came from the leader. If
 * Raft saves snapshots in the background, the index shows only when the server sends the snapshot
 * or restarts from it.
 */
public final class SavedSnapshot {

  private int index;

  /** Used only while {@link #index} is unknown. */
  private int maxIndex;

  private int stateBytes = UNKNOWN;
  private int snapshotBytes = UNKNOWN;

  /** The last index of each InstallSnapshot that the server has not answered yet. */
  private final List<Integer> pendingInstalls = new ArrayList<>();

  /** The highest last index of any InstallSnapshot since the server last started. */
  private int maxReceivedIndex = UNKNOWN;

  /** Whether the server may have saved a leader's snapshot that its service has yet to receive. */
  private boolean mayHaveLeaderSnapshot;

  /** Whether the server has ever saved its service's snapshot after snapshot() returned. */
  private boolean savesInBackground;

  /** The snapshot's last index: 0 without a snapshot, or {@code UNKNOWN} if it is not certain. */
  public int index() {
    return index;
  }

  /** An upper bound on the index; {@code UNKNOWN} if there is none. */
  public int maxIndex() {
    return index == UNKNOWN ? maxIndex : index;
  }

  /** Whether the server has saved no snapshot, or an empty one. */
  public boolean isEmpty() {
    return snapshotBytes <= 0;
  }

  public int stateBytes() {
    return stateBytes;
  }

  /**
   * Handles a save, with or without a new snapshot.
   *
   * @param applied the service's last applied index
   * @param indexBySize the last index of each snapshot that the tester's own service took, by its
   *     size in bytes, which is different for each index
   */
  public void onSaved(Event.Saved event, int applied, Map<Integer, Integer> indexBySize) {
    // A new snapshot may equal the previous one. The log then shrinks, unless it was empty.
    boolean hasStateShrunk = event.stateBytes() < stateBytes;
    stateBytes = event.stateBytes();
    snapshotBytes = event.snapshotBytes();
    // A server does not install a snapshot of entries that it has already applied.
    int highestPending = pendingInstalls.isEmpty() ? UNKNOWN : Collections.max(pendingInstalls);
    int pendingIndex = highestPending > applied ? highestPending : UNKNOWN;
    boolean mayBeEqualInstall = pendingIndex > index && indexBySize.isEmpty();
    boolean mayBeNew = event.isNewSnapshot() || hasStateShrunk || mayBeEqualInstall;
    boolean mayBeFromLeader = mayBeNew && maxReceivedIndex > applied;
    mayHaveLeaderSnapshot |= mayBeFromLeader;
    if (snapshotBytes == 0) {
      index = 0;
    } else if (indexBySize.containsKey(snapshotBytes)) {
      index = indexBySize.get(snapshotBytes);
    } else if (event.snapshotIndex() >= 0) {
      // Saved during snapshot(), but a pending InstallSnapshot may have replaced that snapshot.
      setIndex(pendingIndex < 0 ? event.snapshotIndex() : UNKNOWN, applied);
    } else if (event.isNewSnapshot()) {
      // Saved outside snapshot(), so it is the leader's snapshot or a background save.
      setIndex(savesInBackground ? UNKNOWN : pendingIndex, applied);
      savesInBackground |= !mayBeFromLeader;
    } else if (index == 0 || mayBeFromLeader || (hasStateShrunk && savesInBackground)) {
      setIndex(UNKNOWN, applied);
    }
  }

  private void setIndex(int newIndex, int applied) {
    index = newIndex;
    maxIndex = applied < 0 ? UNKNOWN : Math.max(applied, maxReceivedIndex);
  }

  public void onInstallDelivered(int lastIndex) {
    pendingInstalls.add(lastIndex);
    maxReceivedIndex = Math.max(maxReceivedIndex, lastIndex);
  }

  /** Handles a late or duplicate InstallSnapshot, whose reply is not tracked. */
  public void onInstallRedelivered(int lastIndex) {
    maxReceivedIndex = Math.max(maxReceivedIndex, lastIndex);
  }

  public void onInstallAnswered(int lastIndex) {
    pendingInstalls.remove(Integer.valueOf(lastIndex));
  }

  public void onStarted() {
    pendingInstalls.clear();
    maxReceivedIndex = UNKNOWN;
    mayHaveLeaderSnapshot = false;
  }

  /** Raft saves a snapshot before passing it to the service, so this reveals the saved index. */
  public void onSnapshotApplied(int lastIndex) {
    if (index == UNKNOWN
        || snapshotBytes == UNKNOWN
        || (mayHaveLeaderSnapshot && lastIndex > index)) {
      index = lastIndex;
    }
    mayHaveLeaderSnapshot = false;
  }

  /** The server sends its snapshot in an InstallSnapshot, which reveals the last index. */
  public void onInstallSent(int lastIndex) {
    if (index == UNKNOWN || snapshotBytes == UNKNOWN) {
      index = Math.max(index, lastIndex);
    }
  }

  /** The first entry that a service applies after a start comes right after its snapshot. */
  public void onFirstApply(int appliedIndex) {
    if (index == UNKNOWN && appliedIndex > 1) {
      index = appliedIndex - 1;
    }
  }
}
