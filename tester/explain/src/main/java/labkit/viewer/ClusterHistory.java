package labkit.viewer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;
import labkit.timeline.LogCommands;
import labkit.timeline.LogTable;
import labkit.timeline.ServerStates;
import labkit.timeline.Timeline;
import labkit.viewer.ClusterData.State;

/** Builds the {@link ClusterData} with which the HTML timeline shows the cluster at any event. */
final class ClusterHistory {

  private final Timeline timeline;
  private final ServerStates states;
  private final ClusterSteps steps;
  private final List<ClusterData.Partition> partitions = new ArrayList<>();
  private final List<ClusterData.Reach> clientReaches = new ArrayList<>();

  /** Lab 5 reuses group numbers, so each incarnation of a group has its own commands. */
  private record Incarnation(int group, int firstEvent, LogCommands commands) {}

  private final List<Incarnation> incarnations = new ArrayList<>();
  private final Map<Integer, LogCommands> commandsByGroup = new HashMap<>();

  private int eventIndex = -1; // of the current event
  private Optional<String> scriptedCommand = Optional.empty(); // of the script's current line

  ClusterHistory(Timeline timeline) {
    this.timeline = timeline;
    states = timeline.states();
    steps = new ClusterSteps(timeline);
    timeline.entries().forEach(this::update);
  }

  private void update(RecordedEvent entry) {
    eventIndex++;
    steps.update(eventIndex, entry);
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
      }
      case Event.ScriptLine line -> scriptedCommand = line.submittedCommand();
      case Event.Sent sent when states.areLogsReadable && sent.from().server().isPresent() ->
          timeline.rpcOf(sent).ifPresent(commandsOf(sent.to())::onSent);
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

  /** A server's states from its first event on. Changes that the view does not show are omitted. */
  private List<State> statesOf(int server) {
    List<State> shown = new ArrayList<>();
    states
        .historyOf(server)
        .tailMap(0)
        .forEach((event, now) -> {
          State last = shown.isEmpty() ? null : shown.getLast();
          if (last == null || !last.equals(State.of(last.event(), last.atMicros(), now))) {
            shown.add(State.of(event, timeline.entries().get(event).micros(), now));
          }
        });
    return shown;
  }

  /** {@code thinning} drops some states to limit the page's size. */
  ClusterData toData(PageThinning thinning, Optional<ClusterData.Problem> problem) {
    Map<Integer, LogTable.Segment> used = new TreeMap<>(); // by the states that are kept
    List<ClusterData.History> histories = new ArrayList<>();
    for (int server : timeline.servers()) {
      List<State> kept = thinning.thinStates(statesOf(server));
      for (State state : kept) {
        int id = state.log();
        while (id != LogTable.EMPTY && used.put(id, states.logs.lastSegment(id)) == null) {
          id = states.logs.lastSegment(id).previous();
        }
      }
      histories.add(new ClusterData.History(server, states.hasLog(server), kept));
    }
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
        states.areLogsReadable);
  }
}
