package labkit.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;
import labkit.report.ClusterData.LinkedRun;
import labkit.report.ClusterData.State;
import labkit.timeline.LogCommands;
import labkit.timeline.LogRun;
import labkit.timeline.ServerState;
import labkit.timeline.ServerStates;
import labkit.timeline.Timeline;

/** Follows a run event by event, and records each change that the cluster view shows. */
final class ClusterHistory {

  private static final String SUBMIT = "submit ";

  private final Timeline timeline;
  private final ServerStates servers;
  private final ClusterSteps steps;

  private final Map<Integer, List<State>> states = new LinkedHashMap<>();
  private final Map<LinkedRun, Integer> runPositions = new LinkedHashMap<>();

  /** The positions of the runs seen so far, so that a long log is not linked again and again. */
  private final IdentityHashMap<LogRun, Integer> linked = new IdentityHashMap<>();

  private final List<ClusterData.Partition> partitions = new ArrayList<>();
  private final List<ClusterData.Reach> reaches = new ArrayList<>();

  /** Event positions, by operation number. */
  private final Map<Integer, Integer> called = new HashMap<>();

  private final Map<Integer, Integer> returned = new HashMap<>();

  /** Lab 5 reuses group numbers, so each incarnation of a group has its own commands. */
  private record Incarnation(int group, int event, LogCommands commands) {}

  private final List<Incarnation> incarnations = new ArrayList<>();
  private final Map<Integer, LogCommands> commandsByGroup = new HashMap<>();

  private int event = -1;
  private String scriptLine = "";

  /**
   * @param servers the caller updates these before it passes on an event
   */
  ClusterHistory(Timeline timeline, ServerStates servers) {
    this.timeline = timeline;
    this.servers = servers;
    steps = new ClusterSteps(timeline);
    servers.all().forEach(server -> states.put(server, new ArrayList<>()));
  }

  /** Must be called for every event of the timeline, in order. */
  void update(RecordedEvent entry) {
    event++;
    steps.update(event, entry);
    entry.event().lane().ifPresent(server -> recordState(server, entry.micros()));
    switch (entry.event()) {
      case Event.PartitionChanged partition ->
          partitions.add(
              new ClusterData.Partition(
                  event, entry.micros(), partition.group(), partition.sides()));
      case Event.ClientReachChanged(int client, List<Integer> reached, boolean reachesAll) ->
          reaches.add(
              new ClusterData.Reach(event, entry.micros(), client, reachesAll ? null : reached));
      case Event.GroupAdded(int group, int _) -> {
        commandsByGroup.remove(group);
        partitions.add(new ClusterData.Partition(event, entry.micros(), group, List.of()));
        servers.all().forEach(server -> recordState(server, entry.micros()));
      }
      case Event.Called call -> called.putIfAbsent(call.operation(), event);
      case Event.Returned result -> returned.putIfAbsent(result.operation(), event);
      case Event.ScriptLine(int _, String text) -> scriptLine = text;
      case Event.Sent sent when servers.areLogsReadable() && sent.from().server().isPresent() ->
          timeline.rpcs().get(sent.rpc()).ifPresent(commandsOf(sent.to())::onSent);
      case Event.Applied applied -> commandsOf(applied.server()).onApplied(applied);
      case Event.Accepted accepted when scriptLine.contains(SUBMIT) ->
          commandsOf(accepted.server())
              .onAccepted(accepted, scriptLine.substring(scriptLine.lastIndexOf(' ') + 1));
      default -> {}
    }
  }

  private LogCommands commandsOf(int server) {
    return commandsByGroup.computeIfAbsent(
        ServerId.groupOf(server),
        group -> {
          incarnations.add(new Incarnation(group, event, new LogCommands()));
          return incarnations.getLast().commands;
        });
  }

  private void recordState(int server, long atMicros) {
    ServerState now = servers.of(server);
    State state =
        new State(
            event,
            atMicros,
            now.role(),
            now.term(),
            now.votedFor(),
            now.snapshot(),
            link(servers.log(server)),
            now.commit(),
            now.applied(),
            now.isLeader() ? new TreeMap<>(servers.matchIndex(server)) : null);
    List<State> history = Objects.requireNonNull(states.get(server));
    if (history.isEmpty() || !history.getLast().at(event, atMicros).equals(state)) {
      if (history.isEmpty() || !hasSameRole(history.getLast(), state)) {
        steps.onRoleChanged(server, state, history.isEmpty() ? null : history.getLast());
      }
      history.add(state);
    }
  }

  static boolean hasSameRole(State one, State other) {
    return one.role() == other.role() && one.term() == other.term();
  }

  /** Adds a log to the shared runs, and returns the position of its last run. */
  private int link(List<LogRun> log) {
    int known = log.size();
    while (known > 0 && !linked.containsKey(log.get(known - 1))) {
      known--;
    }
    int position =
        known == 0 ? ClusterData.NO_RUN : Objects.requireNonNull(linked.get(log.get(known - 1)));
    for (LogRun run : log.subList(known, log.size())) {
      LinkedRun next = new LinkedRun(run.first(), run.last(), run.term(), position);
      position = runPositions.computeIfAbsent(next, _ -> runPositions.size());
      linked.put(run, position);
    }
    return position;
  }

  /** Renumbers the runs, leaving out those that only omitted states refer to. */
  private static final class UsedRuns {
    private final List<LinkedRun> all;
    private final List<LinkedRun> kept = new ArrayList<>();
    private final Map<Integer, Integer> newPositions = new HashMap<>();

    UsedRuns(List<LinkedRun> all) {
      this.all = all;
      newPositions.put(ClusterData.NO_RUN, ClusterData.NO_RUN);
    }

    /** Keeps the log that ends at a position, and returns its new position. */
    int keep(int position) {
      List<Integer> missing = new ArrayList<>();
      int known = position;
      while (!newPositions.containsKey(known)) {
        missing.add(known);
        known = all.get(known).previous();
      }
      int previous = Objects.requireNonNull(newPositions.get(known));
      for (int old : missing.reversed()) {
        LinkedRun run = all.get(old);
        kept.add(new LinkedRun(run.first(), run.last(), run.term(), previous));
        previous = kept.size() - 1;
        newPositions.put(old, previous);
      }
      return previous;
    }
  }

  ClusterData toData(PageThinning thinning, Optional<ClusterData.Problem> problem) {
    List<Integer> operations = List.copyOf(timeline.operations().keySet());
    UsedRuns used = new UsedRuns(List.copyOf(runPositions.keySet()));
    List<ClusterData.History> histories = new ArrayList<>();
    states.forEach((server, all) -> {
      List<State> kept = new ArrayList<>();
      thinning.states(all).forEach(state -> kept.add(state.withLog(used.keep(state.log()))));
      histories.add(new ClusterData.History(server, servers.hasLog(server), kept));
    });
    return new ClusterData(
        histories,
        used.kept,
        incarnations.stream()
            .map(it -> new ClusterData.Commands(it.group, it.event, it.commands.entries()))
            .toList(),
        partitions,
        reaches,
        operations.stream().map(number -> called.getOrDefault(number, -1)).toList(),
        operations.stream().map(number -> returned.getOrDefault(number, -1)).toList(),
        steps.toData(problem),
        steps.isScript() ? ScriptOutline.of(timeline.recording().log().script()) : null,
        problem.orElse(null),
        servers.areLogsReadable());
  }
}
