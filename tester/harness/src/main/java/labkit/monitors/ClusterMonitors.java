package labkit.monitors;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import labkit.events.Assumption;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.EventListener;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;
import labkit.events.Violation;
import labkit.monitors.clients.ShardMonitors;
import labkit.monitors.facts.FactsUpdater;
import labkit.monitors.facts.Monitor;
import org.apache.commons.lang3.exception.ExceptionUtils;

/**
 * Runs a separate set of monitors (invariant checks) for each group of servers, since Raft logs and
 * majorities are per group. Only Lab 5 has groups other than group 0.
 */
public final class ClusterMonitors implements EventListener {

  private static final int ALL_GROUPS = -1;

  private final IntFunction<List<Monitor>> observers;
  private final BiConsumer<Monitor, Throwable> onFailure;
  private final FactsUpdater groupZero;
  private final TreeMap<Integer, FactsUpdater> updatersByGroup = new TreeMap<>();

  private final ShardMonitors shardMonitors;
  private final List<Violation> removedGroupViolations = new ArrayList<>();

  /** Replayed to each new group's monitors. */
  private final List<RecordedEvent> networkModeEvents = new ArrayList<>();

  private final List<Assumption> waived = new ArrayList<>();
  private boolean isSingleGroup = true;

  private Collection<FactsUpdater> latestEventUpdaters;

  ClusterMonitors(
      ShardMonitors shardMonitors,
      IntFunction<List<Monitor>> observers,
      BiConsumer<Monitor, Throwable> onFailure) {
    this.shardMonitors = shardMonitors;
    this.observers = observers;
    this.onFailure = onFailure;
    groupZero = newUpdater(0);
    latestEventUpdaters = List.of(groupZero);
    updatersByGroup.put(0, groupZero);
  }

  private FactsUpdater newUpdater(int group) {
    List<Monitor> all = new ArrayList<>(AllMonitors.create());
    all.addAll(observers.apply(group));
    return new FactsUpdater(all, this::onMonitorFailed);
  }

  @Override
  public void onEvent(RecordedEvent recorded) {
    switch (recorded.event()) {
      case Event.GroupAdded(int group, int _) -> addGroup(group);
      case Event.GroupRemoved(int group) -> removeGroup(group);
      case Event.NetworkModeChanged _ -> networkModeEvents.add(recorded);
      default -> {}
    }
    if (isSingleGroup) {
      groupZero.update(recorded);
      return;
    }
    shardMonitors.onEvent(recorded);
    int group = groupOf(recorded.event());
    FactsUpdater own = updatersByGroup.get(group);
    List<FactsUpdater> ownGroup = own == null ? List.of() : List.of(own);
    latestEventUpdaters = group == ALL_GROUPS ? updatersByGroup.values() : ownGroup;
    for (FactsUpdater updater : latestEventUpdaters) {
      updater.update(recorded);
    }
  }

  private void onMonitorFailed(Monitor monitor, Throwable thrown) {
    if (AllMonitors.isSharedTracker(monitor)) {
      ExceptionUtils.rethrow(thrown); // others depend on it, so all must be disabled
    }
    onFailure.accept(monitor, thrown);
  }

  private void addGroup(int group) {
    removeGroup(group);
    FactsUpdater added = newUpdater(group);
    waived.forEach(added::waive);
    networkModeEvents.forEach(added::update);
    updatersByGroup.put(group, added);
    updatersByGroup.values().forEach(FactsUpdater::dropSingleGroupMonitors);
    isSingleGroup = false;
  }

  private void removeGroup(int group) {
    FactsUpdater leaving = updatersByGroup.remove(group);
    if (leaving != null) {
      removedGroupViolations.addAll(leaving.facts.violations());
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
    updatersByGroup.values().forEach(updater -> updater.waive(assumption));
  }

  @Override
  public List<RecordedEvent> eventsToRetain() {
    return shardMonitors.migrationEvents();
  }

  @Override
  public List<Violation> latestViolations() {
    List<Violation> all = new ArrayList<>(shardMonitors.facts().latestViolations());
    latestEventUpdaters.forEach(updater -> all.addAll(updater.facts.latestViolations()));
    return all;
  }

  /** Certain violations first, then suspected ones, each in the order of detection. */
  @Override
  public List<Violation> violations() {
    List<Violation> all = new ArrayList<>(shardMonitors.facts().violations());
    all.addAll(removedGroupViolations);
    updatersByGroup.values().forEach(updater -> all.addAll(updater.facts.violations()));
    all.sort(Comparator.comparing(Violation::certainty).thenComparingLong(Violation::nanos));
    return all;
  }

  @Override
  public Optional<String> describeVoteRequests(int candidate) {
    return Optional.ofNullable(updatersByGroup.get(ServerId.groupOf(candidate)))
        .flatMap(it -> it.facts.describeVoteRequests(candidate));
  }

  /** All groups run the same code, so it is enough that one of them could be read. */
  @Override
  public boolean isFounded(Violation violation) {
    return Stream.concat(Stream.of(groupZero), updatersByGroup.values().stream())
        .anyMatch(it -> !it.isBlind(violation.rule()));
  }
}
