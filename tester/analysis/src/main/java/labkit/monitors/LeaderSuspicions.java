package labkit.monitors;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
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

/** Suspicions about what a leader sends and commits. */
final class LeaderSuspicions {

  private LeaderSuspicions() {}

  /**
   * A suspicion: a leader does not commit an entry of its term that a majority has (§5.3), or has
   * committed it and does not say so in its messages (Figure 2: leaderCommit), so that nobody else
   * applies it.
   *
   * <p>Judges nothing if messages lack leaderCommit or prevLogIndex, or if other messages may tell
   * commits.
   */
  static final class CommitsInTime extends Monitor {

    private static final long LONG_NANOS = 1_000_000_000;

    /** A message may have been made before the leader learned that a majority has the entry. */
    private static final int SEVERAL_MESSAGES = 5;

    private final Map<Integer, Due> due = new HashMap<>();

    /**
     * The first entry that a leader should commit, and how many messages it has sent since without
     * it.
     */
    private record Due(int term, int index, long sinceNanos, int messages) {
      Due andAMessage() {
        return new Due(term, index, sinceNanos, messages + 1);
      }
    }

    @Override
    public void arrived(RaftExchange rpc, ServerFacts at) {
      Due known = due.get(at.id);
      if (rpc.term == at.leads.term
          && at.leads.isOwnEntryReplicated()
          && (known == null || known.term != rpc.term)) {
        due.put(at.id, new Due(rpc.term, at.leads.replicated, facts.nanos(), 0));
      }
    }

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      Due first = due.get(from.id);
      if (first == null || !rpc.isAppend() || rpc.commit < 0 || facts.areOthersSent) {
        return;
      }
      if (first.term != rpc.term || rpc.commit >= first.index) {
        due.remove(from.id);
        return;
      }
      due.put(from.id, first.andAMessage());
      if (first.messages >= SEVERAL_MESSAGES && facts.nanos() - first.sinceNanos > LONG_NANOS) {
        suspicious(from, kindOf(from, first), first.index)
            .because("its AppendEntries still carry leaderCommit %d", rpc.commit)
            .since(first.sinceNanos);
        due.remove(from.id);
      }
    }

    private static ViolationKind kindOf(ServerFacts leader, Due entry) {
      return leader.applied >= entry.index
          ? ViolationKind.COMMIT_NOT_ANNOUNCED
          : ViolationKind.COMMIT_OVERDUE;
    }
  }

  /**
   * A suspicion: a leader sends nothing for a second, or for so long that a server begins an
   * election (Figure 2: "repeat during idle periods to prevent election timeouts").
   *
   * <p>Does not catch a leader that getState() does not report.
   */
  static final class SilentLeader extends Monitor {

    private static final long LONG_NANOS = 1_000_000_000;

    /** Also long, if another server begins an election meanwhile. */
    private static final long SEVERAL_HEARTBEATS = 300_000_000;

    /** The last request of a leader on this way, and when it was sent. */
    private record Last(RaftExchange rpc, long atNanos) {}

    private final Map<Link, Last> requests = new HashMap<>();

    private final Map<Integer, Long> lastSent = new HashMap<>();

    private final OpenCalls calls = new OpenCalls();

    /** The leaders that are silent until now. */
    private final Set<Integer> silent = new HashSet<>();

    /** The servers that each one can reach, since the last partition or its end; else all. */
    private final Map<Integer, List<Integer>> sides = new HashMap<>();

    private long partedNanos;

    @Override
    public void event(Event event) {
      calls.take(event, facts.treatments.contains(Event.Treatment.LONG_DELAYS));
      switch (event) {
        case Event.Observed(int server, int _, boolean isLeader) when server >= 0 -> {
          if (isLeader) {
            lastSent.put(server, facts.nanos());
          } else {
            ends(server);
          }
        }
        case Event.Crashed(int server) -> ends(server);
        case Event.Parted(List<List<Integer>> all) -> {
          partedNanos = facts.nanos();
          sides.clear();
          all.forEach(side -> side.forEach(server -> sides.put(server, side)));
        }
        default -> {}
      }
      if (facts.size() > 1) {
        lastSent.forEach((server, since) -> {
          if (facts.nanos() - since > LONG_NANOS && reachesMajority(server)) {
            isSilent(server, since, about(facts.peer(server), ViolationKind.SILENT_LEADER));
          }
        });
      }
    }

    /** Without one, it does not matter what a leader sends. */
    private boolean reachesMajority(int server) {
      List<Integer> side = sides.get(server);
      return side == null || side.size() >= facts.majority();
    }

    private void ends(int server) {
      lastSent.remove(server);
      silent.remove(server);
    }

    private void speaks(int server) {
      lastSent.replace(server, facts.nanos());
      silent.remove(server);
    }

    private void isSilent(int server, long sinceNanos, Evidence otherwise) {
      int awaited = awaitedBy(server);
      suspicious(
              awaited == OpenCalls.NOBODY
                  ? otherwise
                  : about(facts.peer(server), ViolationKind.SILENT_LEADER_AWAITS_REPLY, awaited))
          .because("the gap has lasted %.1f s", (facts.nanos() - sinceNanos) / 1e9)
          .since(sinceNanos)
          .lastsWhile(() -> silent.contains(server));
      lastSent.replace(server, facts.nanos());
      silent.add(server);
    }

    /** The peer whose reply may be holding up the leader's other RPCs, or {@code NOBODY}. */
    private int awaitedBy(int server) {
      return facts.size() > 2 ? calls.awaited(server) : OpenCalls.NOBODY;
    }

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      if (rpc.isLeaders()) {
        speaks(from.id);
        requests.put(rpc.link(), new Last(rpc, facts.nanos()));
      } else if (from.beginsElection(rpc)) {
        lastSent.forEach((server, since) -> {
          if (server != from.id) {
            losesItsFollower(facts.peer(server), since, from);
          }
        });
      }
    }

    /** It may be a heartbeat. */
    @Override
    public void unread(ServerFacts from, ServerFacts to) {
      speaks(from.id);
      requests.remove(new Link(from.id, to.id));
    }

    /** A server begins an election: because the leader was silent, or cannot be reached? */
    private void losesItsFollower(ServerFacts leader, long sinceNanos, ServerFacts follower) {
      List<Integer> side = sides.get(leader.id);
      if (partedNanos > sinceNanos || (side != null && !side.contains(follower.id))) {
        return;
      }

      if (facts.nanos() - sinceNanos > SEVERAL_HEARTBEATS) {
        isSilent(
            leader.id,
            sinceNanos,
            about(leader, ViolationKind.SILENT_LEADER_CAUSES_ELECTION, follower.id));
        return;
      }
      Last last = requests.get(new Link(leader.id, follower.id));
      if (last != null
          && last.rpc.term == leader.leads.term
          && last.rpc.hasArrived // else it may be cut off, or the leader waits for its answer
          && facts.nanos() - last.atNanos > SEVERAL_HEARTBEATS) {
        int awaited = awaitedBy(leader.id);
        suspicious(
                awaited == OpenCalls.NOBODY
                    ? about(leader, ViolationKind.NEGLECTED_FOLLOWER_STARTS_ELECTION, follower.id)
                    : about(
                        leader, ViolationKind.FOLLOWER_NEGLECTED_FOR_REPLY, follower.id, awaited))
            .because("the gap has lasted %.1f s", (facts.nanos() - last.atNanos) / 1e9)
            .since(last.atNanos);
      }
    }
  }

  /**
   * A suspicion: a leader sends many more heartbeats than the ten a second that Lab 3A allows.
   *
   * <p>Counts only messages without entries that tell no new commit index.
   */
  static final class HeartbeatPace extends Monitor {

    private static final int MANY = 25;
    private static final long SHORT_NANOS = 1_000_000_000;

    /** The messages in a row that tell the same commit index. */
    private final Streaks<Integer> rows = new Streaks<>();

    /** A leader may go on at once when a follower has refused something. */
    @Override
    public void arrived(RaftExchange rpc, ServerFacts at) {
      if (rpc.isRefusedInItsTerm()) {
        rows.end(rpc.link());
      }
    }

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      if (!rpc.isAppend()) {
        return;
      }
      rows.endIf(
          rpc.link(), row -> rpc.entries() > 0 || facts.nanos() - row.sinceNanos() > SHORT_NANOS);
      Streak<Integer> now = rows.add(rpc.link(), rpc.commit, facts.nanos());
      if (now.count() == MANY + 1) {
        suspicious(from, ViolationKind.TOO_MANY_HEARTBEATS, rpc.to)
            .because("%d heartbeats in %.3f s", MANY, (facts.nanos() - now.sinceNanos()) / 1e9)
            .harms(Harm.MESSAGES)
            .since(now.sinceNanos());
      }
    }
  }
}
