package labkit.timeline.service;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;
import labkit.timeline.LogSegment;
import labkit.timeline.RecordedRpc;
import labkit.timeline.ServerStates;
import labkit.timeline.Timeline;

/**
 * What became of a run's operations inside the service.
 *
 * @param log the requests in all log entries, committed or not, in log order for each group
 * @param knownThrough the last index up to which replaying the log determines the service's state
 */
public record ServiceHistory(
    List<LoggedRequest> log,
    int knownThrough,
    List<Attempt> attempts,
    List<Restore> restores,
    List<Finding> findings,
    ScriptedNames names) {

  public static ServiceHistory of(Timeline timeline) {
    Builder builder = new Builder(timeline);
    timeline.entries().forEach(builder::update);
    return builder.build();
  }

  private static final class Builder {

    private record Snapshot(int receiver, int index) {}

    private final Timeline timeline;
    private final ServerStates servers;
    private final RequestReader reader;
    private final ScriptedNames names = new ScriptedNames();
    private final List<Restore> restores = new ArrayList<>();

    /** Lab 5 reuses group numbers, so a group may have several logs over time. */
    private final List<ServiceLog> logs = new ArrayList<>();

    private final Map<Integer, ServiceLog> currentLogs = new HashMap<>();
    private final Map<Snapshot, Integer> senders = new HashMap<>();
    private final Map<Integer, Integer> lastApplied = new HashMap<>(); // by server
    private boolean isSharded;

    Builder(Timeline timeline) {
      this.timeline = timeline;
      servers = new ServerStates(timeline);
      reader = new RequestReader(timeline.calls());
    }

    void update(RecordedEvent entry) {
      servers.update(entry);
      names.update(entry.event());
      RecordedRpc rpc = timeline.rpcs().of(entry.event()).orElse(null);
      switch (entry.event()) {
        case Event.GroupAdded(int group, int _) -> {
          isSharded |= group > 0;
          currentLogs.remove(group);
        }
        case Event.Sent sent when rpc != null && reader.hasRequests() ->
            sent.from().server().ifPresent(sender -> logOf(sender).onSent(entry, rpc, sender));
        case Event.Applied applied -> {
          lastApplied.put(applied.server(), applied.index());
          if (reader.hasRequests()) {
            logOf(applied.server()).onApplied(entry, applied, () -> inferredTerm(applied));
          }
        }
        case Event.Delivered _, Event.Redelivered _
            when rpc != null && rpc.request().isSnapshot() ->
            senders.putIfAbsent(
                new Snapshot(rpc.sent().to(), rpc.request().lastIndex), rpc.sent().from().number());
        case Event.Started(int server) -> senders.keySet().removeIf(it -> it.receiver == server);
        case Event.StateRestored(int server, int _, int snapshotBytes) when snapshotBytes > 0 ->
            addRestore(entry, server, servers.stateOf(server).snapshotIndex(), Restore.DISK);
        case Event.SnapshotApplied(int server, int index) -> {
          int sender = senders.getOrDefault(new Snapshot(server, index), Restore.UNKNOWN);
          addRestore(entry, server, index, sender);
        }
        default -> {}
      }
    }

    private void addRestore(RecordedEvent entry, int server, int index, int sender) {
      int before = lastApplied.getOrDefault(server, 0);
      // Some Rafts deliver their own snapshot again after a restart.
      if (index > 0 && (sender != Restore.UNKNOWN || index != before)) {
        restores.add(new Restore(entry.micros(), server, index, sender));
        lastApplied.put(server, index);
      }
    }

    private ServiceLog logOf(int server) {
      return currentLogs.computeIfAbsent(
          ServerId.groupOf(server),
          group -> {
            logs.add(new ServiceLog(group, reader));
            return logs.getLast();
          });
    }

    private int inferredTerm(Event.Applied applied) {
      return servers.log(applied.server()).stream()
          .filter(it -> it.first() <= applied.index() && applied.index() <= it.last())
          .mapToInt(LogSegment::term)
          .findFirst()
          .orElse(Entry.UNKNOWN_TERM);
    }

    ServiceHistory build() {
      List<LoggedRequest> log = logs.stream().flatMap(it -> it.requests().stream()).toList();
      if (log.isEmpty()) {
        return new ServiceHistory(log, 0, List.of(), restores, List.of(), names);
      }
      List<Attempt> attempts = Attempts.of(timeline, reader);
      AttemptMatcher.match(attempts, log, reader);
      // A sharded store's results also depend on which shards a group owns, which is not modeled.
      if (isSharded || logs.size() > 1) {
        return new ServiceHistory(log, 0, attempts, restores, List.of(), names);
      }
      int knownThrough = logs.getFirst().replay();
      List<Finding> findings = new Blame(timeline, log, attempts, restores).all();
      return new ServiceHistory(log, knownThrough, attempts, restores, findings, names);
    }
  }
}
