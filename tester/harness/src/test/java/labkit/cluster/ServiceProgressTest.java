package labkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import labkit.events.Event;
import org.junit.jupiter.api.Test;
import raft.RaftPeer;
import raft.RaftState;
import raft.StartResult;

/** When it is certain what a snapshot covers that a Raft saves. */
class ServiceProgressTest {

  private final ServiceProgress service = new ServiceProgress();
  private final List<Integer> found = new ArrayList<>();

  /** A Raft that does something when it gets a snapshot. */
  private record Saving(Runnable action) implements RaftPeer {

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
    found.add(service.snapshotCall());
  }

  @Test
  void itIsCertainIfTheServiceGivesTheSnapshotAtThatMoment() {
    service.takes(7);
    new Saving(this::save).snapshot(7, new byte[0]);
    // A loop saves it, and the service waits.
    new Saving(() -> CompletableFuture.runAsync(this::save).join()).snapshot(7, new byte[0]);
    assertThat(found).containsExactly(7, 7);
  }

  @Test
  void itIsNotIfTheServiceDoesSomethingElse() {
    save();
    service.takes(7);
    save();
    new Saving(this::save).start("command");
    assertThat(found).containsOnly(Event.Saved.NO_SNAPSHOT_CALL).hasSize(3);
  }
}
