package labkit.cluster.internal;

import java.util.Arrays;
import java.util.Set;
import labkit.cluster.ThreadOwner;
import labkit.cluster.environment.CrashPoints.Moment;
import labkit.events.Caller;
import labkit.events.CodePosition;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.LogLine;
import labkit.events.MessageJson;
import labkit.events.OneLine;
import labkit.events.ServerId;
import labkit.events.TestOutput;
import labkit.messages.CommandReader;
import org.jspecify.annotations.Nullable;
import trace.Probe;

/**
 * Records what servers report as events, and prints the requested topics of their logs. Reports are
 * attributed to the calling thread's server, unless the probe is bound to one server instance (a
 * server from one start to its crash).
 */
final class ServerProbe extends Probe {

  private static final String ALL_TOPICS = "all";

  /** How much of a persisted state the invariant monitors see: enough for the term and vote. */
  private static final int STATE_PREFIX_BYTES = 80;

  private static final int MAX_WARNING_LENGTH = 400;

  private final EventLog events;
  private final Set<String> topics;

  private final @Nullable ServerInstance instance;

  /** The size of the last state that was saved, if this probe belongs to a Persister. */
  private volatile int lastStateBytes;

  /** The source line at which Raft sent its last ApplyMsg. Guarded by the ApplyChannel. */
  private @Nullable CodePosition lastSendPosition;

  ServerProbe(EventLog events, Set<String> topics, @Nullable ServerInstance instance) {
    this.instance = instance;
    this.events = events;
    this.topics = topics;
  }

  @Override
  public Probe ofThisServer() {
    return Ownership.currentOwner() instanceof ServerInstance instance
        ? new ServerProbe(events, topics, instance)
        : this;
  }

  @Override
  public boolean wants(String topic) {
    return topics.contains(ALL_TOPICS) || topics.contains(topic);
  }

  @Override
  public void logged(String topic, String text) {
    if (!isGone()) {
      events.add(new Event.Logged(server(), topic, text));
      TestOutput.printServerLine(LogLine.studentLine(events.nowNanos(), server(), topic, text));
    }
  }

  @Override
  public void notSent(String method, Exception why) {
    ThreadOwner owner = Ownership.currentOwnerOrLatestTest();
    if (owner != null && !owner.isGone()) {
      owner.testRun().parts().hiddenExceptions().onRpcNotSent(method, why);
    }
  }

  @Override
  protected void warned(String text) {
    ThreadOwner owner = Ownership.currentOwnerOrLatestTest();
    if (owner != null) {
      owner.testRun().warn(OneLine.of(text, MAX_WARNING_LENGTH));
    }
  }

  @Override
  public boolean takesAnnotations() {
    return events.isOn();
  }

  @Override
  public void annotated(String text) {
    add(new Event.Annotated(server(), text));
  }

  @Override
  public void delivering() {
    lastSendPosition = events.currentPosition(); // Raft is sending an ApplyMsg to its service
  }

  @Override
  public void applied(int index, Object command) {
    if (owner() instanceof SimulatedInstance server && server.contracts.isOn()) {
      server.contracts.onApplied(index, command);
    }
    recordReceived(index);
    Object kept = events.retainsCommands() ? command : CommandReader.describe(command);
    addAtSendPosition(new Event.Applied(server(), index, kept));
    if (owner() instanceof SimulatedInstance server && !server.isGone()) {
      server.observer.onCommand(ServerId.numberOf(server.server()), index, command);
    }
    offerCrashPoint(Moment.APPLIED);
  }

  @Override
  public void snapshotApplied(int index) {
    recordReceived(index);
    addAtSendPosition(new Event.SnapshotApplied(server(), index));
    if (owner() instanceof SimulatedInstance server && !server.isGone()) {
      server.observer.onSnapshot(ServerId.numberOf(server.server()), index);
    }
    offerCrashPoint(Moment.APPLIED);
  }

  @Override
  public void saved(int raftBytes, int snapshotBytes, boolean isNewSnapshot, byte[] written) {
    boolean hasStateShrunk = raftBytes < lastStateBytes;
    lastStateBytes = raftBytes;
    if (events.isOn()) {
      int length = Math.min(written.length, STATE_PREFIX_BYTES);
      MessageJson prefix =
          events.diagnosis().hasListener() // the monitors
              ? new MessageJson(Arrays.copyOf(written, length), written.length)
              : MessageJson.NONE;
      // isNewSnapshot misses an empty or unchanged snapshot, but a shrinking log reveals it.
      boolean mayBeNewSnapshot = isNewSnapshot || hasStateShrunk;
      add(
          new Event.Saved(
              server(),
              raftBytes,
              snapshotBytes,
              isNewSnapshot,
              mayBeNewSnapshot
                  ? indexOfSnapshotBeingSaved(snapshotBytes)
                  : Event.Saved.NO_SNAPSHOT_INDEX,
              prefix));
    }
    offerCrashPoint(Moment.SAVED);
  }

  private void recordReceived(int index) {
    if (owner() instanceof ServerInstance server) {
      server.progress.onReceived(index);
      server.testRun().parts().livelocks().onApplied(server.server(), index);
    }
  }

  /**
   * The snapshot's last log index, if this save is part of the service's call to snapshot(). A
   * simulation observes the index. Otherwise it is inferred, which takes a stack walk, so it is
   * skipped unless events are being kept or the snapshot is empty, which the monitors check.
   */
  private int indexOfSnapshotBeingSaved(int bytes) {
    if (owner() instanceof SimulatedInstance server) {
      return server.contracts.indexOfSnapshotBeingSaved(bytes);
    }
    return (bytes == 0 || events.retainsEvents()) && owner() instanceof ServerInstance server
        ? server.progress.snapshotIndexInProgress()
        : Event.Saved.NO_SNAPSHOT_INDEX;
  }

  private void add(Event event) {
    if (!isGone()) {
      events.add(event);
    }
  }

  /** Attributes an event to the line where Raft sent the message, not where it was received. */
  private void addAtSendPosition(Event event) {
    if (!isGone()) {
      events.add(event, lastSendPosition);
    }
  }

  /** Lets the test crash the server at this moment. */
  private void offerCrashPoint(Moment moment) {
    if (owner() instanceof ServerInstance instance && !instance.isGone()) {
      instance.testRun().crashPoints().onMoment(moment, instance.server());
    }
  }

  /** Whether the server has stopped or the test has ended, or the thread belongs to neither. */
  private boolean isGone() {
    @Nullable ThreadOwner owner = owner();
    return owner == null || owner.isGone();
  }

  private int server() {
    return owner() instanceof ServerInstance instance ? instance.server() : Caller.TESTER;
  }

  private @Nullable ThreadOwner owner() {
    return instance != null ? instance : Ownership.currentOwner();
  }
}
