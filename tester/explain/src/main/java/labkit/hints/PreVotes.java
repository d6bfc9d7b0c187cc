package labkit.hints;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import labkit.events.Event;
import labkit.events.ViolationKind;
import labkit.index.Rpc;
import labkit.index.RunIndex;
import labkit.messages.RaftReply;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.ServerFacts;

/** Finds out why elections never get past their pre-votes (Ongaro's thesis, §9.6). */
final class PreVotes extends Monitor {

  private static final int MIN_DENIALS = 3;

  /** The latest of a voter's consecutive denials of one candidate's pre-votes for one term. */
  private record Denials(Rpc last, int replyTerm, int count, long nanos, boolean isLogUpToDate) {}

  private final RaftProgress raft;
  private final RunIndex index;
  private final Map<Link, Denials> denials = new LinkedHashMap<>();

  PreVotes(RaftProgress raft, RunIndex index) {
    this.index = index;
    this.raft = raft;
  }

  /** The other callbacks leave out the RPCs that are not in the paper. */
  @Override
  public void onEvent(Event event) {
    if (event instanceof Event.Answered answered && facts.hasRpcsBeyondPaper()) {
      index
          .rpcOf(answered)
          .filter(it -> it.request().isPreVote() && it.request().term >= 0)
          .ifPresent(it -> onReply(it, it.reply(answered)));
    }
  }

  private void onReply(Rpc rpc, RaftReply reply) {
    Link link = new Link(rpc.from().number(), rpc.to());
    Denials before = denials.remove(link);
    if (reply.isNo() && reply.term() >= 0) {
      boolean isRepeat =
          before != null
              && before.last.request().term == rpc.request().term
              && before.nanos > raft.calmSinceNanos();
      int count = before != null && isRepeat ? before.count + 1 : 1;
      boolean isUpToDate = Elections.isUpToDate(rpc.request(), facts.server(rpc.to()));
      denials.put(link, new Denials(rpc, reply.term(), count, facts.nowNanos(), isUpToDate));
    }
  }

  /** For a group that has had no leader since this time. */
  Optional<Holdup> find(long sinceNanos) {
    return denials.values().stream()
        .filter(it -> it.count >= MIN_DENIALS && it.nanos > sinceNanos + Holdup.SECOND)
        .flatMap(it -> explain(it).stream())
        .findFirst()
        .map(it -> Holdup.withoutThreads(it.since(sinceNanos)));
  }

  private Optional<Evidence> explain(Denials denied) {
    Rpc rpc = denied.last;
    int candidate = rpc.from().number();
    int term = rpc.request().term;
    ServerFacts voter = facts.server(rpc.to());
    Event.StateObserved state = raft.server(voter.id).observed;
    int voterTerm = state == null ? voter.termBeforeRestart() : state.term();
    Evidence evidence;
    if (term <= voterTerm && denied.replyTerm < voterTerm) {
      evidence = Evidence.of(ViolationKind.PRE_VOTE_HIDES_TERM, voter, denied.replyTerm, voterTerm);
    } else if (term <= denied.replyTerm) {
      evidence =
          Evidence.of(
              ViolationKind.PRE_VOTE_FOR_OLD_TERM, candidate, term, voter.id, denied.replyTerm);
    } else if (denied.isLogUpToDate) {
      evidence = Evidence.of(ViolationKind.PRE_VOTE_DENIED_WITHOUT_REASON, voter, candidate);
    } else {
      return Optional.empty();
    }
    return Optional.of(
        evidence
            .involving(candidate, voter.id)
            .because("%s has denied S%d %d times in a row", voter, candidate, denied.count));
  }
}
