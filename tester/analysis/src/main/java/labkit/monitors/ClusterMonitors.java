package labkit.monitors;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import labkit.events.Assumption;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.EventListener;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;
import labkit.events.Violation;
import labkit.monitors.clients.ShardMonitors;
import labkit.monitors.clients.WaitingCalls;
import labkit.monitors.facts.ClusterFacts;

/**
 * Runs a separate set of monitors (invariant checks) for each group of servers, since Raft logs and
 * majorities are per group. Only Lab 5 has groups other than group 0.
 */
public final class ClusterMonitors implements EventListener {

  private static final int ALL_GROUPS = -1;

  private final MonitorRunner.Pace pace; // whether servers may be paused for a long time
  private final MonitorRunner.FailureHandler onFailure;
  private final MonitorRunner groupZero;
  private final TreeMap<Integer, MonitorRunner> runnersByGroup = new TreeMap<>();

  /** What the shard monitors know. They see the requests to all groups. */
  private final ClusterFacts crossGroupFacts = new ClusterFacts();

  private final ShardMonitors shardMonitors = new ShardMonitors(crossGroupFacts);
  private final WaitingCalls waitingCalls = shardMonitors.newWaitingCalls();
  private final List<Violation> removedGroupViolations = new ArrayList<>();

  /** Replayed to each new group's monitors. */
  private final List<RecordedEvent> networkModeEvents = new ArrayList<>();

  private final List<Assumption> waived = new ArrayList<>();
  private boolean isSingleGroup = true;

  private Collection<MonitorRunner> latestEventRunners;

  /** Lets monitors' exceptions reach the caller, unlike {@link GuardedMonitors}. */
  public ClusterMonitors(MonitorRunner.Pace pace) {
    this(pace, MonitorRunner.FailureHandler.RETHROW);
  }

  ClusterMonitors(MonitorRunner.Pace pace, MonitorRunner.FailureHandler onFailure) {
    this.pace = pace;
    this.onFailure = onFailure;
    groupZero = new MonitorRunner(pace, onFailure);
    latestEventRunners = List.of(groupZero);
    runnersByGroup.put(0, groupZero);
  }

  @Override
  public void onEvent(RecordedEvent recorded) {
    waitingCalls.onEvent(recorded);
    switch (recorded.event()) {
      case Event.GroupAdded(int group, int _) -> addGroup(group);
      case Event.GroupRemoved(int group) -> removeGroup(group);
      case Event.NetworkModeChanged _ -> networkModeEvents.add(recorded);
      default -> {}
    }
    if (isSingleGroup) {
      groupZero.onEvent(recorded);
      return;
    }
    shardMonitors.onEvent(recorded);
    int group = groupOf(recorded.event());
    MonitorRunner runner = runnersByGroup.get(group);
    if (group == ALL_GROUPS) {
      latestEventRunners = runnersByGroup.values();
    } else {
      latestEventRunners = runner == null ? List.of() : List.of(runner);
    }
    latestEventRunners.forEach(monitors -> monitors.onEvent(recorded));
  }

  private void addGroup(int group) {
    removeGroup(group);
    MonitorRunner added = new MonitorRunner(pace, onFailure);
    waived.forEach(added::waive);
    networkModeEvents.forEach(added::onEvent);
    runnersByGroup.put(group, added);
    // Some monitors assume that one log holds all operations.
    runnersByGroup.values().forEach(MonitorRunner::dropSingleGroupMonitors);
    isSingleGroup = false;
  }

  private void removeGroup(int group) {
    MonitorRunner leaving = runnersByGroup.remove(group);
    if (leaving != null) {
      removedGroupViolations.addAll(leaving.violations());
    }
  }

  private static int groupOf(Event event) {
    return switch (event) {
      // The test submits operations directly only to servers in group 0.
      case Event.Called _, Event.Returned _ -> 0;
      case Event.Sent sent when sent.from().kind() == Caller.Kind.CLIENT ->
          ServerId.groupOf(sent.to());
      case Event.PartitionChanged partition -> partition.group();
      case Event.RuleBroken rule ->
          rule.servers().stream().findFirst().map(ServerId::groupOf).orElse(0);
      // The buffer ID is the server that the event belongs to, or negative if there is none.
      default -> event.bufferId() < 0 ? ALL_GROUPS : ServerId.groupOf(event.bufferId());
    };
  }

  @Override
  public void waive(Assumption assumption) {
    waived.add(assumption);
    runnersByGroup.values().forEach(runner -> runner.waive(assumption));
  }

  @Override
  public void onEnd() {}

  @Override
  public List<RecordedEvent> eventsToRetain() {
    return shardMonitors.migrationEvents();
  }

  @Override
  public Optional<String> describeBlockedClient() {
    return waitingCalls.describe();
  }

  @Override
  public List<Violation> latestViolations() {
    return isSingleGroup
        ? groupZero.latestViolations()
        : Stream.concat(
                crossGroupFacts.latestViolations().stream(),
                latestEventRunners.stream().flatMap(runner -> runner.latestViolations().stream()))
            .toList();
  }

  @Override
  public List<Violation> violations() {
    if (isSingleGroup) {
      return groupZero.violations();
    }
    return Stream.concat(
            Stream.concat(crossGroupFacts.violations().stream(), removedGroupViolations.stream()),
            runnersByGroup.values().stream().flatMap(monitors -> monitors.violations().stream()))
        .sorted(Comparator.comparing(Violation::certainty).thenComparingLong(Violation::nanos))
        .toList();
  }
}
