package labkit.timeline;

import java.util.ArrayList;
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
import labkit.messages.RaftMessage;

/**
 * A run's events in chronological order, grouped into RPCs and operations. Every report is built
 * from this, including the HTML timeline.
 *
 * @param entries the recorded events; these are entries of the event log, not of a Raft log
 * @param calls the client operations, in call order
 * @param operations the same by their number
 * @param servers the IDs of all servers, in order. An event's {@code laneServer()} is one of them:
 *     the server in whose row the HTML timeline shows it.
 * @param partitionsEndedByCrash the event numbers for {@link #isPartitionEndedByCrash}
 */
public record Timeline(
    RecordedRun recording,
    List<RecordedEvent> entries,
    RecordedRpcs rpcs,
    List<ClientCall> calls,
    Map<Integer, ClientCall> operations,
    List<Integer> servers,
    Set<Long> partitionsEndedByCrash) {

  /** Limits the warnings to about one screen. The first ones matter most. */
  private static final int MAX_WARNINGS = 20;

  /** An event is numbered first and timestamped afterward, so the two orders can differ. */
  private static final Comparator<RecordedEvent> BY_TIME =
      Comparator.comparingLong(RecordedEvent::nanos).thenComparingLong(RecordedEvent::number);

  public static Timeline of(RecordedRun recording) {
    List<RecordedEvent> entries = new ArrayList<>(recording.log().entries());
    entries.sort(BY_TIME);
    RecordedRpcs rpcs = new RecordedRpcs(entries, recording.log().gaps());
    Map<Integer, ClientCall> operations = ClientCall.assemble(entries, rpcs);
    return new Timeline(
        recording,
        entries,
        rpcs,
        List.copyOf(operations.values()),
        operations,
        servers(entries),
        partitionsEndedByCrash(entries));
  }

  public Diagnosis diagnosis() {
    return recording.log().diagnosis();
  }

  public int indexOf(RecordedEvent entry) {
    return Collections.binarySearch(entries, entry, BY_TIME);
  }

  public long endNanos() {
    return entries.isEmpty() ? 0 : entries.getLast().nanos();
  }

  public long endMicros() {
    return entries.isEmpty() ? 0 : entries.getLast().micros();
  }

  public Optional<RecordedEvent> failure() {
    return entries.stream().filter(entry -> isFailure(entry.event())).findFirst();
  }

  /** The invariant violation that best explains the failure, if the monitors found any. */
  public Optional<Violation> topViolation() {
    return diagnosis().explanation().stream().findFirst();
  }

  public Optional<Event.NotLinearizable> linearizabilityViolation() {
    return events(Event.NotLinearizable.class).findFirst();
  }

  /** The operations that make the history non-linearizable; empty if it is linearizable. */
  public List<ClientCall> nonLinearizableCalls() {
    return linearizabilityViolation().stream()
        .flatMap(violation -> violation.operations().stream())
        .flatMap(number -> operation(number).stream())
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
    int end = failure().map(failure -> indexOf(failure) + 1).orElse(entries.size());
    return entries.subList(0, end);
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

  /** The operation with this number; empty if the event log has evicted its call. */
  public Optional<ClientCall> operation(int number) {
    return Optional.ofNullable(operations.get(number));
  }

  /** The event with this number; empty if there is none, or the event log has evicted it. */
  public Optional<RecordedEvent> entry(long number) {
    return entries.stream().filter(it -> it.number() == number).findFirst();
  }

  /** The operation that this event returns from, or for which it is a server's reply. */
  public Optional<ClientCall> callAnsweredBy(RecordedEvent entry) {
    return switch (entry.event()) {
      case Event.Returned returned -> operation(returned.operation());
      case Event.Answered answered -> rpcs.of(answered).flatMap(RecordedRpc::call);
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
    if (!(entry.event() instanceof Event.Crashed)) {
      return false;
    }
    return entries.subList(0, indexOf(entry)).reversed().stream()
        .map(RecordedEvent::event)
        .filter(it -> it instanceof Event.Step || it instanceof Event.Started)
        .limit(1)
        .anyMatch(Event.Step.SHUTDOWN::equals);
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
