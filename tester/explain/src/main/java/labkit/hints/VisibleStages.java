package labkit.hints;

import static labkit.hints.Holdup.SECOND;
import static labkit.hints.Holdup.seconds;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import labkit.events.Assumption;
import labkit.events.ThreadPosition;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.ServerFacts;

/**
 * Finds where Raft has stopped from its contract alone: what getState() and start() return, and
 * what it applies. This is coarser than the other stages, but works whatever the messages are.
 */
record VisibleStages(RaftProgress raft, long nowNanos, List<ThreadPosition> threads) {

  /** Long enough for an election, or for a follower to catch up after lost messages. */
  private static final long OVERDUE_NANOS = 2 * SECOND;

  Optional<Holdup> find() {
    List<ServerFacts> able = raft.able(nowNanos);
    if (able.isEmpty() || !raft.facts().assumes(Assumption.FIXED_MEMBERSHIP)) {
      return Optional.empty();
    }
    return raft.leader(nowNanos)
        .map(leader -> unapplied(leader).or(() -> lagging(leader, able)))
        .orElseGet(() -> leaderless(able));
  }

  private boolean isOverdue(long sinceNanos) {
    return nowNanos - Math.max(sinceNanos, raft.calmSinceNanos()) >= OVERDUE_NANOS
        && raft.isOverdue(sinceNanos, nowNanos);
  }

  private Optional<Holdup> leaderless(List<ServerFacts> able) {
    long since = raft.leaderlessSinceNanos(able);
    if (!isOverdue(since) || able.stream().anyMatch(it -> raft.server(it.id).observed == null)) {
      return Optional.empty();
    }
    Evidence evidence =
        Evidence.of(ViolationKind.NO_LEADER)
            .since(since)
            .because(
                "there has been no sign of one for %s; by getState(), the terms are %s",
                seconds(nowNanos - since), raft.describeObservedTerms(able));
    return Optional.of(Holdup.inRaft(able.getFirst().id, evidence));
  }

  private Optional<Holdup> unapplied(ServerFacts leader) {
    RaftProgress.Term term = raft.termLedBy(leader.id).orElseThrow();
    int applied = raft.facts().maxApplied();
    long since = term.accepted.passedAt(applied);
    if (!isOverdue(since) || nowNanos - raft.lastAppliedNanos() < SECOND) {
      return Optional.empty();
    }
    Evidence evidence =
        Evidence.of(ViolationKind.ENTRY_NEVER_APPLIED, term.accepted.firstAbove(applied), leader)
            .since(since)
            .because("start() returned that index %s ago", seconds(nowNanos - since));
    return unreceived(leader, since).or(() -> Optional.of(Holdup.inRaft(leader.id, evidence)));
  }

  private Optional<Holdup> lagging(ServerFacts leader, List<ServerFacts> able) {
    Watermark ahead = raft.server(leader.id).applied;
    return able.stream()
        .filter(it -> isOverdue(ahead.passedAt(raft.resumesAfter(it))))
        .min(Comparator.comparingInt(raft::resumesAfter))
        .map(it -> {
          Evidence evidence =
              Evidence.of(ViolationKind.SERVER_LAGS, it, raft.resumesAfter(it) + 1, leader)
                  // Not the entry's own time, which would move as the server creeps forward.
                  .since(Math.max(raft.calmSinceNanos(), raft.server(it.id).lastLevelNanos))
                  .because("%s has reached entry %d", leader, ahead.index());
          return unreceived(it, ahead.passedAt(raft.resumesAfter(it)))
              .orElseGet(() -> Holdup.between(it.id, leader.id, evidence));
        });
  }

  /** Raft cannot apply anything while its service does not take the message. */
  private Optional<Holdup> unreceived(ServerFacts server, long sinceNanos) {
    return threads.stream()
        .filter(it -> it.server() == server.id && it.activity() == ThreadPosition.Activity.SENDING)
        .findFirst()
        .map(_ ->
            Holdup.inService(
                server.id,
                Evidence.of(ViolationKind.ENTRY_NOT_RECEIVED, server, raft.resumesAfter(server) + 1)
                    .since(sinceNanos)
                    .because("it has been behind for %s", seconds(nowNanos - sinceNanos))));
  }
}
