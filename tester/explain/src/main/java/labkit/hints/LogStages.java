package labkit.hints;

import static labkit.events.Assumption.FIXED_MEMBERSHIP;
import static labkit.hints.Holdup.SECOND;
import static labkit.hints.Holdup.seconds;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import labkit.events.ThreadPosition;
import labkit.events.ThreadPosition.Activity;
import labkit.events.ViolationKind;
import labkit.hints.RaftProgress.Follower;
import labkit.hints.RaftProgress.Term;
import labkit.monitors.facts.ClusterFacts;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.MessagePart;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/** Finds the stage at which log entries have stopped: replication, commit or apply (§5.3). */
record LogStages(
    RaftProgress raft, ClusterFacts facts, long nowNanos, List<ThreadPosition> threads) {

  /** A few replies that bring a follower no further are normal. */
  private static final int MIN_FUTILE_REPLIES = 4;

  /** The leader comes first, because one lagging follower does not hold up a client. */
  Optional<Holdup> find(ServerFacts leader) {
    Term term = raft.termLedBy(leader.id).orElseThrow();
    return apply(leader)
        .or(() -> commit(leader, term))
        .or(this::blockedHandler)
        .or(() ->
            first(it -> it.id == leader.id ? Optional.empty() : replication(leader, term, it)))
        .or(() -> first(this::apply));
  }

  private Optional<Holdup> first(Function<ServerFacts, Optional<Holdup>> stage) {
    return raft.able(nowNanos).stream().flatMap(it -> stage.apply(it).stream()).findFirst();
  }

  /** A Raft handler has nothing to wait for but locks. */
  Optional<Holdup> blockedHandler() {
    return first(server ->
        Optional.ofNullable(raft.server(server.id).handling.firstEntry())
            .filter(oldest -> raft.isSilenceAClue() && raft.isOverdue(oldest.getValue(), nowNanos))
            .map(oldest ->
                Holdup.inRaft(
                    server.id,
                    Evidence.of(
                            ViolationKind.HANDLER_BLOCKED, server, oldest.getKey().kind.paperName)
                        .since(oldest.getValue())
                        .because(
                            "a request from S%d arrived %s ago",
                            oldest.getKey().from, seconds(nowNanos - oldest.getValue())))));
  }

  // ---- Replication

  private Optional<Holdup> replication(ServerFacts leader, Term term, ServerFacts peer) {
    Follower follower = term.followers.getOrDefault(peer.id, new Follower());
    long lastSent = Math.max(term.sinceNanos, follower.lastSentNanos);
    if (raft.isOverdue(lastSent, nowNanos)) {
      Evidence silence =
          Evidence.of(ViolationKind.SILENT_LEADER, leader, peer.id)
              .since(lastSent)
              .because("the gap has lasted %s", seconds(nowNanos - lastSent));
      return Optional.of(Holdup.inRaft(leader.id, silence))
          .filter(_ -> raft.isSilenceAClue() && facts.assumes(FIXED_MEMBERSHIP));
    }
    if (follower.futile.size() < MIN_FUTILE_REPLIES
        || follower.futileSinceNanos < raft.calmSinceNanos()
        || raft.isOverdue(follower.lastReplyNanos, nowNanos)
        || !raft.isOverdue(follower.futileSinceNanos, follower.lastReplyNanos)) {
      return Optional.empty();
    }
    return futileRequests(leader, term, peer, follower)
        .map(it ->
            it.since(follower.futileSinceNanos)
                .because(
                    "%d replies in %s have brought S%d no further; the last was to %s",
                    follower.futileCount,
                    seconds(follower.lastReplyNanos - follower.futileSinceNanos),
                    peer.id,
                    describe(follower.futile.getLast())))
        .map(Holdup::withoutThreads);
  }

  private static String describe(RaftExchange rpc) {
    return rpc.isAppend()
        ? "prevLogIndex %d, prevLogTerm %d".formatted(rpc.prevLogIndex, rpc.prevLogTerm)
        : "lastIncludedIndex %d, lastIncludedTerm %d".formatted(rpc.lastIndex, rpc.lastTerm);
  }

  private Optional<Evidence> futileRequests(
      ServerFacts leader, Term term, ServerFacts peer, Follower follower) {
    List<RaftExchange> requests = follower.futile;
    List<RaftExchange> rejected =
        requests.stream()
            .filter(it -> it.isRejectedForLogMismatch() && it.prevLogIndex >= 0)
            .toList();
    Evidence evidence;
    if (peer.maxTermSent() > term.number) {
      evidence = Evidence.of(ViolationKind.LEADER_DID_NOT_STEP_DOWN, leader, term.number, peer.id);
    } else if (rejected.size() >= MIN_FUTILE_REPLIES) {
      return Optional.of(rejection(leader, peer, rejected));
    } else if (requests.stream().filter(it -> it.isSnapshot() && it.isAccepted()).count() > 1) {
      int index =
          requests.reversed().stream()
              .filter(RaftExchange::isSnapshot)
              .findFirst()
              .orElseThrow()
              .lastIndex;
      evidence = Evidence.of(ViolationKind.SNAPSHOT_RESENT, leader, peer, index);
    } else if (requests.stream().allMatch(it -> it.isAppend() && it.isAccepted())
        && raft.seesAllEntries()
        && peer.lastApplied() < term.lastIndex
        && facts.assumes(FIXED_MEMBERSHIP)) {
      evidence =
          Evidence.of(ViolationKind.FOLLOWER_LEFT_BEHIND, leader.id, peer.id, follower.matchIndex);
    } else {
      return Optional.empty();
    }
    return Optional.of(evidence.involving(leader.id, peer.id));
  }

  /** Backtracking can go in circles, so this looks at every request that was rejected twice. */
  private Evidence rejection(ServerFacts leader, ServerFacts peer, List<RaftExchange> rejected) {
    Map<Integer, Long> counts =
        rejected.stream()
            .collect(Collectors.groupingBy(it -> it.prevLogIndex, Collectors.counting()));
    RaftExchange rpc =
        rejected.stream()
            .filter(it -> counts.getOrDefault(it.prevLogIndex, 0L) >= MIN_FUTILE_REPLIES)
            .max(
                Comparator.comparing(
                        (RaftExchange it) -> it.prevLogIndex == peer.savedSnapshotIndex())
                    .thenComparing(it -> it.prevLogIndex == rejected.getLast().prevLogIndex))
            .orElse(null);
    if (rpc == null) {
      return Evidence.of(
              ViolationKind.SLOW_LOG_BACKTRACKING, leader, peer.id, rejected.getLast().prevLogIndex)
          .involving(leader.id, peer.id);
    }
    int index = rpc.prevLogIndex;
    int committedTerm = facts.committed.termAt(index);
    if (index > 0
        && rpc.prevLogTerm >= 0
        && (rpc.prevLogTerm == 0 || (committedTerm > 0 && committedTerm != rpc.prevLogTerm))) {
      return Evidence.of(ViolationKind.PREV_LOG_TERM_FORGOTTEN, leader.id, rpc.prevLogTerm, index)
          .involving(leader.id, peer.id);
    }
    return whyItShouldMatch(peer, index)
        .map(reason ->
            Evidence.of(ViolationKind.REJECTS_AT_APPLIED_ENTRY, peer.id, index, reason)
                .involving(peer.id, leader.id))
        .orElseGet(() ->
            Evidence.of(ViolationKind.NO_LOG_BACKTRACKING, leader.id, peer.id, index)
                .involving(leader.id, peer.id));
  }

  /** Every leader has the committed entries (§5.4), which include all that a snapshot covers. */
  private Optional<String> whyItShouldMatch(ServerFacts peer, int index) {
    if (index > 0 && index == peer.savedSnapshotIndex()) {
      return Optional.of("its snapshot ends there");
    }
    if (index > 0 && index == peer.installedSnapshotIndex()) { // which it may have dropped
      return Optional.of("it has received a snapshot that ends there");
    }
    String reason =
        index == 0 ? "every log matches there" : "it has applied entry " + peer.lastApplied();
    return Optional.of(reason)
        .filter(_ -> facts.areIndicesOneBased() && index <= peer.lastApplied());
  }

  // ---- Commit and apply

  /** Only the leader's later requests can show that its commitIndex has not moved. */
  private Optional<Holdup> commit(ServerFacts leader, Term term) {
    boolean hasApplied = leader.lastApplied() > term.announcedCommit;
    Watermark due = hasApplied ? raft.server(leader.id).applied : term.replicated;
    long since = Math.max(term.sinceNanos, due.passedAt(term.announcedCommit));
    if (!raft.isOverdue(since, term.announcedNanos)
        || (hasApplied && !facts.areIndicesOneBased())
        || !facts.assumes(FIXED_MEMBERSHIP)
        || !facts.canRead(MessagePart.PURPOSE)
        || raft.able(nowNanos).stream().allMatch(it -> it.lastApplied() >= due.index())
        || term.replicated.index() <= term.announcedCommit) {
      return Optional.empty();
    }
    ViolationKind kind =
        hasApplied ? ViolationKind.COMMIT_NOT_ANNOUNCED : ViolationKind.COMMIT_OVERDUE;
    return Optional.of(
        Holdup.inRaft(
            leader.id,
            Evidence.of(kind, leader, due.index())
                .since(since)
                .because("its AppendEntries still carry leaderCommit %d", term.announcedCommit)));
  }

  private Optional<Holdup> apply(ServerFacts server) {
    return applySnapshot(server).or(() -> applyEntry(server));
  }

  /** A follower that already has the snapshot's entries may apply those instead. */
  private Optional<Holdup> applySnapshot(ServerFacts server) {
    return server
        .latestSnapshot()
        .filter(it -> it.isInstalled() && it.eventNumber() > server.startEventNumber())
        .filter(it -> it.index() > server.lastApplied() && !isSending(server))
        .filter(it -> raft.isOverdue(it.save().nanos(), nowNanos) && !hasJustApplied(server))
        .map(it ->
            Holdup.inRaft(
                server.id,
                Evidence.of(ViolationKind.SNAPSHOT_NOT_APPLIED, server, it.index())
                    .since(it.save().nanos())
                    .because(
                        "it has had that snapshot for %s", seconds(nowNanos - it.save().nanos()))));
  }

  private boolean hasJustApplied(ServerFacts server) {
    long lastApplyNanos = raft.server(server.id).applied.passedAt(server.lastApplied() - 1);
    return lastApplyNanos != Watermark.NEVER && nowNanos - lastApplyNanos < SECOND;
  }

  private boolean isSending(ServerFacts server) {
    return threads.stream()
        .anyMatch(it -> it.server() == server.id && it.activity() == Activity.SENDING);
  }

  private Optional<Holdup> applyEntry(ServerFacts server) {
    int applied = raft.resumesAfter(server);
    Watermark known = raft.server(server.id).knownCommit;
    long since = known.passedAt(applied);
    if (!facts.areIndicesOneBased() || !raft.isOverdue(since, nowNanos)) {
      return Optional.empty();
    }
    if (hasJustApplied(server)) {
      return Optional.empty(); // it is behind, but not stuck
    }
    boolean isSending = isSending(server);
    Evidence evidence =
        Evidence.of(
                isSending ? ViolationKind.ENTRY_NOT_RECEIVED : ViolationKind.COMMITTED_NOT_APPLIED,
                server,
                applied + 1)
            .since(since)
            .because(
                "%s first saw a leaderCommit that covers it %s ago",
                server, seconds(nowNanos - since));
    return Optional.of(
        isSending ? Holdup.inService(server.id, evidence) : Holdup.inRaft(server.id, evidence));
  }
}
