package labkit.hints;

import static labkit.hints.Holdup.MILLISECOND;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import labkit.events.Assumption;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.ViolationKind;
import labkit.messages.RaftMessage;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;
import org.jspecify.annotations.Nullable;

/** Notes a group's latest elections, and the last one that challenged a working leader. */
final class Elections extends Monitor {

  private static final int MAX_TERMS = 20;

  /** One candidate's election in one term. */
  static final class Campaign {
    final RaftExchange request;
    final long sinceNanos;
    final Set<Integer> asked = new TreeSet<>();
    final Set<Integer> granted = new TreeSet<>();
    final Set<Integer> denied = new TreeSet<>();

    /** The voters that denied it in its own term, although its log is certainly up to date. */
    final Set<Integer> deniedDespiteLog = new TreeSet<>();

    /** How often it has asked a server again after a denial. */
    int repeats;

    /** When a majority's votes had arrived; 0 until then. */
    long wonNanos;

    private Campaign(RaftExchange request, long sinceNanos) {
      this.request = request;
      this.sinceNanos = sinceNanos;
    }
  }

  record Challenge(long nanos, Evidence evidence) {}

  /** The last request on a link from a leader. {@code heardNanos} is 0 until it arrives. */
  private record Heartbeat(int term, long heardNanos) {}

  private final RaftProgress raft;
  private final Map<Link, Heartbeat> heartbeats = new HashMap<>();
  private final Set<ServerTerm> votes = new HashSet<>();
  private final Map<Integer, Long> cutOffUntilNanos = new HashMap<>();
  private List<Integer> cutOff = List.of();
  private boolean isScripted;

  final NavigableMap<Integer, Map<Integer, Campaign>> campaignsByTerm = new TreeMap<>();
  long lastRpcNanos;
  @Nullable Challenge lastChallenge;

  Elections(RaftProgress raft) {
    this.raft = raft;
  }

  boolean hasVoted(int server, int term) {
    return votes.contains(new ServerTerm(server, term));
  }

  @Override
  public void onEvent(Event event) {
    isScripted |= event instanceof Event.ScriptLine;
    if (event instanceof Event.PartitionChanged) {
      cutOff.forEach(server -> cutOffUntilNanos.put(server, facts.nowNanos()));
      cutOff = facts.servers().stream().map(it -> it.id).filter(facts::isCutOff).toList();
    }
    if (event instanceof Event.Sent sent
        && sent.from().kind() == Caller.Kind.SERVER
        && !facts.isCutOff(sent.from().number())) {
      lastRpcNanos = facts.nowNanos();
    }
  }

  @Override
  public void onRequestSent(RaftExchange rpc, ServerFacts from) {
    if (rpc.isFromLeader()) {
      heartbeats.put(rpc.link(), new Heartbeat(rpc.term, 0));
    }
    if (!rpc.isRequestVote()) {
      return;
    }
    votes.add(new ServerTerm(from.id, rpc.term));
    if (facts.isCutOff(from.id)) {
      return;
    }
    if (from.isNewElection(rpc)) {
      noteChallenge(from, rpc.term - 1);
    }
    Campaign campaign =
        campaignsByTerm
            .computeIfAbsent(rpc.term, _ -> new TreeMap<>())
            .computeIfAbsent(from.id, _ -> new Campaign(rpc, facts.nowNanos()));
    campaign.asked.add(rpc.to);
    campaign.repeats += campaign.denied.contains(rpc.to) ? 1 : 0;
    if (campaignsByTerm.size() > MAX_TERMS) {
      campaignsByTerm.pollFirstEntry();
    }
  }

  @Override
  public void onRequestDelivered(RaftExchange rpc, ServerFacts to) {
    if (rpc.isFromLeader()) {
      heartbeats.put(rpc.link(), new Heartbeat(rpc.term, facts.nowNanos()));
    }
  }

  @Override
  public void onReplySent(RaftExchange rpc, ServerFacts voter) {
    if (rpc.isVoteGranted()) {
      votes.add(new ServerTerm(voter.id, rpc.term));
    }
  }

  @Override
  public void onReplyReceived(RaftExchange rpc, ServerFacts candidate) {
    Campaign campaign = campaignsByTerm.getOrDefault(rpc.term, Map.of()).get(candidate.id);
    if (campaign == null || !rpc.isRequestVote() || !rpc.hasReadableResult()) {
      return;
    }
    if (rpc.isVoteGrantedInTerm()) {
      campaign.granted.add(rpc.to);
      if (campaign.granted.size() + 1 == facts.majority() && candidate.maxTermSent() == rpc.term) {
        campaign.wonNanos = facts.nowNanos();
      }
    } else {
      campaign.denied.add(rpc.to);
      if (rpc.replyTerm() == rpc.term && isUpToDate(rpc, facts.server(rpc.to))) {
        campaign.deniedDespiteLog.add(rpc.to);
      }
    }
  }

  /**
   * True only if the candidate's log is certainly at least as up to date as the voter's (§5.4.1).
   */
  static boolean isUpToDate(RaftMessage rpc, ServerFacts voter) {
    int term = voter.log.termAt(voter.logLengthBound()); // negative if unknown
    return voter.isLogLengthBounded()
        && (voter.logLengthBound() == 0
            || (rpc.lastIndex >= voter.logLengthBound()
                && rpc.lastTerm >= (term < 0 ? voter.maxTermFromLeaders() : term)));
  }

  /** Scripts, pauses and lost messages all cause elections, which say nothing about a solution. */
  private void noteChallenge(ServerFacts candidate, int previousTerm) {
    ServerFacts leader = raft.leader(facts.nowNanos()).orElse(null);
    RaftProgress.Term term = leader == null ? null : raft.termLedBy(leader.id).orElse(null);
    if (leader == null
        || term == null
        || term.number != previousTerm
        || isScripted
        || !raft.isSilenceAClue()
        || !facts.assumes(Assumption.REGULAR_TIMING)
        || facts.isNetworkModeOn(Event.NetworkMode.UNRELIABLE)
        || facts.isNetworkModeOn(Event.NetworkMode.LONG_REORDERING)) {
      return;
    }
    Heartbeat last = heartbeats.get(new Link(leader.id, candidate.id));
    long heardNanos = last == null || last.term != term.number ? 0 : last.heardNanos;
    if (leader.id == candidate.id) {
      challenge(candidate, leader, term.lastSeenNanos, "it last acted as leader itself");
    } else if (heardNanos > Math.max(connectedSince(candidate), connectedSince(leader))) {
      challenge(candidate, leader, heardNanos, "it last heard from the leader, " + leader);
    } else if ((last == null || last.term != term.number)
        && term.sinceNanos > Math.max(connectedSince(candidate), connectedSince(leader))
        && facts.nowNanos() - term.sinceNanos > 100 * MILLISECOND) {
      challenge(
          candidate,
          leader,
          term.sinceNanos,
          "%s became leader, which has sent it nothing".formatted(leader));
    } else if (candidate.hasRestarted()
        && facts.nowNanos() - candidate.startedNanos() < 100 * MILLISECOND) {
      challenge(candidate, leader, candidate.startedNanos(), "restarting");
    }
  }

  private long connectedSince(ServerFacts server) {
    return Math.max(server.startedNanos(), cutOffUntilNanos.getOrDefault(server.id, 0L));
  }

  private void challenge(ServerFacts candidate, ServerFacts leader, long sinceNanos, String what) {
    Evidence evidence =
        Evidence.of(
                ViolationKind.LEADER_CHALLENGED,
                candidate,
                (facts.nowNanos() - sinceNanos) / MILLISECOND,
                what)
            .involving(candidate.id, leader.id)
            .since(facts.nowNanos())
            .because("the leader could reach a majority, over a reliable network");
    lastChallenge = new Challenge(facts.nowNanos(), evidence);
  }
}
