package labkit.viewer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;
import labkit.timeline.LogCommands;
import labkit.timeline.LogSegment;
import labkit.timeline.ServerState;
import labkit.timeline.ServerStates;
import labkit.timeline.Timeline;
import labkit.viewer.ClusterData.LinkedSegment;
import labkit.viewer.ClusterData.State;

/** Builds the {@link ClusterData} with which the HTML timeline shows the cluster at any event. */
final class ClusterHistory {

  private final Timeline timeline;
  private final ServerStates servers;
  private final ClusterSteps steps;

  private final Map<Integer, List<State>> states = new LinkedHashMap<>();
  private final Map<LinkedSegment, Integer> segmentIndexes = new LinkedHashMap<>();

  /** Caches {@link #segmentIndexes}, so that a long log is not traversed at every event. */
  private final Map<IdentityKey, Integer> indexByIdentity = new HashMap<>();

  private final List<ClusterData.Partition> partitions = new ArrayList<>();
  private final List<ClusterData.Reach> clientReaches = new ArrayList<>();

  /** Lab 5 reuses group numbers, so each incarnation of a group has its own commands. */
  private record Incarnation(int group, int firstEvent, LogCommands commands) {}

  private final List<Incarnation> incarnations = new ArrayList<>();
  private final Map<Integer, LogCommands> commandsByGroup = new HashMap<>();

  private int eventIndex = -1; // of the current event
  private Optional<String> scriptedCommand = Optional.empty(); // of the script's current line

  /** The caller must pass each event to {@code servers} before calling {@link #update}. */
  ClusterHistory(Timeline timeline, ServerStates servers) {
    this.timeline = timeline;
    this.servers = servers;
    steps = new ClusterSteps(timeline);
    timeline.servers().forEach(server -> states.put(server, new ArrayList<>()));
  }

  void update(RecordedEvent entry) {
    eventIndex++;
    steps.update(eventIndex, entry);
    // laneServer() is the server, if any, in whose timeline row the event appears.
    entry.event().laneServer().ifPresent(server -> recordState(server, entry.micros()));
    switch (entry.event()) {
      case Event.PartitionChanged partition ->
          partitions.add(
              new ClusterData.Partition(
                  eventIndex, entry.micros(), partition.group(), partition.sides()));
      case Event.ClientReachChanged(int client, List<Integer> reached, boolean reachesAll) ->
          clientReaches.add(
              new ClusterData.Reach(
                  eventIndex, entry.micros(), client, reachesAll ? null : reached));
      case Event.GroupAdded(int group, int _) -> {
        commandsByGroup.remove(group);
        partitions.add(new ClusterData.Partition(eventIndex, entry.micros(), group, List.of()));
        timeline.servers().forEach(server -> recordState(server, entry.micros()));
      }
      case Event.ScriptLine line -> scriptedCommand = line.submittedCommand();
      case Event.Sent sent when servers.areLogsReadable() && sent.from().server().isPresent() ->
          timeline.rpcs().of(sent).ifPresent(commandsOf(sent.to())::onSent);
      case Event.Applied applied -> commandsOf(applied.server()).onApplied(applied);
      case Event.Accepted accepted ->
          scriptedCommand.ifPresent(it -> commandsOf(accepted.server()).onAccepted(accepted, it));
      default -> {}
    }
  }

  /** The commands of the server's group. The first use of a group starts a new incarnation. */
  private LogCommands commandsOf(int server) {
    return commandsByGroup.computeIfAbsent(
        ServerId.groupOf(server),
        group -> {
          incarnations.add(new Incarnation(group, eventIndex, new LogCommands()));
          return incarnations.getLast().commands;
        });
  }

  private void recordState(int server, long atMicros) {
    ServerState now = servers.stateOf(server);
    State state =
        new State(
            eventIndex,
            atMicros,
            now.role(),
            now.term(),
            now.votedFor(),
            now.snapshotIndex(),
            linkSegments(servers.log(server)),
            now.knownCommit(),
            now.applied(),
            now.isLeader() ? new TreeMap<>(servers.matchIndex(server)) : null);
    List<State> history = statesOf(server);
    State last = history.isEmpty() ? null : history.getLast();
    if (last == null || !last.hasSameRoleAndTerm(state)) {
      steps.onRoleChanged(server, state, last);
    }
    if (last == null || !last.withTime(eventIndex, atMicros).equals(state)) {
      history.add(state);
    }
  }

  /** Stores a log as a linked list that reuses known prefixes. Returns its last segment's index. */
  private int linkSegments(List<LogSegment> log) {
    int linkedCount = log.size();
    while (linkedCount > 0
        && !indexByIdentity.containsKey(new IdentityKey(log.get(linkedCount - 1)))) {
      linkedCount--;
    }
    int index =
        linkedCount == 0
            ? ClusterData.NO_SEGMENT
            : Objects.requireNonNull(
                indexByIdentity.get(new IdentityKey(log.get(linkedCount - 1))));
    for (LogSegment segment : log.subList(linkedCount, log.size())) {
      LinkedSegment next =
          new LinkedSegment(segment.first(), segment.last(), segment.term(), index);
      index = segmentIndexes.computeIfAbsent(next, _ -> segmentIndexes.size());
      indexByIdentity.put(new IdentityKey(segment), index);
    }
    return index;
  }

  List<State> statesOf(int server) {
    return Objects.requireNonNull(states.get(server));
  }

  /** {@code thinning} drops some states to limit the page's size. */
  ClusterData toData(PageThinning thinning, Optional<ClusterData.Problem> problem) {
    List<LinkedSegment> segments = List.copyOf(segmentIndexes.keySet());
    Map<Integer, LinkedSegment> used = new TreeMap<>(); // by the states that are kept
    List<ClusterData.History> histories = new ArrayList<>();
    states.forEach((server, all) -> {
      List<State> kept = thinning.thinStates(all);
      for (State state : kept) {
        int id = state.log();
        while (id != ClusterData.NO_SEGMENT && used.put(id, segments.get(id)) == null) {
          id = segments.get(id).previous();
        }
      }
      histories.add(new ClusterData.History(server, servers.hasLog(server), kept));
    });
    return new ClusterData(
        histories,
        used,
        incarnations.stream()
            .map(it -> new ClusterData.Commands(it.group, it.firstEvent, it.commands.entries()))
            .toList(),
        partitions,
        clientReaches,
        steps.toData(problem),
        steps.isScript() ? ScriptOutline.of(timeline.recording().log().details().script()) : null,
        problem.orElse(null),
        servers.areLogsReadable());
  }
}
