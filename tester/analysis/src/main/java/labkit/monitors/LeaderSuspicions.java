package labkit.monitors;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.ViolationKind;
import labkit.monitors.Streaks.Streak;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.OpenCalls;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/**
 * Heuristic checks on what a leader sends and commits. They report suspicions: behavior that a
 * correct run rarely shows.
 */
final class LeaderSuspicions {

  private LeaderSuspicions() {}

  /**
   * A leader fails to commit an entry from its term that a majority has (§5.3), or commits it but
   * never advances leaderCommit (Figure 2), so that no follower applies it.
   *
   * <p>Checks nothing if messages lack leaderCommit or prevLogIndex, or if any RPC is unrecognized.
   */
  static final class CommitsInTime extends Monitor {

    private static final long MAX_COMMIT_DELAY_NANOS = 1_000_000_000;

    /** A few messages may have been built before the leader saw the majority. */
    private static final int MAX_STALE_MESSAGES = 5;

    private final Map<Integer, DueCommit> dueByLeader = new HashMap<>();

    /** An entry that should be committed, and how many AppendEntries had a lower leaderCommit. */
    private record DueCommit(int term, int index, long sinceNanos, int staleMessages) {}

    @Override
    public void onReplyReceived(RaftExchange rpc, ServerFacts requester) {
      DueCommit known = dueByLeader.get(requester.id);
      if (rpc.term == requester.leadership().term
          && requester.leadership().isCurrentTermReplicated()
          && (known == null || known.term != rpc.term)) {
        dueByLeader.put(
            requester.id,
            new DueCommit(rpc.term, requester.leadership().majorityIndex(), facts.nowNanos(), 0));
      }
    }

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      DueCommit due = dueByLeader.get(from.id);
      if (due == null || !rpc.isAppend() || rpc.leaderCommit < 0 || facts.hasUnrecognizedRpcs()) {
        return;
      }
      if (due.term != rpc.term || rpc.leaderCommit >= due.index) {
        dueByLeader.remove(from.id);
        return;
      }
      dueByLeader.put(
          from.id, new DueCommit(due.term, due.index, due.sinceNanos, due.staleMessages + 1));
      if (due.staleMessages >= MAX_STALE_MESSAGES
          && facts.nowNanos() - due.sinceNanos > MAX_COMMIT_DELAY_NANOS) {
        ViolationKind kind =
            from.lastApplied() >= due.index
                ? ViolationKind.COMMIT_NOT_ANNOUNCED
                : ViolationKind.COMMIT_OVERDUE;
        reportSuspicion(from, kind, due.index)
            .because("its AppendEntries still carry leaderCommit %d", rpc.leaderCommit)
            .since(due.sinceNanos);
        dueByLeader.remove(from.id);
      }
    }
  }

  /**
   * A leader sends nothing for a second, or for long enough that a follower starts an election
   * (Figure 2). Only servers that {@code getState()} reports as leaders are checked.
   */
  static final class SilentLeader extends Monitor {

    private static final long MAX_SILENCE_NANOS = 1_000_000_000;

    /** A shorter silence is reported only if it causes an election. */
    private static final long MAX_HEARTBEAT_GAP_NANOS = 300_000_000;

    private record LastRequest(RaftExchange rpc, long atNanos) {}

    private final Map<Link, LastRequest> lastRequests = new HashMap<>();

    /** By leader, when it last sent a request, was seen to lead, or was reported as silent. */
    private final Map<Integer, Long> silentSinceNanos = new HashMap<>();

    private final OpenCalls openCalls = new OpenCalls();
    private final Set<Integer> reportedLeaders = new HashSet<>();

    private long partitionChangedNanos;

    @Override
    public void onEvent(Event event) {
      openCalls.onEvent(event, facts.isNetworkModeOn(Event.NetworkMode.LONG_DELAYS));
      switch (event) {
        case Event.StateObserved(int server, int _, boolean isLeader) when server >= 0 -> {
          if (isLeader) {
            silentSinceNanos.put(server, facts.nowNanos());
          } else {
            stopTracking(server);
          }
        }
        case Event.Crashed(int server) -> stopTracking(server);
        case Event.PartitionChanged _ -> partitionChangedNanos = facts.nowNanos();
        default -> {}
      }
      if (facts.serverCount() > 1) {
        silentSinceNanos.forEach((server, since) -> {
          // A leader in a minority cannot make progress anyway.
          if (facts.nowNanos() - since > MAX_SILENCE_NANOS && !facts.isCutOff(server)) {
            reportSilence(facts.server(server), since, ViolationKind.SILENT_LEADER);
          }
        });
      }
    }

    private void stopTracking(int server) {
      silentSinceNanos.remove(server);
      reportedLeaders.remove(server);
    }

    private void onLeaderSent(int server) {
      silentSinceNanos.replace(server, facts.nowNanos());
      reportedLeaders.remove(server);
    }

    /** Reports the given kind of silence, unless the leader is evidently blocked on one reply. */
    private void reportSilence(
        ServerFacts leader, long sinceNanos, ViolationKind kind, Object... headlineArgs) {
      int awaited = awaitedPeer(leader.id);
      reportSuspicion(
              awaited == OpenCalls.NOBODY
                  ? evidenceAbout(leader, kind, headlineArgs)
                  : evidenceAbout(leader, ViolationKind.SILENT_LEADER_AWAITS_REPLY, awaited))
          .because("the gap has lasted %.1f s", (facts.nowNanos() - sinceNanos) / 1e9)
          .since(sinceNanos)
          .lastsWhile(() -> reportedLeaders.contains(leader.id));
      silentSinceNanos.replace(leader.id, facts.nowNanos());
      reportedLeaders.add(leader.id);
    }

    /** The peer whose reply may be holding up the leader's other RPCs, or {@code NOBODY}. */
    private int awaitedPeer(int server) {
      return facts.serverCount() > 2 ? openCalls.onlyAwaitedPeer(server) : OpenCalls.NOBODY;
    }

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (rpc.isFromLeader()) {
        onLeaderSent(from.id);
        lastRequests.put(rpc.link(), new LastRequest(rpc, facts.nowNanos()));
      } else if (from.isNewElection(rpc)) {
        silentSinceNanos.forEach((server, since) -> {
          if (server != from.id) {
            diagnoseElection(facts.server(server), since, from);
          }
        });
      }
    }

    /** An unrecognized RPC might be a heartbeat. */
    @Override
    public void onCustomRpc(ServerFacts from, ServerFacts to) {
      onLeaderSent(from.id);
      lastRequests.remove(new Link(from.id, to.id));
    }

    /** Reports the leader if its silence, rather than a partition, caused this election. */
    private void diagnoseElection(ServerFacts leader, long sinceNanos, ServerFacts follower) {
      if (partitionChangedNanos > sinceNanos || facts.areSeparated(leader.id, follower.id)) {
        return;
      }

      if (facts.nowNanos() - sinceNanos > MAX_HEARTBEAT_GAP_NANOS) {
        reportSilence(leader, sinceNanos, ViolationKind.SILENT_LEADER_CAUSES_ELECTION, follower.id);
        return;
      }
      LastRequest last = lastRequests.get(new Link(leader.id, follower.id));
      if (last != null
          && last.rpc.term == leader.leadership().term
          && last.rpc.isReplyReceived() // otherwise the follower may be unreachable or slow
          && facts.nowNanos() - last.atNanos > MAX_HEARTBEAT_GAP_NANOS) {
        int awaited = awaitedPeer(leader.id);
        Evidence evidence =
            awaited == OpenCalls.NOBODY
                ? evidenceAbout(
                    leader, ViolationKind.NEGLECTED_FOLLOWER_STARTS_ELECTION, follower.id)
                : evidenceAbout(
                    leader, ViolationKind.FOLLOWER_NEGLECTED_FOR_REPLY, follower.id, awaited);
        reportSuspicion(evidence)
            .because("the gap has lasted %.1f s", (facts.nowNanos() - last.atNanos) / 1e9)
            .since(last.atNanos);
      }
    }
  }

  /**
   * A leader sends far more than the ten heartbeats per second that Lab 3A allows. A message that
   * carries entries or a new commit index restarts the count.
   */
  static final class HeartbeatPace extends Monitor {

    private static final int MAX_HEARTBEATS_PER_WINDOW = 25;
    private static final long WINDOW_NANOS = 1_000_000_000;

    /** For each leader and follower, the current series of messages with the same leaderCommit. */
    private final Streaks<Integer> heartbeats = new Streaks<>();

    /** A leader may retry immediately after a rejection. */
    @Override
    public void onReplyReceived(RaftExchange rpc, ServerFacts requester) {
      if (rpc.isRejectedForLogMismatch()) {
        heartbeats.end(rpc.link());
      }
    }

    @Override
    public void onRequestSent(RaftExchange rpc, ServerFacts from) {
      if (!rpc.isAppend()) {
        return;
      }
      heartbeats.endIf(
          rpc.link(),
          streak -> rpc.entryCount() > 0 || facts.nowNanos() - streak.sinceNanos() > WINDOW_NANOS);
      Streak<Integer> current = heartbeats.add(rpc.link(), rpc.leaderCommit, facts.nowNanos());
      if (current.count() == MAX_HEARTBEATS_PER_WINDOW + 1) {
        reportSuspicion(from, ViolationKind.TOO_MANY_HEARTBEATS, rpc.to)
            .because(
                "%d heartbeats in %.3f s",
                MAX_HEARTBEATS_PER_WINDOW, (facts.nowNanos() - current.sinceNanos()) / 1e9)
            .harms(Harm.MESSAGES)
            .since(current.sinceNanos());
      }
    }
  }
}
