package labkit.cluster.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import labkit.events.Event;
import org.junit.jupiter.api.Test;
import raft.RaftPeer;
import raft.RaftState;
import raft.StartResult;

/** When the last index of a snapshot that Raft is persisting can be determined. */
class ServiceProgressTest {

  private final ServiceProgress service = new ServiceProgress();
  private final List<Integer> found = new ArrayList<>();

  /** Runs an action in snapshot() and start(). */
  private record StubRaft(Runnable action) implements RaftPeer {

    @Override
    public void snapshot(int index, byte[] snapshot) {
      action.run();
    }

    @Override
    public StartResult start(Object command) {
      action.run();
      return new StartResult(0, 0, false);
    }

    @Override
    public RaftState getState() {
      return new RaftState(0, false);
    }

    @Override
    public int persistBytes() {
      return 0;
    }

    @Override
    public void kill() {}
  }

  private void save() {
    found.add(service.snapshotIndexInProgress());
  }

  @Test
  void knowsTheIndexDuringASnapshotCall() {
    service.onReceived(7);
    new StubRaft(this::save).snapshot(7, new byte[0]);
    // Another thread persists the snapshot while the service waits.
    new StubRaft(() -> CompletableFuture.runAsync(this::save).join()).snapshot(7, new byte[0]);
    assertThat(found).containsExactly(7, 7);
  }

  @Test
  void doesNotKnowTheIndexOutsideASnapshotCall() {
    save();
    service.onReceived(7);
    save();
    new StubRaft(this::save).start("command");
    assertThat(found).containsOnly(Event.Saved.NO_SNAPSHOT_INDEX).hasSize(3);
  }
}
