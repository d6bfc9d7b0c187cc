package labkit.cluster.raft;

import codec.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import labkit.cluster.CheckFailedError;
import labkit.cluster.ThreadOwner;
import labkit.events.Event;
import labrpc.ClientEnd;
import org.jspecify.annotations.Nullable;
import raft.ApplyChannel;
import raft.ApplyMsg;
import raft.Persister;
import raft.RaftPeer;

/**
 * The service that Lab 3's tests run on one Raft peer, from its start to its crash. It adds every
 * command to the {@link AppliedLog}, and takes snapshots.
 */
final class RaftService {

  @FunctionalInterface
  interface SnapshotPlan {

    /** Whether a server takes a snapshot after the command at an index. */
    boolean isDue(int server, int index);
  }

  /** The service's state: all commands so far. */
  private record State(int lastIncludedIndex, @Nullable List<@Nullable Object> commands) {}

  private final int me;
  private final AppliedLog appliedLog;
  private final ApplyChannel channel;
  private final RaftPeer raft;
  private final Duration timePerCommand;
  private final Consumer<ApplyMsg.Snapshot> snapshotListener;
  private final ThreadOwner owner = ThreadOwner.current();

  private volatile int termOfSnapshot; // of the last one that Raft delivered; 0 if none

  /** Starts a Raft peer and its service. Call this on one of the server's threads. */
  RaftService(
      RaftPeer.Factory factory,
      List<ClientEnd> peers,
      int me,
      Persister disk,
      AppliedLog appliedLog,
      SnapshotPlan plan,
      Duration timePerCommand,
      Consumer<ApplyMsg.Snapshot> snapshotListener) {
    this.me = me;
    this.snapshotListener = snapshotListener;
    this.timePerCommand = timePerCommand;
    this.appliedLog = appliedLog;
    appliedLog.onRestart(me);
    byte[] snapshot = disk.readSnapshot();
    if (snapshot.length > 0) {
      restore(snapshot);
    }
    channel = new ApplyChannel();
    // answered() fails the test if the result is null.
    raft =
        CheckFailedError.answered(
            factory.make(peers, me, disk, channel), "the Raft factory for server %d", me);
    Thread.ofVirtual().name("service-" + me).start(() -> applyAll(plan));
  }

  RaftPeer raft() {
    return raft;
  }

  ApplyChannel channel() {
    return channel;
  }

  int termOfSnapshot() {
    return termOfSnapshot;
  }

  /** Ends when the channel is closed, when the server crashes, or when a check fails. */
  private void applyAll(SnapshotPlan plan) {
    try {
      Optional<ApplyMsg> next = channel.receive();
      while (next.isPresent()) {
        apply(next.get(), plan);
        next = channel.receive();
      }
    } catch (InterruptedException _) {
      // The server has crashed.
    }
  }

  /** Takes a snapshot of everything applied so far, and returns its last index (0 if none). */
  int takeSnapshot() {
    int index = appliedLog.lastApplied(me);
    if (index > 0) {
      takeSnapshot(index);
    }
    return index;
  }

  private void takeSnapshot(int index) {
    byte[] snapshot = Json.encode(new State(index, List.copyOf(appliedLog.commandsUpTo(index))));
    owner.testRun().events().add(new Event.SnapshotTaken(me, index, snapshot.length));
    raft.snapshot(index, snapshot);
  }

  private void apply(ApplyMsg message, SnapshotPlan plan) throws InterruptedException {
    switch (message) {
      case ApplyMsg.Command(Object command, int index) -> {
        if (timePerCommand.isPositive()) {
          owner.testRun().requirements().ifPresent(it -> it.onServiceBusy(me, timePerCommand));
          Thread.sleep(timePerCommand);
        }
        appliedLog.checkAndRecordCommand(owner, me, index, command);
        if (plan.isDue(me, index)) {
          takeSnapshot(index);
        }
      }
      case ApplyMsg.Snapshot delivered -> {
        int index = delivered.index();
        termOfSnapshot = delivered.term();
        int lastIncludedIndex = restore(delivered.snapshot());
        if (lastIncludedIndex != index) {
          throw CheckFailedError.fatal(
              "server %d's Raft delivered a snapshot that claims to end at index %d but ends at index %d",
              me, index, lastIncludedIndex);
        }
        if (!owner.isGone()) {
          snapshotListener.accept(delivered);
        }
      }
    }
  }

  /** Returns the index of the last command in the snapshot. */
  private int restore(byte @Nullable [] snapshot) {
    if (snapshot == null) {
      throw CheckFailedError.fatal("server %d received a null snapshot", me);
    }
    try {
      State state = Json.decode(snapshot, State.class);
      if (state == null || state.commands == null) {
        throw new IllegalArgumentException("it contains no commands");
      }
      appliedLog.checkAndRecordSnapshot(owner, me, state.commands);
      return state.lastIncludedIndex;
    } catch (IllegalArgumentException e) {
      throw CheckFailedError.fatal("server %d cannot decode its snapshot: %s", me, e);
    }
  }
}
