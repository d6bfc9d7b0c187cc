package labkit.advice;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.ViolationKind;
import labkit.messages.RaftMessage;
import labkit.messages.RaftReply;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.ServerFacts;

/** Finds out why elections never get past their pre-votes (Ongaro's thesis, §9.6). */
final class PreVotes extends Monitor {

  private static final int MIN_DENIALS = 3;

  private record Request(int from, int to, RaftMessage message) {}

  /** The latest of a voter's consecutive denials of one candidate's pre-votes for one term. */
  private record Denials(
      Request last, int replyTerm, int count, long nanos, boolean isLogUpToDate) {}

  private final RaftProgress raft;
  private final Map<Long, Request> unanswered = new HashMap<>();
  private final Map<Link, Denials> denials = new LinkedHashMap<>();

  PreVotes(RaftProgress raft) {
    this.raft = raft;
  }

  /** The other callbacks leave out the RPCs that are not in the paper. */
  @Override
  public void onEvent(Event event) {
    switch (event) {
      case Event.Sent sent when facts.hasRpcsBeyondPaper() && sent.to() >= 0 -> {
        RaftMessage message = RaftMessage.of(sent.method(), sent.request());
        if (message.isPreVote() && message.term >= 0) {
          unanswered.put(sent.rpc(), new Request(sent.from().number(), sent.to(), message));
        }
      }
      case Event.Answered(long rpc, _, MessageJson reply) ->
          Optional.ofNullable(unanswered.remove(rpc))
              .ifPresent(it -> onReply(it, RaftReply.of(it.message, reply)));
      case Event.Lost(long rpc, _, _) -> unanswered.remove(rpc);
      default -> {}
    }
  }

  private void onReply(Request request, RaftReply reply) {
    Link link = new Link(request.from, request.to);
    Denials before = denials.remove(link);
    if (reply.isNo() && reply.term() >= 0) {
      boolean isRepeat =
          before != null
              && before.last.message.term == request.message.term
              && before.nanos > raft.calmSinceNanos();
      int count = before != null && isRepeat ? before.count + 1 : 1;
      boolean isUpToDate = Elections.isUpToDate(request.message, facts.server(request.to));
      denials.put(link, new Denials(request, reply.term(), count, facts.nowNanos(), isUpToDate));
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
    Request rpc = denied.last;
    int term = rpc.message.term;
    ServerFacts voter = facts.server(rpc.to);
    Event.StateObserved state = raft.server(voter.id).observed;
    int voterTerm = state == null ? voter.termBeforeRestart() : state.term();
    Evidence evidence;
    if (term <= voterTerm && denied.replyTerm < voterTerm) {
      evidence = Evidence.of(ViolationKind.PRE_VOTE_HIDES_TERM, voter, denied.replyTerm, voterTerm);
    } else if (term <= denied.replyTerm) {
      evidence =
          Evidence.of(
              ViolationKind.PRE_VOTE_FOR_OLD_TERM, rpc.from, term, voter.id, denied.replyTerm);
    } else if (denied.isLogUpToDate) {
      evidence = Evidence.of(ViolationKind.PRE_VOTE_DENIED_WITHOUT_REASON, voter, rpc.from);
    } else {
      return Optional.empty();
    }
    return Optional.of(
        evidence
            .involving(rpc.from, voter.id)
            .because("%s has denied S%d %d times in a row", voter, rpc.from, denied.count));
  }
}
