package labkit.hints;

import java.util.HashMap;
import java.util.Map;
import labkit.events.Event;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/** A server rejects a request from an earlier term, and is not affected by it (§5.1). */
final class StaleRequests extends Monitor {

  private final HintLog hints;

  /** By leader, a stale request that it has answered, and has sent nothing since. */
  private final Map<Integer, RaftExchange> lastByLeader = new HashMap<>();

  StaleRequests(HintLog hints) {
    this.hints = hints;
  }

  @Override
  public void onReplySent(RaftExchange rpc, ServerFacts server) {
    if (rpc.term >= rpc.replyTerm()) {
      return;
    }
    if (rpc.isVoteGranted() && rpc.term < rpc.receiverMaxRepliedTerm()) {
      suspect(server, rpc, "grants");
    } else if (server.isLeader() && rpc.isFromLeader()) {
      lastByLeader.put(server.id, rpc);
    }
  }

  @Override
  public void onRequestSent(RaftExchange rpc, ServerFacts from) {
    lastByLeader.remove(from.id);
  }

  @Override
  public void onEvent(Event event) {
    if (event instanceof Event.StateObserved(int id, int term, boolean isLeader) && !isLeader) {
      RaftExchange rpc = lastByLeader.remove(id);
      if (rpc != null && rpc.replyTerm() == term && facts.server(id).leadership().term == term) {
        suspect(facts.server(id), rpc, "steps down after");
      }
    }
  }

  private void suspect(ServerFacts server, RaftExchange rpc, String reaction) {
    Evidence evidence =
        evidenceAbout(
            server,
            ViolationKind.STALE_REQUEST_OBEYED,
            reaction,
            rpc.from,
            rpc.kind.paperName,
            rpc.term,
            rpc.replyTerm());
    hints.add(
        evidence
            .blaming(rpc.delivery())
            .toViolation(Violation.Certainty.SUSPECTED, id(), facts.nowNanos()));
  }
}
