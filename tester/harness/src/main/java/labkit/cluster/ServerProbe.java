package labkit.cluster;

import java.util.Arrays;
import java.util.Set;
import labkit.cluster.environment.CrashPoints.Moment;
import labkit.events.Caller;
import labkit.events.CodePosition;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.LogLine;
import labkit.events.MessageJson;
import labkit.events.TestOutput;
import org.jspecify.annotations.Nullable;
import trace.Probe;

/**
 * Records what servers report in the events of the test, and prints the requested lines of their
 * log. It reports for the server of the calling thread, unless it was made for one instance.
 */
final class ServerProbe extends Probe {

  private static final String ALL = "all";

  /** How many bytes of a saved state the monitors see: enough for the term and the vote. */
  private static final int WRITTEN_BYTES = 80;

  private final EventLog events;

  /** The topics of the servers' logs to print. */
  private final Set<String> topics;

  /** The server to report for; null: that of the calling thread. */
  private final @Nullable ServerInstance instance;

  /** The size of the state that was saved last, if this is the probe of a disk. */
  private volatile int stateBytes;

  /** The code position at which the Raft sent its last message. Guarded by its channel. */
  private @Nullable CodePosition handedUpAt;

  ServerProbe(EventLog events, Set<String> topics) {
    this(events, topics, null);
  }

  private ServerProbe(EventLog events, Set<String> topics, @Nullable ServerInstance instance) {
    this.instance = instance;
    this.events = events;
    this.topics = topics;
  }

  @Override
  public Probe ofThisServer() {
    return ThreadOwner.OWNER.get() instanceof ServerInstance instance
        ? new ServerProbe(events, topics, instance)
        : this;
  }

  @Override
  public boolean wants(String topic) {
    return topics.contains(ALL) || topics.contains(topic);
  }

  @Override
  public void logged(String topic, String text) {
    if (!isGone()) {
      events.add(new Event.Logged(server(), topic, text));
      TestOutput.printOfServer(LogLine.ofStudent(events.nowNanos(), server(), topic, text));
    }
  }

  @Override
  public void notSent(String method, Exception why) {
    ThreadOwner owner = ThreadOwner.currentOrLatestTest();
    if (owner != null && !owner.isGone()) {
      owner.testRun().hidden.notSent(method, why);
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
  public void handsUp() {
    handedUpAt = events.here();
  }

  @Override
  public void applied(int index, Object command) {
    takes(index);
    addHandedUp(new Event.Applied(server(), index, events.heldOf(command)));
    happens(Moment.APPLIED);
  }

  @Override
  public void snapshotApplied(int index) {
    takes(index);
    addHandedUp(new Event.SnapshotApplied(server(), index));
    happens(Moment.APPLIED);
  }

  @Override
  public void saved(int newBytes, int snapshotBytes, boolean isNewSnapshot, byte[] written) {
    boolean isShorter = newBytes < stateBytes;
    stateBytes = newBytes;
    if (events.isOn()) {
      int most = Math.min(written.length, WRITTEN_BYTES);
      MessageJson beginning =
          events.isWatched()
              ? new MessageJson(Arrays.copyOf(written, most), written.length)
              : MessageJson.NONE;
      // A new snapshot may have the same bytes as the last one, or none as before the first one;
      // then only the log is shorter.
      boolean mayBeNew = isNewSnapshot || isShorter;
      add(
          new Event.Saved(
              server(),
              newBytes,
              snapshotBytes,
              isNewSnapshot,
              mayBeNew ? snapshotCall(snapshotBytes == 0) : Event.Saved.NO_SNAPSHOT_CALL,
              beginning));
    }
    happens(Moment.SAVED);
  }

  private void takes(int index) {
    if (owner() instanceof ServerInstance server) {
      server.service.takes(index);
    }
  }

  /**
   * What only readers of the events need is not looked for if there are none. The monitors need to
   * know it of an empty snapshot.
   */
  private int snapshotCall(boolean isEmpty) {
    return (isEmpty || events.isKept()) && owner() instanceof ServerInstance server
        ? server.service.snapshotCall()
        : Event.Saved.NO_SNAPSHOT_CALL;
  }

  /** Adds an event, unless the server has crashed. */
  private void add(Event event) {
    if (!isGone()) {
      events.add(event);
    }
  }

  /** Adds an event at the position where the Raft sent the message, not the service took it. */
  private void addHandedUp(Event event) {
    if (!isGone()) {
      events.add(event, handedUpAt);
    }
  }

  /** Reports a moment for which the test may wait. */
  private void happens(Moment moment) {
    if (owner() instanceof ServerInstance instance && !instance.isGone()) {
      instance.testRun().crashPoints().happens(moment, instance.server());
    }
  }

  private boolean isGone() {
    @Nullable ThreadOwner owner = owner();
    return owner == null || owner.isGone();
  }

  private int server() {
    return owner() instanceof ServerInstance instance ? instance.server() : Caller.TESTER;
  }

  private @Nullable ThreadOwner owner() {
    return instance != null ? instance : ThreadOwner.OWNER.get();
  }
}
