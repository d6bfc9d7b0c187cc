package labkit.timeline;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.events.Diagnosis;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.RecordedRun;
import labkit.events.ServerId;
import labkit.events.Violation;
import labkit.index.Call;
import labkit.index.Rpc;
import labkit.index.RunIndex;
import labkit.messages.RaftMessage;
import org.jspecify.annotations.Nullable;

/**
 * A recorded run's events in chronological order, with their {@link RunIndex} and the servers'
 * inferred states. Every report is built from this, including the HTML timeline.
 */
public final class Timeline {

  /** Limits the warnings to about one screen. The first ones matter most. */
  private static final int MAX_WARNINGS = 20;

  /** An event is numbered first and timestamped afterward, so the two orders can differ. */
  private static final Comparator<RecordedEvent> BY_TIME =
      Comparator.comparingLong(RecordedEvent::nanos).thenComparingLong(RecordedEvent::number);

  public final RunIndex index;

  private final RecordedRun recording;
  private final List<RecordedEvent> entries;
  private final List<Call> calls;
  private final List<Rpc> rpcs;
  private final List<Integer> servers;
  private final Optional<RecordedEvent> failure;
  private final Set<Long> partitionsEndedByCrash;
  private final Map<Integer, Long> keptFromNanos = new HashMap<>(); // by server
  private @Nullable ServerStates states;

  private Timeline(RecordedRun recording) {
    this.recording = recording;
    entries = recording.log().entries().stream().sorted(BY_TIME).toList();
    index = RunIndex.of(entries);
    calls = List.copyOf(index.calls());
    rpcs = index.rpcs().stream().filter(it -> !it.isCopy()).toList();
    servers = servers(entries);
    failure = entries.stream().filter(entry -> isFailure(entry.event())).findFirst();
    partitionsEndedByCrash = partitionsEndedByCrash(entries);
    recording.log().gaps().forEach(gap -> keptFromNanos.put(gap.bufferId(), gap.keptFromNanos()));
  }

  public static Timeline of(RecordedRun recording) {
    return new Timeline(recording);
  }

  public RecordedRun recording() {
    return recording;
  }

  /** The entries of the event log, not those of a Raft log. */
  public List<RecordedEvent> entries() {
    return entries;
  }

  public List<Call> calls() {
    return calls;
  }

  /** In the order in which they were sent, without redelivered copies. */
  public List<Rpc> rpcs() {
    return rpcs;
  }

  public Optional<Rpc> rpcOf(Event event) {
    return index.rpcOf(event);
  }

  /** The IDs of all servers, in order. An event's {@code laneServer()} is one of them. */
  public List<Integer> servers() {
    return servers;
  }

  public ServerStates states() {
    if (states == null) {
      states = new ServerStates(this);
    }
    return states;
  }

  /** When a server's retained events begin; empty unless the event log has evicted some. */
  Optional<Long> keptFromNanos(int server) {
    return Optional.ofNullable(keptFromNanos.get(server));
  }

  public Diagnosis diagnosis() {
    return recording.log().diagnosis();
  }

  public int indexOf(RecordedEvent entry) {
    return Collections.binarySearch(entries, entry, BY_TIME);
  }

  /** The index of the last event at or before this time; -1 if there is none. */
  public int indexAt(long nanos) {
    return (int) entries.stream().takeWhile(it -> it.nanos() <= nanos).count() - 1;
  }

  /** The last event at or before this time, or else the first one. */
  public RecordedEvent entryAt(long nanos) {
    return entries.get(Math.max(0, indexAt(nanos)));
  }

  public long endNanos() {
    return entries.isEmpty() ? 0 : entries.getLast().nanos();
  }

  public long endMicros() {
    return entries.isEmpty() ? 0 : entries.getLast().micros();
  }

  public Optional<RecordedEvent> failure() {
    return failure;
  }

  /** When the run failed, or else ended. */
  public long failureNanos() {
    return failure.map(RecordedEvent::nanos).orElse(endNanos());
  }

  /**
   * The time of the last progress before the failure: a change of role or term, a start, a crash, a
   * partition, an apply, or a reply to anything but a heartbeat.
   */
  public long lastProgressNanos() {
    return untilFailure().reversed().stream()
        .filter(it -> isProgress(it.event()) || states().hasNewRoleOrTerm(it))
        .findFirst()
        .map(RecordedEvent::nanos)
        .orElse(0L);
  }

  private boolean isProgress(Event event) {
    return switch (event) {
      case Event.Started _,
          Event.Crashed _,
          Event.Exited _,
          Event.PartitionChanged _,
          Event.Applied _,
          Event.SnapshotApplied _ ->
          true;
      case Event.Answered _, Event.Arrived _ ->
          rpcOf(event).filter(rpc -> !rpc.request().isHeartbeat()).isPresent();
      default -> false;
    };
  }

  /** The invariant violation that best explains the failure, if the monitors found any. */
  public Optional<Violation> topViolation() {
    return diagnosis().explanation().stream().findFirst();
  }

  public Optional<Event.NotLinearizable> linearizabilityViolation() {
    return events(Event.NotLinearizable.class).findFirst();
  }

  /** The operations that make the history non-linearizable; empty if it is linearizable. */
  public List<Call> nonLinearizableCalls() {
    return linearizabilityViolation().stream()
        .flatMap(violation -> violation.operations().stream())
        .flatMap(number -> index.call(number).stream())
        .toList();
  }

  /** The first few warnings, such as deadlocks, busy loops and data races. */
  public List<Event.Warned> warnings() {
    return events(Event.Warned.class).limit(MAX_WARNINGS).toList();
  }

  public Optional<Event.Warned> deadlock() {
    return events(Event.Warned.class).filter(it -> it.kind() == Event.Warning.DEADLOCK).findFirst();
  }

  public <E extends Event> Stream<E> events(Class<E> type) {
    return entriesOf(type).map(entry -> type.cast(entry.event()));
  }

  /** Like {@link #events}, with each event's number and time. */
  public Stream<RecordedEvent> entriesOf(Class<? extends Event> type) {
    return entries.stream().filter(entry -> type.isInstance(entry.event()));
  }

  /** The events through the failure; later events belong to the test's cleanup. */
  public List<RecordedEvent> untilFailure() {
    return entries.subList(0, failure.map(it -> indexOf(it) + 1).orElse(entries.size()));
  }

  /**
   * The groups known to run no Raft. Such a group shows no sign of a log (no Raft RPC, save or
   * applied command), and it serves clients, has only one server, or has a server that exited.
   */
  Set<Integer> groupsWithoutLog() {
    Set<Integer> maybeNotRaft = new HashSet<>();
    Set<Integer> raftServers = new HashSet<>();
    for (RecordedEvent entry : entries) {
      switch (entry.event()) {
        case Event.Sent sent when RaftMessage.kindOf(sent.method()) != RaftMessage.Kind.CLIENT ->
            raftServers.add(sent.to());
        case Event.Sent sent -> maybeNotRaft.add(sent.to());
        case Event.Exited(int server) -> maybeNotRaft.add(server);
        case Event.StateObserved _,
            Event.Applied _,
            Event.Saved _,
            Event.StateRestored _,
            Event.Accepted _ ->
            entry.event().laneServer().ifPresent(raftServers::add);
        default -> {}
      }
    }
    Set<Integer> groups = maybeNotRaft.stream().map(ServerId::groupOf).collect(Collectors.toSet());
    servers.stream()
        .map(ServerId::groupOf)
        .distinct()
        .filter(group -> serversIn(group).size() == 1)
        .forEach(groups::add);
    raftServers.forEach(server -> groups.remove(ServerId.groupOf(server)));
    return groups;
  }

  /** The event with this number; empty if there is none, or the event log has evicted it. */
  public Optional<RecordedEvent> entry(long number) {
    return entries.stream().filter(it -> it.number() == number).findFirst();
  }

  /** The operation that this event returns from, or for which it is a server's reply. */
  public Optional<Call> callAnsweredBy(RecordedEvent entry) {
    return switch (entry.event()) {
      case Event.Returned returned -> index.call(returned.operation());
      case Event.Answered answered -> rpcOf(answered).flatMap(Rpc::call);
      default -> Optional.empty();
    };
  }

  public List<Integer> serversIn(int group) {
    return servers.stream().filter(server -> ServerId.groupOf(server) == group).toList();
  }

  /**
   * Whether this event leaves a partition with one side because the other servers crashed, rather
   * than because it healed. The event looks the same in both cases: it lists only running servers.
   */
  public boolean isPartitionEndedByCrash(RecordedEvent entry) {
    return partitionsEndedByCrash.contains(entry.number());
  }

  /** Whether the test stopped a server with kill(), which is recorded like a crash. */
  public boolean isShutdown(RecordedEvent entry) {
    return entry.event() instanceof Event.Crashed(int id) && index.serverAt(id, entry).isShutdown();
  }

  private static Set<Long> partitionsEndedByCrash(List<RecordedEvent> entries) {
    Set<Long> numbers = new HashSet<>();
    Map<Integer, List<List<Integer>>> sidesByGroup = new HashMap<>();
    for (RecordedEvent entry : entries) {
      if (entry.event() instanceof Event.PartitionChanged now) {
        List<List<Integer>> before = sidesByGroup.put(now.group(), now.sides());
        // Healing joins sides; after a crash, the remaining side is unchanged.
        if (before != null && now.sides().size() == 1 && before.containsAll(now.sides())) {
          numbers.add(entry.number());
        }
      }
    }
    return numbers;
  }

  /** Whether the test narrates this event, or changes its clients or groups with it. */
  public static boolean isTestStep(Event event) {
    return switch (event) {
      case Event.Step _,
          Event.ScriptLine _,
          Event.ClientReachChanged _,
          Event.GroupAdded _,
          Event.GroupRemoved _ ->
          true;
      default -> false;
    };
  }

  public static boolean isFailure(Event event) {
    return switch (event) {
      case Event.Failed _, Event.NotLinearizable _ -> true;
      case Event.Step(String _, Event.StepResult result) -> result == Event.StepResult.FAILED;
      default -> false;
    };
  }

  /** Assumes that a group has every server from 0 up to the highest one that an event mentions. */
  private static List<Integer> servers(List<RecordedEvent> entries) {
    return entries.stream()
        .map(RecordedEvent::event)
        .flatMap(event -> Stream.concat(event.laneServer().stream(), otherServersIn(event)))
        .filter(server -> server >= 0)
        .distinct()
        .flatMap(it -> IntStream.rangeClosed(it - ServerId.numberOf(it), it).boxed())
        .distinct()
        .sorted()
        .toList();
  }

  private static Stream<Integer> otherServersIn(Event event) {
    return switch (event) {
      case Event.Sent sent -> Stream.of(sent.to());
      case Event.GroupAdded(int group, int servers) -> Stream.of(ServerId.of(group, servers - 1));
      case Event.PartitionChanged it -> it.sides().stream().flatMap(List::stream);
      default -> Stream.empty();
    };
  }
}
