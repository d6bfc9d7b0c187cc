package labkit.report;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.LogLine;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;
import labkit.events.Subject;
import labkit.events.Violation;
import labkit.index.Rpc;
import labkit.messages.RaftMessage;
import labkit.timeline.EventFormatter;
import labkit.timeline.ServerState;
import labkit.timeline.Timeline;

/**
 * The short history of the log entry that a failure is about: who created it, which requests put it
 * on the servers involved, what may have changed it there, and what made it count as committed.
 *
 * <p>Steps are missing if the event log has evicted them, or has truncated a long request.
 */
public final class EntryHistory {

  private static final int COLUMNS = 116;

  private enum Kind {
    CREATED,
    RECEIVED,
    REJECTED,
    SHORTER_APPEND,
    SHORTER_SNAPSHOT,
    COMMITTED,
    TOLD_COMMITTED,
    APPLIED,
    EARLIER_ENTRIES_COMPACTED,
    COMPACTED,
    RESTARTED
  }

  /** A history has one line for each step. The term is the entry's, or 0 if it does not matter. */
  private record Step(Kind kind, int server, int term) {}

  private final Timeline timeline;

  private final int index;
  private final List<Integer> servers;
  private final SequencedMap<Step, String> steps = new LinkedHashMap<>();

  /** By server, the term of the entry that it has created or acknowledged at the index. */
  private final Map<Integer, Integer> heldTerms = new HashMap<>();

  /** By a leader's term, the followers whose acknowledgments of the entry have reached it. */
  private final Map<Integer, Set<Integer>> acknowledgments = new HashMap<>();

  private final Set<Integer> appliedBy = new HashSet<>();
  private boolean isCommitAnnounced;

  private EntryHistory(Timeline timeline, int index, List<Integer> servers, long untilNanos) {
    this.timeline = timeline;
    this.index = index;
    this.servers = servers;

    int group = ServerId.groupOf(servers.getFirst());

    for (RecordedEvent entry : timeline.untilFailure()) {
      if (entry.nanos() > untilNanos) {
        break;
      }

      entry
          .event()
          .laneServer()
          .filter(server -> ServerId.groupOf(server) == group)
          .ifPresent(server -> onEvent(entry, server));
    }
  }

  /** Traces the entry that the failure itself names, if any. */
  static Optional<EntryHistory> ofFailure(Timeline timeline) {
    Subject failure = timeline.diagnosis().subjects().subject();
    return failure.indexes().stream()
        .findFirst()
        .map(index -> new EntryHistory(timeline, index, failure.servers(), Long.MAX_VALUE));
  }

  /**
   * Traces the entry that the violation names, if any, up to the moment of its detection. If the
   * failure names another entry, traces that one instead.
   */
  public static Optional<EntryHistory> of(Timeline timeline, Violation violation) {
    List<Integer> indexes = violation.subjects().indexes();
    if (indexes.isEmpty() || violation.servers().isEmpty()) {
      return Optional.empty();
    }
    int index =
        switch (violation.kind()) {
          // These list the operation first, and the write that its reply contradicts last.
          case WRONG_REPLY,
              WRONG_REPLY_AFTER_SNAPSHOT,
              SNAPSHOT_NOT_RESTORED,
              SNAPSHOT_LACKS_LAST_OPERATION ->
              indexes.getLast();
          default -> indexes.getFirst();
        };
    List<Integer> failed = timeline.diagnosis().subjects().subject().indexes();
    return index > 0 && (failed.isEmpty() || failed.contains(index))
        ? Optional.of(new EntryHistory(timeline, index, violation.servers(), violation.nanos()))
        : ofFailure(timeline);
  }

  /** A heading and the steps; nothing if there is too little to tell. */
  public List<String> lines() {
    return steps.size() < 2
        ? List.of()
        : Stream.concat(Stream.of("history of entry " + index + ":"), steps.values().stream())
            .toList();
  }

  private void onEvent(RecordedEvent entry, int server) {
    Optional<Rpc> rpc = timeline.rpcOf(entry.event());
    switch (entry.event()) {
      case Event.Accepted(int _, int at, int term) when at == index ->
          onCreated(entry, server, term);
      case Event.Sent _ -> rpc.ifPresent(it -> onSent(entry, server, it.request()));
      case Event.Arrived _ -> rpc.ifPresent(this::onReplyArrived);
      case Event _ when !servers.contains(server) -> {}
      case Event.Delivered _, Event.Redelivered _ ->
          rpc.ifPresent(it -> onDelivered(entry, server, it));
      case Event.Applied applied when applied.index() == index -> {
        appliedBy.add(server);
        Step step = new Step(Kind.APPLIED, server, heldTerms.getOrDefault(server, 0));
        addLatest(step, entry, new EventFormatter(timeline).describe(applied));
      }
      case Event.Saved saved when saved.hasNewSnapshot() ->
          onSnapshotSaved(entry, server, timeline.states().after(entry).orElseThrow());
      case Event.Started _ when heldTerms.containsKey(server) || isCompacted(server) ->
          addLatest(new Step(Kind.RESTARTED, server, 0), entry, "restarted");
      default -> {}
    }
  }

  private void onCreated(RecordedEvent entry, int leader, int term) {
    heldTerms.put(leader, term);
    addOnce(new Step(Kind.CREATED, leader, term), entry, "created it as leader of t" + term);
  }

  private void onSent(RecordedEvent entry, int leader, RaftMessage request) {
    if (carriesEntry(request) && request.termAt(index) == request.term) {
      onCreated(entry, leader, request.term);
    }
    if (request.isAppend() && request.leaderCommit >= index && !isCommitAnnounced) {
      isCommitAnnounced = true;
      String followers =
          acknowledgments.getOrDefault(request.term, Set.of()).stream()
              .map(follower -> "S" + follower)
              .collect(Collectors.joining(" and "));
      String basis = followers.isEmpty() ? "" : ", after " + followers + " had acknowledged it";
      addOnce(
          new Step(Kind.COMMITTED, leader, 0),
          entry,
          "announced it as committed in t" + request.term + basis);
    }
  }

  private void onReplyArrived(Rpc rpc) {
    RaftMessage request = rpc.request();
    if (request.isFromLeader() && rpc.isAccepted() && request.lastCoveredIndex() >= index) {
      acknowledgments.computeIfAbsent(request.term, _ -> new TreeSet<>()).add(rpc.to());
    }
  }

  private void onDelivered(RecordedEvent entry, int server, Rpc rpc) {
    RaftMessage request = rpc.request();
    if (!(request.isAppend() || request.isSnapshot()) || request.lastCoveredIndex() < 0) {
      return;
    }
    boolean announcesCommit = request.leaderCommit >= index && !appliedBy.contains(server);
    boolean isInLog = heldTerms.containsKey(server) && !isCompacted(server);
    int term = request.termAt(index);
    if (rpc.isRejected()) {
      if (request.prevLogIndex == index || (announcesCommit && isInLog)) {
        addLatest(new Step(Kind.REJECTED, server, 0), entry, describe(rpc));
      }
    } else if (request.isSnapshot()) {
      if (request.lastIndex >= index) {
        addLatest(new Step(Kind.RECEIVED, server, 0), entry, describe(rpc) + ", which covers it");
      } else if (isInLog) {
        addShorter(Kind.SHORTER_SNAPSHOT, entry, server, describe(rpc));
      }
    } else if (carriesEntry(request) && heldTerms.getOrDefault(server, 0) != term) {
      String effect = isInLog ? ", which replaces it" : ", which contains it";
      heldTerms.put(server, term);
      addLatest(new Step(Kind.RECEIVED, server, term), entry, describe(rpc) + effect);
    } else if (isInLog && request.endsBefore(index)) {
      addShorter(Kind.SHORTER_APPEND, entry, server, describe(rpc));
    } else if (announcesCommit && request.lastCoveredIndex() >= index) {
      addOnce(
          new Step(Kind.TOLD_COMMITTED, server, 0), entry, describe(rpc) + ", which commits it");
    }
  }

  private void onSnapshotSaved(RecordedEvent entry, int server, ServerState state) {
    int lastIndex = state.snapshotIndex();
    String text = "persisted a snapshot" + state.describeSnapshot();
    if (lastIndex >= index) {
      steps.remove(new Step(Kind.EARLIER_ENTRIES_COMPACTED, server, 0));
      addLatest(new Step(Kind.COMPACTED, server, 0), entry, text);
    } else if (lastIndex > 0) {
      addLatest(new Step(Kind.EARLIER_ENTRIES_COMPACTED, server, 0), entry, text);
    }
  }

  private boolean isCompacted(int server) {
    return steps.containsKey(new Step(Kind.COMPACTED, server, 0));
  }

  private boolean carriesEntry(RaftMessage request) {
    return request.isAppend() && request.prevLogIndex < index && request.termAt(index) > 0;
  }

  private static String describe(Rpc rpc) {
    String verb = rpc.isAccepted() ? "accepted" : rpc.isRejected() ? "rejected" : "received";
    return "%s %s <- %s #%d"
        .formatted(verb, rpc.request().describeFully(), rpc.from(), rpc.number());
  }

  private void addShorter(Kind kind, RecordedEvent entry, int server, String request) {
    addLatest(new Step(kind, server, 0), entry, request + ", which ends before it");
  }

  private void addOnce(Step step, RecordedEvent entry, String text) {
    if (!steps.containsKey(step)) {
      addLatest(step, entry, text);
    }
  }

  /** Replaces any earlier occurrence of the step. */
  private void addLatest(Step step, RecordedEvent entry, String text) {
    String line = "%s %-4s %s".formatted(LogLine.time(entry.nanos()), "S" + step.server, text);
    steps.putLast(step, OneLine.of(line, COLUMNS));
  }
}
