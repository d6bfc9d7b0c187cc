package labkit.hints;

import java.util.HashMap;
import java.util.Map;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/**
 * A leader that learns of a later term stops leading at once (§5.1). This finds one whose start()
 * or getState() claims that term, and traces the term to the message that brought it.
 */
final class UnwonTerms extends Monitor {

  /** The first message that told a leader of a term later than the one that it had won. */
  private record News(int wonTerm, RecordedEvent event, String source) {}

  private final HintLog hints;
  private final Map<ServerTerm, News> news = new HashMap<>();

  UnwonTerms(HintLog hints) {
    this.hints = hints;
  }

  @Override
  public void onRequestDelivered(RaftExchange rpc, ServerFacts to) {
    if (isNews(to, rpc.term)) {
      remember(to, rpc.term, "S%d's %s".formatted(rpc.from, rpc.kind.paperName));
    }
  }

  @Override
  public void onReplyReceived(RaftExchange rpc, ServerFacts sender) {
    if (isNews(sender, rpc.replyTerm())) {
      remember(sender, rpc.replyTerm(), "S%d's reply".formatted(rpc.to));
    }
  }

  private static boolean isNews(ServerFacts server, int term) {
    return server.isLeader() && term > server.leadership().term;
  }

  private void remember(ServerFacts server, int term, String source) {
    news.putIfAbsent(
        new ServerTerm(server.id, term), new News(server.leadership().term, facts.event(), source));
  }

  @Override
  public void onEvent(Event event) {
    switch (event) {
      case Event.Accepted(int id, int _, int term) -> check(id, term, "start() accepts a command");
      case ContractEvent.StartReturned(int id, int _, int index, int term) when index > 0 ->
          check(id, term, "start() accepts a command");
      case Event.StateObserved(int id, int term, boolean isLeader) when isLeader ->
          check(id, term, "getState() calls it the leader");
      case Event.Started(int id) -> news.keySet().removeIf(it -> it.server() == id);
      default -> {}
    }
  }

  private void check(int id, int term, String action) {
    News source = news.isEmpty() ? null : news.get(new ServerTerm(id, term));
    if (source == null) {
      return;
    }
    ServerFacts server = facts.server(id);
    if (server.campaignTerms().contains(term) || facts.hasRpcsBeyondPaper()) {
      return;
    }

    hints.add(
        evidenceAbout(server, ViolationKind.LEADS_UNWON_TERM, term)
            .because(
                "it led term %d and learned of term %d from %s, yet %s\n"
                    + "probably it released its lock before stepping down, or read its role and its term separately",
                source.wonTerm, term, source.source, action)
            .blaming(source.event)
            .toViolation(Violation.Certainty.SURE, id(), source.event.nanos()));
  }
}
