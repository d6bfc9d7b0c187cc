package labkit.timeline;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import labkit.events.Assumption;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;

/** The inferred state of each server after each event of a run. */
public final class ServerStates {

  public final LogTable logs = new LogTable();

  /** Whether the solution's RPCs reveal what is in its logs. If not, every log seems empty. */
  public final boolean areLogsReadable;

  private final Timeline timeline;
  private final Set<Integer> groupsWithoutLog;
  private final boolean areLogLengthsKnown;
  private final Map<Integer, ServerStateBuilder> builders = new HashMap<>();

  /** By server, each new state by the index of its event. The initial state has index -1. */
  private final Map<Integer, NavigableMap<Integer, ServerState>> histories = new HashMap<>();

  /** The servers whose gaps, if the event log has evicted any events, are behind us. */
  private final Set<Integer> pastGap = new HashSet<>();

  /** By size in bytes, the last index of each snapshot that the test's stand-in service took. */
  private final Map<Integer, Integer> snapshotIndexBySize = new HashMap<>();

  ServerStates(Timeline timeline) {
    this.timeline = timeline;
    groupsWithoutLog = timeline.groupsWithoutLog();
    areLogLengthsKnown = !UnrecognizedMessages.areLogLengthsUnknown(timeline.rpcs());
    areLogsReadable =
        areLogLengthsKnown && UnrecognizedMessages.areEntriesReadable(timeline.rpcs());
    timeline.servers().forEach(server -> reset(server, -1));
    for (int i = 0; i < timeline.entries().size(); i++) {
      update(timeline.entries().get(i), i);
    }
  }

  /** A server's states, each by the index of the event that led to it. */
  public NavigableMap<Integer, ServerState> historyOf(int server) {
    return Objects.requireNonNull(histories.get(server), "a server that no event mentions");
  }

  /** A server's state after the event with this index in {@link Timeline#entries}. */
  public ServerState after(int server, int eventIndex) {
    return historyOf(server).floorEntry(eventIndex).getValue();
  }

  /** The state of the event's own server after it; empty if the event belongs to none. */
  public Optional<ServerState> after(RecordedEvent entry) {
    return entry.event().laneServer().map(server -> after(server, timeline.indexOf(entry)));
  }

  /** The same just before the event. */
  public Optional<ServerState> before(RecordedEvent entry) {
    return entry.event().laneServer().map(server -> after(server, timeline.indexOf(entry) - 1));
  }

  /** A server's state at this time, or at the failure if that comes first. */
  public ServerState at(int server, long nanos) {
    return after(server, Math.min(timeline.indexAt(nanos), timeline.untilFailure().size() - 1));
  }

  /** Describes how an event changed its server. The function takes the new and the old state. */
  public Optional<String> describeChange(
      RecordedEvent entry, BiFunction<ServerState, ServerState, Optional<String>> describe) {
    return after(entry).flatMap(now -> describe.apply(now, before(entry).orElseThrow()));
  }

  public boolean hasNewRoleOrTerm(RecordedEvent entry) {
    return after(entry)
        .filter(it -> !it.hasSameRoleAndTerm(before(entry).orElseThrow()))
        .isPresent();
  }

  /** Whether the server's group replicates a log. */
  public boolean hasLog(int server) {
    return !groupsWithoutLog.contains(ServerId.groupOf(server));
  }

  private void update(RecordedEvent entry, int eventIndex) {
    switch (entry.event()) {
      case Event.PartitionChanged partition -> onPartitionChanged(partition, eventIndex);
      case Event.GroupAdded(int group, int _) ->
          timeline.serversIn(group).forEach(server -> reset(server, eventIndex));
      case Event event -> event.laneServer().ifPresent(server -> update(server, entry, eventIndex));
    }
  }

  private void update(int server, RecordedEvent entry, int eventIndex) {
    long keptFromNanos = timeline.keptFromNanos(server).orElse(Long.MAX_VALUE);
    if (entry.nanos() >= keptFromNanos && pastGap.add(server)) {
      builderOf(server).onEventsDropped();
    }
    builderOf(server).update(entry, timeline.index);
    record(server, eventIndex);
  }

  private void onPartitionChanged(Event.PartitionChanged partition, int eventIndex) {
    List<Integer> group = timeline.serversIn(partition.group());
    // If some servers may not vote, a small side may well have the majority.
    int maxMinority =
        timeline.diagnosis().assumes(Assumption.FIXED_MEMBERSHIP) ? group.size() / 2 : 1;
    List<List<Integer>> sides = partition.sides();
    for (int server : group) {
      // A single side holds all running servers, so even as a minority it is not cut off.
      builderOf(server).isCutOff =
          sides.size() > 1
              && sides.stream().anyMatch(it -> it.contains(server) && it.size() <= maxMinority);
      record(server, eventIndex);
    }
  }

  private void reset(int id, int eventIndex) {
    ServerRole role = hasLog(id) ? ServerRole.FOLLOWER : ServerRole.RUNNING;
    builders.put(id, new ServerStateBuilder(id, role, areLogLengthsKnown, snapshotIndexBySize));
    record(id, eventIndex);
  }

  private void record(int server, int eventIndex) {
    ServerStateBuilder builder = builderOf(server);
    ServerState state = builder.state(areLogsReadable ? builder.storeLog(logs) : LogTable.EMPTY);
    NavigableMap<Integer, ServerState> history =
        histories.computeIfAbsent(server, _ -> new TreeMap<>());
    if (history.isEmpty() || !history.lastEntry().getValue().equals(state)) {
      history.put(eventIndex, state);
    }
  }

  private ServerStateBuilder builderOf(int id) {
    return Objects.requireNonNull(builders.get(id));
  }
}
