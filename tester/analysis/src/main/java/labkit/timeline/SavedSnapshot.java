package labkit.timeline;

import static labkit.timeline.MessageFields.UNKNOWN;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import labkit.events.Event;

/**
 * The last entry that the snapshot on a server's disk covers, as far as that is certain.
 *
 * <p>A save does not tell it. It is certain if the snapshot is one of the test's service; if the
 * service was giving it to its Raft at that moment; or if it came from the leader. A Raft that
 * saves its snapshots later, on a thread of its own, shows it only when it sends the snapshot or
 * starts with it.
 */
public final class SavedSnapshot {

  /** 0 without a snapshot. */
  private int index;

  /** If the index is unknown, it is not higher than this. */
  private int most;

  private int stateBytes = UNKNOWN;
  private int bytes = UNKNOWN;

  /** The ends of the snapshots in requests of leaders that the server has not answered. */
  private final List<Integer> offers = new ArrayList<>();

  /** The highest end of any such snapshot, answered or not. */
  private int offeredEver = UNKNOWN;

  /** Whether the server may have saved a snapshot of a leader that its service has not taken. */
  private boolean mayHaveOffered;

  /** Whether the server has saved a snapshot at an unknown moment after it was taken. */
  private boolean isSavedLater;

  /** 0 without a snapshot; unknown if it is not certain. */
  public int index() {
    return index;
  }

  /** The last entry that it may cover; unknown if it may be any. */
  public int mostCovered() {
    return index == UNKNOWN ? most : index;
  }

  /** Whether the server has saved none, or one without content. */
  public boolean isEmpty() {
    return bytes <= 0;
  }

  int stateBytes() {
    return stateBytes;
  }

  int bytes() {
    return bytes;
  }

  /**
   * The server has saved its state, with or without a new snapshot.
   *
   * @param applied what its service has applied
   * @param made the ends of the snapshots that the test's services have made, by their sizes
   */
  public void saved(Event.Saved event, int applied, Map<Integer, Integer> made) {
    // A new snapshot may have the same bytes as the last one; then only the log is shorter.
    boolean isShorter = event.stateBytes() < stateBytes;
    boolean mayBeNew = event.isNewSnapshot() || isShorter;
    stateBytes = event.stateBytes();
    bytes = event.snapshotBytes();
    // A leader's snapshot of what the service has applied already is not installed.
    int offered = offers.stream().filter(end -> end > applied).reduce(UNKNOWN, Math::max);
    boolean mayBeOffered = mayBeNew && offeredEver > applied;
    mayHaveOffered |= mayBeOffered;
    if (bytes == 0) {
      index = 0;
    } else if (made.containsKey(bytes)) {
      index = made.get(bytes);
    } else if (event.snapshotCall() >= 0) {
      is(offered < 0 ? event.snapshotCall() : UNKNOWN, applied);
    } else if (event.isNewSnapshot()) {
      is(isSavedLater ? UNKNOWN : offered, applied);
      isSavedLater |= !mayBeOffered;
    } else if (index == 0 || mayBeOffered || (isShorter && isSavedLater)) {
      is(UNKNOWN, applied);
    }
  }

  private void is(int newIndex, int applied) {
    index = newIndex;
    most = applied < 0 ? UNKNOWN : Math.max(applied, offeredEver);
  }

  /** A request of a leader brings a snapshot. */
  public void offered(int end) {
    offers.add(end);
    arrivesLate(end);
  }

  /** A copy of such a request arrives, which nobody sees answered. */
  public void arrivesLate(int end) {
    offeredEver = Math.max(offeredEver, end);
  }

  /** The server has answered such a request. */
  public void answered(int end) {
    offers.remove(Integer.valueOf(end));
  }

  /** The server starts with this snapshot. */
  public void started() {
    offers.clear();
    offeredEver = UNKNOWN;
    mayHaveOffered = false;
  }

  /** The service has taken a snapshot from its Raft, which has saved it before. */
  public void installed(int end) {
    if (index == UNKNOWN || bytes == UNKNOWN || (mayHaveOffered && end > index)) {
      index = end;
    }
    mayHaveOffered = false;
  }

  /** The server sends its snapshot to another one. */
  public void sent(int end) {
    if (index == UNKNOWN || bytes == UNKNOWN) {
      index = Math.max(index, end);
    }
  }

  /** The first entry that the service applies after a start follows its snapshot. */
  public void isFollowedBy(int entry) {
    if (index == UNKNOWN && entry > 1) {
      index = entry - 1;
    }
  }
}
