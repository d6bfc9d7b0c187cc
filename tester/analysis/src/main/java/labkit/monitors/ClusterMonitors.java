package labkit.monitors;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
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
 * Runs the monitors for each group of servers by itself, because each group has a log and a
 * majority of its own.
 */
public final class ClusterMonitors implements EventListener {

  private static final int ALL_GROUPS = -1;

  private final MonitorRunner.Pace pace;
  private final MonitorRunner.FailureHandler onFailure;
  private final MonitorRunner first;
  private final TreeMap<Integer, MonitorRunner> groups = new TreeMap<>();

  /** These see the requests to all groups. */
  private final ClusterFacts allGroups = new ClusterFacts();

  private final ShardMonitors ofAllGroups = new ShardMonitors(allGroups);

  private final WaitingCalls waiting = ofAllGroups.waitingCalls();

  /** What groups have found that have left. */
  private final List<Violation> earlier = new ArrayList<>();

  /** How the network has treated messages so far. A new group must know it. */
  private final List<RecordedEvent> treatments = new ArrayList<>();

  /** Whether there has never been another group than the first one. */
  private boolean isOnlyGroup = true;

  /** Those that have seen the last event. */
  private Collection<MonitorRunner> latest;

  /** Creates monitors whose exceptions reach the caller; see {@link GuardedMonitors}. */
  public ClusterMonitors(MonitorRunner.Pace pace) {
    this(pace, MonitorRunner.FailureHandler.RETHROW);
  }

  ClusterMonitors(MonitorRunner.Pace pace, MonitorRunner.FailureHandler onFailure) {
    this.pace = pace;
    this.onFailure = onFailure;
    first = new MonitorRunner(pace, onFailure);
    latest = List.of(first);
    groups.put(0, first);
  }

  @Override
  public void take(RecordedEvent entry) {
    waiting.take(entry);
    switch (entry.event()) {
      case Event.GroupAdded(int group, int _) -> add(group);
      case Event.GroupRemoved(int group) -> remove(group);
      case Event.NetworkSet _ -> treatments.add(entry);
      default -> {}
    }
    if (isOnlyGroup) {
      first.take(entry);
      return;
    }
    ofAllGroups.take(entry);
    int group = groupOf(entry.event());
    MonitorRunner its = groups.get(group);
    if (group == ALL_GROUPS) {
      latest = groups.values();
    } else {
      latest = its == null ? List.of() : List.of(its);
    }
    latest.forEach(monitors -> monitors.take(entry));
  }

  private void add(int group) {
    remove(group);
    MonitorRunner added = new MonitorRunner(pace, onFailure);
    treatments.forEach(added::take);
    groups.put(group, added);
    groups.values().forEach(MonitorRunner::isNotAlone);
    isOnlyGroup = false;
  }

  private void remove(int group) {
    MonitorRunner leaving = groups.remove(group);
    if (leaving != null) {
      earlier.addAll(leaving.violations());
    }
  }

  /** The group that an event belongs to. */
  private static int groupOf(Event event) {
    return switch (event) {
      // Only in group 0 does the test name the server to which it submits an operation.
      case Event.Called _, Event.Returned _ -> 0;
      case Event.Sent sent when sent.from().kind() == Caller.Kind.CLIENT ->
          ServerId.groupOf(sent.to());
      case Event.Parted parted -> parted.group();
      case Event.RuleBroken rule ->
          rule.servers().stream().findFirst().map(ServerId::groupOf).orElse(0);
      default -> event.ring() < 0 ? ALL_GROUPS : ServerId.groupOf(event.ring());
    };
  }

  @Override
  public void end() {}

  @Override
  public List<RecordedEvent> lasting() {
    return ofAllGroups.moves();
  }

  @Override
  public Optional<String> whoWaits() {
    return waiting.sentence();
  }

  @Override
  public List<Violation> latest() {
    return isOnlyGroup
        ? first.latest()
        : Stream.concat(
                allGroups.latestViolations().stream(),
                latest.stream().flatMap(monitors -> monitors.latest().stream()))
            .toList();
  }

  @Override
  public List<Violation> violations() {
    if (isOnlyGroup) {
      return first.violations();
    }
    return Stream.concat(
            Stream.concat(allGroups.violations().stream(), earlier.stream()),
            groups.values().stream().flatMap(monitors -> monitors.violations().stream()))
        .sorted(Comparator.comparing(Violation::certainty).thenComparingLong(Violation::nanos))
        .toList();
  }
}
