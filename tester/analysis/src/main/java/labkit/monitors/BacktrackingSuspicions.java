package labkit.monitors;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import labkit.events.Event;
import labkit.events.Plurals;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/**
 * Heuristic checks on log backtracking, in which a leader finds where a follower's log matches its
 * own. They report suspicions: behavior that a correct run rarely shows. A {@code sender} is always
 * the sender of the request, even when the reply is being handled.
 */
final class BacktrackingSuspicions {

  private BacktrackingSuspicions() {}

  /**
   * A leader keeps sending the same rejected prevLogIndex, instead of decrementing nextIndex (§5.3)
   * or sending a snapshot. This also happens if either server has forgotten its snapshot's last
   * included term (§7). {@link OneEntryAHeartbeat} catches backtracking that is merely slow.
   */
  static final class RefusedAgain extends Monitor {

    private static final int REJECTIONS_TO_REPORT = 21;

    private record RejectedRequest(int term, int prevLogIndex) {}

    /** The last request that a follower accepted, and when the leader got the reply. */
    private record Accepted(RaftExchange rpc, long nanos) {}

    /** How often a request has been rejected, and when the first rejection arrived. */
    private record Rejections(RaftExchange rpc, int count, long sinceNanos) {}

    /** Since the last success. They need not be consecutive, as backtracking can go in circles. */
    private final Map<Link, Map<RejectedRequest, Rejections>> rejections = new HashMap<>();

    private final Map<Link, Accepted> lastAccepted = new HashMap<>();

    @Override
    public void onReplyReceived(RaftExchange rpc, ServerFacts sender) {
      if (rpc.isFromLeader() && rpc.isAccepted()) {
        lastAccepted.put(rpc.link(), new Accepted(rpc, facts.nowNanos()));
      }
      if (!rpc.isAppend()) {
        return;
      }
      if (!rpc.isRejectedForLogMismatch()) {
        rejections.remove(rpc.link());
        return;
      }
      Map<RejectedRequest, Rejections> all =
          rejections.computeIfAbsent(rpc.link(), _ -> new HashMap<>());
      Rejections latest =
          all.merge(
              new RejectedRequest(rpc.term, rpc.prevLogIndex),
              new Rejections(rpc, 1, facts.nowNanos()),
              (old, _) -> new Rejections(rpc, old.count + 1, old.sinceNanos));
      if (latest.count == REJECTIONS_TO_REPORT) {
        // Of the requests in a circle, the one at the end of the snapshot should have succeeded.
        Rejections atSnapshot =
            all.get(new RejectedRequest(rpc.term, facts.server(rpc.to).savedSnapshotIndex()));
        report(atSnapshot == null ? latest : atSnapshot);
      }
    }

    private void report(Rejections repeated) {
      RaftExchange rpc = repeated.rpc;
      Evidence evidence =
          reportSuspicion(diagnose(rpc).involving(rpc.to))
              .because(
                  "S%1$d has rejected the same request %2$s in term %4$d, starting at %3$.3f s",
                  rpc.to, Plurals.times(repeated.count), repeated.sinceNanos / 1e9, rpc.term)
              .since(repeated.sinceNanos);
      Accepted last = lastAccepted.get(rpc.link());
      if (last != null && last.rpc.term == rpc.term) {
        // The leader's nextIndex derives from that reply, so the bug dates from there.
        evidence
            .since(last.nanos)
            .because(
                "%s; the last RPC that S%d accepted was an %s through index %d, at %.3f s",
                evidence.details(),
                rpc.to,
                last.rpc.kind.paperName,
                last.rpc.lastCoveredIndex(),
                last.nanos / 1e9);
      }
      if (evidence.kind == ViolationKind.REJECTS_AT_SNAPSHOT_END) {
        new EntryTrace(facts.server(rpc.to), rpc.prevLogIndex)
            .describeSnapshot()
            .ifPresent(advice -> evidence.because("%s; %s", evidence.details(), advice));
      }
    }

    private Evidence diagnose(RaftExchange rpc) {
      if (rpc.prevLogIndex > 0 && rpc.prevLogTerm == 0) {
        return Evidence.of(
            ViolationKind.PREV_LOG_TERM_FORGOTTEN, rpc.from, rpc.prevLogIndex, rpc.to);
      }
      EntryTrace leadersEntry = new EntryTrace(facts.server(rpc.from), rpc.prevLogIndex);
      int actualTerm = facts.committed.termAt(Math.max(0, rpc.prevLogIndex));
      Optional<Evidence> leadersFault = leadersEntry.blameSnapshotTerm(rpc.prevLogTerm, actualTerm);
      if (leadersFault.isPresent()) {
        return leadersFault.get();
      }
      ServerFacts follower = facts.server(rpc.to);
      RaftExchange snapshot = follower.lastInstallSnapshot();
      boolean isAtSnapshotEnd =
          rpc.prevLogIndex > 0 && rpc.prevLogIndex == follower.savedSnapshotIndex();
      if (snapshot != null && snapshot.lastIndex == rpc.prevLogIndex) {
        if (snapshot.lastTerm != rpc.prevLogTerm && snapshot.from == rpc.from) {
          return leadersEntry.wrongSnapshotTerm(snapshot.lastTerm, rpc.prevLogTerm);
        }
        isAtSnapshotEnd |= snapshot.lastTerm == rpc.prevLogTerm && snapshot.isAccepted();
      }
      if (isAtSnapshotEnd) {
        return Evidence.of(ViolationKind.REJECTS_AT_SNAPSHOT_END, rpc.to, rpc.prevLogIndex);
      }
      // Applied entries are committed, as is the sentinel at index 0, so every leader has them.
      int applied = follower.lastApplied();
      String proof = applied == 0 ? "every log matches there" : "it has applied entry " + applied;
      return facts.areIndicesOneBased() && rpc.prevLogIndex <= applied
          ? Evidence.of(ViolationKind.REJECTS_AT_APPLIED_ENTRY, rpc.to, rpc.prevLogIndex, proof)
          : Evidence.of(ViolationKind.NO_LOG_BACKTRACKING, rpc.from, rpc.to, rpc.prevLogIndex);
    }
  }

  /**
   * After a rejection, a leader decrements nextIndex by one and waits for its next heartbeat to
   * retry, which takes many seconds after a long partition. Retrying immediately is fine.
   */
  static final class OneEntryAHeartbeat extends Monitor {

    private static final int SLOW_STEPS_TO_REPORT = 8;

    /** Longer than an immediate retry takes, and shorter than a heartbeat interval. */
    private static final long SLOW_RETRY_NANOS = 25_000_000;

    /**
     * Consecutive slow backtracking steps, with the last rejected request. {@code rejectedNanos} is
     * when the leader got that rejection, or -1 if it has retried since.
     */
    private record Steps(RaftExchange rejected, long rejectedNanos, int count, long sinceNanos) {}

    private final Map<Link, Steps> steps = new HashMap<>();

    @Override
    public void onReplyReceived(RaftExchange rpc, ServerFacts sender) {
      if (!rpc.isRejectedForLogMismatch() || rpc.prevLogIndex <= 0) {
        steps.remove(rpc.link());
        return;
      }
      Steps last = steps.get(rpc.link());
      steps.put(
          rpc.link(),
          last != null && last.rejected.term == rpc.term
              ? new Steps(rpc, facts.nowNanos(), last.count, last.sinceNanos)
              : new Steps(rpc, facts.nowNanos(), 0, facts.nowNanos()));
    }

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts sender) {
      Steps last = steps.get(rpc.link());
      if (last == null || last.rejectedNanos < 0 || !rpc.isFromLeader()) {
        return;
      }
      boolean isSlowStep =
          rpc.isAppend()
              && rpc.prevLogIndex == last.rejected.prevLogIndex - 1
              && facts.nowNanos() - last.rejectedNanos > SLOW_RETRY_NANOS;
      if (!isSlowStep) {
        steps.remove(rpc.link());
        return;
      }
      steps.put(rpc.link(), new Steps(last.rejected, -1, last.count + 1, last.sinceNanos));
      if (last.count + 1 == SLOW_STEPS_TO_REPORT) {
        reportSuspicion(sender, ViolationKind.SLOW_LOG_BACKTRACKING, rpc.to)
            .because(
                "S%d has rejected every prevLogIndex from %d down to %d, starting at %.3f s, and each retry waited for the next heartbeat",
                rpc.to,
                rpc.prevLogIndex + SLOW_STEPS_TO_REPORT,
                rpc.prevLogIndex + 1,
                last.sinceNanos / 1e9)
            .since(last.sinceNanos);
      }
    }
  }

  /**
   * A leader keeps resending a snapshot that the follower has acknowledged. The reply must advance
   * nextIndex (Figure 2), so that the entries after the snapshot come next (§7).
   *
   * <p>Requests sent before the first reply arrived are not counted.
   */
  static final class AcknowledgedSnapshots extends Monitor {

    private static final int RESENDS_TO_REPORT = 5;
    private static final long RESENDING_NANOS_TO_REPORT = 1_000_000_000;

    private record Acknowledged(int term, int lastIncludedIndex, long atNanos, int resends) {}

    private final Map<Link, Acknowledged> lastAcknowledged = new HashMap<>();

    @Override
    public void onReplyReceived(RaftExchange rpc, ServerFacts sender) {
      Link link = rpc.link();
      Acknowledged last = lastAcknowledged.get(link);
      if (rpc.isSnapshot() && rpc.isAccepted() && rpc.lastIndex > 0) {
        if (last == null || last.term != rpc.term || last.lastIncludedIndex != rpc.lastIndex) {
          lastAcknowledged.put(
              link, new Acknowledged(rpc.term, rpc.lastIndex, facts.nowNanos(), 0));
        }
      } else if (last != null
          && rpc.isAppend()
          && (!rpc.isAccepted() || rpc.lastCoveredIndex() > last.lastIncludedIndex)) {
        // The follower has moved on, or reports that it lacks the snapshot's entries.
        lastAcknowledged.remove(link);
      }
    }

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts sender) {
      Link link = rpc.link();
      Acknowledged last = lastAcknowledged.get(link);
      if (last == null
          || !rpc.isSnapshot()
          || rpc.term != last.term
          || rpc.lastIndex != last.lastIncludedIndex) {
        return;
      }
      int resends = last.resends + 1;
      lastAcknowledged.put(
          link, new Acknowledged(last.term, last.lastIncludedIndex, last.atNanos, resends));
      boolean hasMoreToSend = sender.log.lastIndex() > last.lastIncludedIndex;
      if (resends >= RESENDS_TO_REPORT
          && hasMoreToSend
          && facts.nowNanos() - last.atNanos > RESENDING_NANOS_TO_REPORT) {
        ServerFacts follower = facts.server(rpc.to);
        reportSuspicion(sender, ViolationKind.SNAPSHOT_RESENT, follower, last.lastIncludedIndex)
            .because(
                "it was resent %d times after the reply arrived; entry %d should come next, so check that"
                    + " the reply advances nextIndex",
                resends, last.lastIncludedIndex + 1)
            .since(last.atNanos)
            .lastsWhile(() -> follower.lastApplied() <= last.lastIncludedIndex);
        lastAcknowledged.remove(link);
      }
    }

    @Override
    public void onEvent(Event event) {
      if (event instanceof Event.Crashed(int server)) {
        lastAcknowledged.keySet().removeIf(link -> link.from() == server || link.to() == server);
      }
    }
  }
}
