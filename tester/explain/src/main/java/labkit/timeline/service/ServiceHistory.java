package labkit.timeline.service;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.KvOperation;
import labkit.events.OneLine;
import labkit.events.OperationText;
import labkit.events.RecordedEvent;
import labkit.events.Response;
import labkit.events.ServerId;
import labkit.index.Call;
import labkit.index.Rpc;
import labkit.messages.ServiceModel.Effect;
import labkit.timeline.EventFormatter;
import labkit.timeline.LogTable;
import labkit.timeline.ServerStates;
import labkit.timeline.Timeline;
import labkit.timeline.service.ServiceData.Execution;
import labkit.timeline.service.ServiceData.Restore;
import labkit.timeline.service.ServiceData.WrongResult;

/** What became of a run's operations inside the service. */
public final class ServiceHistory {

  private static final int NONE = -1;
  private static final int MAX_CANDIDATES = 3;

  private record Snapshot(int receiver, int index) {}

  private final Timeline timeline;

  private final RequestReader reader;
  private final ScriptedNames names = new ScriptedNames();
  private final List<Restore> restores = new ArrayList<>();
  private final List<Execution> executions = new ArrayList<>();

  /** Lab 5 reuses group numbers, so a group may have several logs over time. */
  private final List<ServiceLog> logs = new ArrayList<>();

  private final Map<Integer, ServiceLog> currentLogs = new HashMap<>();
  private final Map<Snapshot, Integer> senders = new HashMap<>();
  private final Map<Integer, Integer> lastApplied = new HashMap<>(); // by server
  private boolean isSharded;

  /** The requests in all log entries, committed or not, in log order for each group. */
  private final List<LoggedRequest> log;

  private final List<Attempt> attempts;
  private final int knownThrough;
  private final List<WrongResult> wrongResults;

  public ServiceHistory(Timeline timeline) {
    this.timeline = timeline;

    reader = new RequestReader(timeline.calls());
    timeline.entries().forEach(this::update);

    log = logs.stream().flatMap(it -> it.requests().stream()).toList();
    attempts = log.isEmpty() ? List.of() : Attempt.allOf(timeline.index, reader);
    AttemptMatcher.match(attempts, log, reader);
    // A sharded store's results also depend on which shards a group owns, which is not modeled.
    boolean canReplay = !log.isEmpty() && !isSharded && logs.size() == 1;
    knownThrough = canReplay ? logs.getFirst().replay() : 0;
    wrongResults = canReplay ? new Blame(timeline, log, attempts, restores).all() : List.of();
  }

  public List<WrongResult> wrongResults() {
    return wrongResults;
  }

  public ScriptedNames names() {
    return names;
  }

  private void update(RecordedEvent entry) {

    names.update(entry.event());
    Rpc rpc = timeline.rpcOf(entry.event()).orElse(null);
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
          logOf(applied.server())
              .onApplied(entry, applied, () -> inferredTerm(entry, applied.index()));
        }
      }
      case Event.Delivered _, Event.Redelivered _ when rpc != null && rpc.request().isSnapshot() ->
          senders.putIfAbsent(new Snapshot(rpc.to(), rpc.request().lastIndex), rpc.from().number());
      case ContractEvent.Executed it ->
          executions.add(new Execution(entry.micros(), it.server(), it.index()));
      case Event.Started(int server) -> senders.keySet().removeIf(it -> it.receiver == server);
      case Event.StateRestored(int server, int _, int snapshotBytes) when snapshotBytes > 0 ->
          addRestore(
              entry,
              server,
              timeline.states().after(entry).orElseThrow().snapshotIndex(),
              Restore.DISK);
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

  private int inferredTerm(RecordedEvent apply, int index) {
    ServerStates states = timeline.states();
    return states
        .logs
        .segments(states.after(apply).orElseThrow().log())
        .filter(it -> it.first() <= index && index <= it.last())
        .map(LogTable.Segment::term)
        .findFirst()
        .orElse(Entry.UNKNOWN_TERM);
  }

  // ---- The page's data

  /** {@code shown} lists the RPCs on the page, to which the result's indexes refer. */
  public ServiceData toData(List<Rpc> shown, Optional<Call> guilty) {
    Map<Rpc, Integer> messages = indexesOf(shown);
    Map<LoggedRequest, Integer> entries = indexesOf(log);
    return new ServiceData(
        log.stream().map(this::entryData).toList(),
        knownThrough,
        attempts.stream()
            .filter(it -> !it.candidates.isEmpty() || it.isWrong)
            .map(it -> attemptData(it, messages, entries))
            .toList(),
        restores,
        executions,
        wrongResults,
        guilty.map(it -> it.position).orElse(NONE),
        timeline.linearizabilityViolation().stream()
            .flatMap(it -> it.argument().stream())
            .map(it -> OneLine.of(it, Blame.MAX_SENTENCE_LENGTH))
            .toList());
  }

  private ServiceData.Entry entryData(LoggedRequest logged) {
    Entry entry = logged.entry;
    Optional<KvOperation> put =
        logged.request instanceof KvOperation it && it.isPut() ? Optional.of(it) : Optional.empty();
    Response result = logged.effect == null ? null : logged.effect.result();
    Optional<Effect> write = Optional.ofNullable(logged.effect).filter(Effect::isWrite);
    return new ServiceData.Entry(
        entry.position.group,
        entry.position.index,
        entry.term,
        OneLine.of(names.label(logged.request)),
        EventFormatter.shortenKey(logged.request.key()),
        put.map(it -> Long.toString(it.version())).orElse(null),
        result == null ? null : names.describeResult(result),
        result instanceof Response.Found found ? found.version() : null,
        write.map(Effect::newVersion).orElse(null),
        write.flatMap(_ -> put).map(it -> OperationText.quoted(it.value())).orElse(null),
        entry.firstSeen.micros(),
        entry.position.firstApplied == null ? NONE : entry.position.firstApplied.micros(),
        entry.isCommitted(),
        logged.call == null ? NONE : logged.call.position);
  }

  private static ServiceData.Attempt attemptData(
      Attempt attempt, Map<Rpc, Integer> messages, Map<LoggedRequest, Integer> entries) {
    return new ServiceData.Attempt(
        attempt.call.position,
        attempt.rpc.map(messages::get).orElse(NONE),
        attempt.server,
        attempt.delivered.micros(),
        attempt.rpc.filter(Rpc::isCopy).isPresent(),
        attempt.candidates.size() > MAX_CANDIDATES
            ? List.of()
            : attempt.candidates.stream().map(it -> entries.getOrDefault(it, NONE)).toList(),
        attempt.isMatched,
        attempt.isWrong);
  }

  private static <T> Map<T, Integer> indexesOf(List<T> list) {
    Map<T, Integer> indexes = new HashMap<>();
    list.forEach(element -> indexes.put(element, indexes.size()));
    return indexes;
  }
}
