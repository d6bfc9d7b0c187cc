package labkit.hints;

import java.util.Optional;
import labkit.events.Event;
import labkit.events.ViolationKind;
import labkit.messages.MessageFields;
import labkit.messages.RaftMessage;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;
import org.jspecify.annotations.Nullable;

/** Finds the first step at which a leadership transfer went wrong (Ongaro's thesis, §3.10). */
final class Transfers extends Monitor {

  /** A request that the target sends later than this comes from its own timer. */
  private static final long REACTION_NANOS = 50 * Holdup.MILLISECOND;

  private final RaftProgress raft;

  /** The latest TimeoutNow, until its target leads. */
  private Event.@Nullable Sent timeoutNow;

  private long deliveredNanos;

  /** What is wrong with that TimeoutNow. It matters only if the request arrives. */
  private Optional<Evidence> flaw = Optional.empty();

  private Optional<Evidence> misstep = Optional.empty();

  Transfers(RaftProgress raft) {
    this.raft = raft;
  }

  Optional<Holdup> failed() {
    return misstep.map(it -> Holdup.withoutThreads(it.because("the target has not taken over")));
  }

  /** The other callbacks leave out the RPCs that are not in the paper. */
  @Override
  public void onEvent(Event event) {
    switch (event) {
      case Event.Sent sent when facts.hasUnrecognizedRpcs() -> {
        int from = sent.from().server().orElse(-1);
        if (MessageFields.normalize(sent.method()).contains("timeoutnow")) {
          onTimeoutNow(from, sent);
        } else if (isReacting(from) && RaftMessage.of(sent.method(), sent.request()).isPreVote()) {
          note(Evidence.of(ViolationKind.TRANSFER_WITH_PRE_VOTE, "S" + from).involving(from));
        }
      }
      case Event.Delivered(long rpc, _) when timeoutNow != null && timeoutNow.rpc() == rpc -> {
        deliveredNanos = facts.nowNanos();
        flaw.ifPresent(this::note);
      }
      default -> {}
    }
  }

  private void onTimeoutNow(int leader, Event.Sent sent) {
    if (timeoutNow != null && timeoutNow.to() != sent.to()) {
      misstep = Optional.empty();
    }
    timeoutNow = sent;
    deliveredNanos = 0;
    flaw =
        raft.termLedBy(leader)
            .filter(term -> facts.canReadSuccess() && isBehind(term, sent.to()))
            .map(term ->
                Evidence.of(ViolationKind.TRANSFER_TOO_EARLY, leader, sent.to(), term.lastIndex)
                    .involving(leader, sent.to()));
  }

  private static boolean isBehind(RaftProgress.Term term, int follower) {
    RaftProgress.Follower target = term.followers.get(follower);
    return target != null && target.matchIndex < term.lastIndex;
  }

  @Override
  public void onRequestSent(RaftExchange rpc, ServerFacts from) {
    if (timeoutNow != null && timeoutNow.to() == from.id && rpc.isFromLeader()) {
      timeoutNow = null;
      misstep = Optional.empty();
    }
  }

  @Override
  public void onReplySent(RaftExchange rpc, ServerFacts voter) {
    boolean ignoresTerm = rpc.isRejected() && 0 <= rpc.replyTerm() && rpc.replyTerm() < rpc.term;
    if (rpc.isRequestVote() && ignoresTerm && isReacting(rpc.from)) {
      note(
          Evidence.of(ViolationKind.TRANSFER_IGNORED, voter, rpc.from, rpc.term)
              .involving(voter.id, rpc.from));
    }
  }

  private boolean isReacting(int server) {
    return timeoutNow != null
        && timeoutNow.to() == server
        && deliveredNanos > 0
        && facts.nowNanos() - deliveredNanos < REACTION_NANOS;
  }

  private void note(Evidence evidence) {
    misstep = misstep.or(() -> Optional.of(evidence.since(facts.nowNanos())));
  }
}
