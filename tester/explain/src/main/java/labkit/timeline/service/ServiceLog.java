package labkit.timeline.service;

import com.google.gson.JsonElement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.Request;
import labkit.index.Rpc;
import labkit.messages.CommandReader;
import labkit.messages.RaftMessage;
import labkit.messages.ServiceModel;
import labkit.timeline.LogCommands;
import labkit.timeline.service.Entry.Position;

/** The entries of one Raft group, read from its AppendEntries and from what its servers apply. */
final class ServiceLog {

  /** A term's leader, and its first request in that term. */
  record Leader(int server, RecordedEvent since) {}

  private final int group;
  private final RequestReader reader;
  private final Map<Integer, Leader> leadersByTerm = new HashMap<>();
  private final TreeMap<Integer, Position> positions = new TreeMap<>();

  /** The first index at which servers applied different requests. */
  private int firstConflict = Integer.MAX_VALUE;

  /** Whether the service's indexes differ from the RPCs', as when Raft hides no-op entries. */
  private boolean areIndexesShifted;

  ServiceLog(int group, RequestReader reader) {
    this.group = group;
    this.reader = reader;
  }

  void onSent(RecordedEvent event, Rpc rpc, int sender) {
    RaftMessage message = rpc.request();
    if (message.isFromLeader() && message.term > 0) {
      leadersByTerm.putIfAbsent(message.term, new Leader(sender, event));
    }
    IntPredicate isNew =
        at -> positionAt(at).entries.stream().noneMatch(it -> it.term == message.termAt(at));
    LogCommands.newEntries(rpc, isNew)
        .forEach((index, json) -> onEntrySent(event, index, message.termAt(index), json));
  }

  private void onEntrySent(RecordedEvent event, int index, int term, JsonElement json) {
    List<Request> requests = reader.read(json, "");
    Entry applied = positionAt(index).committed;
    if (applied != null && applied.term == Entry.UNKNOWN_TERM && applied.holds(requests)) {
      applied.term = term;
    } else {
      add(event, index, term, json, requests);
    }
  }

  /** {@code inferredTerm} gives the term that the server's log seems to have at that index. */
  void onApplied(RecordedEvent event, Event.Applied applied, IntSupplier inferredTerm) {
    Position position = positionAt(applied.index());
    if (position.appliedBy.putIfAbsent(applied.server(), event) != null) {
      return;
    }
    JsonElement json = CommandReader.json(applied.command());
    List<Request> requests = reader.read(json, "");
    // In process mode, only the command's text reaches the tester.
    boolean isReadable = !(applied.command() instanceof String);
    if (position.committed != null) {
      if (isReadable && !position.committed.holds(requests)) {
        firstConflict = Math.min(firstConflict, applied.index());
      }
      return;
    }
    List<Entry> seen = position.entries;
    List<Entry> equal = seen.stream().filter(it -> !isReadable || it.holds(requests)).toList();
    Optional<Entry> match = equal.size() == 1 ? Optional.of(equal.getFirst()) : Optional.empty();
    if (match.isEmpty() && !seen.isEmpty()) {
      int term = inferredTerm.getAsInt();
      match = equal.stream().filter(it -> it.term == term).findFirst();
      areIndexesShifted |= match.isEmpty() && seen.stream().anyMatch(it -> it.term == term);
    }
    position.firstApplied = event;
    position.committed =
        match.orElseGet(() -> add(event, applied.index(), Entry.UNKNOWN_TERM, json, requests));
  }

  private Entry add(
      RecordedEvent event, int index, int term, JsonElement json, List<Request> requests) {
    boolean isSuspect = requests.isEmpty() && (json.isJsonPrimitive() || reader.mentionsKey(json));
    Entry entry = new Entry(positionAt(index), term, event, requests, isSuspect);
    entry.position.entries.add(entry);
    return entry;
  }

  private Position positionAt(int index) {
    return positions.computeIfAbsent(index, _ -> new Position(group, index));
  }

  /** All requests in log order. Call this once the events have ended. */
  List<LoggedRequest> requests() {
    List<LoggedRequest> requests = new ArrayList<>();
    for (Position position : positions.values()) {
      for (Entry entry : position.entries) {
        if (!areIndexesShifted) {
          entry.leader = leadersByTerm.get(entry.term);
          requests.addAll(entry.requests);
        } else if (entry.isCommitted()) {
          entry.term = Entry.UNKNOWN_TERM;
          requests.addAll(entry.requests);
        }
      }
    }
    return requests;
  }

  /** Executes the committed entries up to the first unknown one. Returns the last index it knew. */
  int replay() {
    List<LoggedRequest> requests = requests();
    // If no Put is readable although clients sent some, any entry might hide one.
    boolean hasPuts = requests.stream().anyMatch(it -> it.request.isPut());
    if (requests.isEmpty() || (reader.hasPuts() && !hasPuts)) {
      return 0;
    }
    ServiceModel model = new ServiceModel();
    for (int index = 1; ; index++) {
      Entry entry = positionAt(index).committed;
      if (entry == null || entry.isSuspect || index >= firstConflict) {
        return index - 1;
      }
      for (LoggedRequest logged : entry.requests) {
        logged.effect = model.apply(logged.request).orElse(null);
        if (logged.effect == null) {
          return index - 1;
        }
      }
    }
  }
}
