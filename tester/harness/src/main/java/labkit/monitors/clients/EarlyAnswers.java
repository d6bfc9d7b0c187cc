package labkit.monitors.clients;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import labkit.events.Event;
import labkit.events.ViolationKind;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;

/**
 * Reports a clerk (client) that returns before the reply to its current call arrives. A clerk that
 * times out and takes whichever reply comes next will return a late reply to an earlier request.
 * With several Raft groups, {@link Monitor.SingleGroup} turns off the per-group instances, and
 * {@link ShardMonitors} runs one that sees all groups.
 */
public final class EarlyAnswers extends Monitor implements Monitor.SingleGroup {

  private static final class Call {
    private final Event.Called called;
    private int sendCount;
    private boolean isAnswered; // a reply other than ErrWrongLeader has arrived

    private Call(Event.Called called) {
      this.called = called;
    }
  }

  private final Map<Integer, Call> lastCallByClient = new HashMap<>();
  private final Map<ClientExchange, Call> callByRequest = new HashMap<>();
  private final Set<Integer> clientsWithLateReply = new HashSet<>();
  private final Map<Integer, Call> callByOperation = new HashMap<>();

  @Override
  public void onEvent(Event event) {
    switch (event) {
      case Event.Called called when !called.key().isEmpty() -> { // a Get or Put
        Call call = new Call(called);
        lastCallByClient.put(called.client(), call);
        callByOperation.put(called.operation(), call);
      }
      case Event.Lost _ -> facts.clientRequest().ifPresent(callByRequest::remove);
      case Event.Returned returned when callByOperation.containsKey(returned.operation()) ->
          checkReturn(callByOperation.remove(returned.operation()), returned);
      default -> {}
    }
  }

  @Override
  public void onClientRequestSent(ClientExchange request) {
    Call call = lastCallByClient.get(request.client);
    // Skip requests for other keys, because a Lab 5 clerk also reads the configuration.
    if (call != null
        && (request.operation == null || request.operation.key().equals(call.called.key()))) {
      call.sendCount++;
      callByRequest.put(request, call);
    }
  }

  @Override
  public void onClientReplyReceived(ClientExchange request) {
    Call call = callByRequest.remove(request);
    if (call != null && !request.isWrongLeader()) {
      if (call.isAnswered || call != lastCallByClient.get(request.client)) {
        clientsWithLateReply.add(request.client);
      }
      call.isAnswered = true;
    }
  }

  private void checkReturn(Call call, Event.Returned returned) {
    if (call.sendCount == 0 && returned.answer() == Event.Answer.REFUSED) {
      return; // ErrVersion needs no request if an earlier reply showed that the version is stale
    }
    int client = call.called.client();
    boolean hasLateReply = clientsWithLateReply.contains(client);
    // ErrMaybe implies that the clerk resent, unless servers forward requests to each other.
    boolean isErrMaybeWithoutRetry =
        returned.answer() == Event.Answer.MAYBE
            && call.sendCount == 1
            && !facts.areRequestsForwarded();
    boolean usedLateReply = hasLateReply && (!call.isAnswered || isErrMaybeWithoutRetry);
    if (!usedLateReply && (call.isAnswered || call.sendCount == 0)) {
      return;
    }
    ViolationKind kind =
        usedLateReply ? ViolationKind.LATE_REPLY_MISTAKEN : ViolationKind.RETURNED_WITHOUT_REPLY;
    String circumstance =
        call.isAnswered ? "although it was sent only once" : "without receiving its reply";
    Evidence evidence = Evidence.of(kind, call.called.request().isPut() ? "Put" : "Get");
    reportViolation(usedLateReply ? evidence.inferred() : evidence)
        .because(
            "%s by client %d returned %s %s",
            call.called.text(), client, returned.text(), circumstance)
        .withdrawnIf(() -> call.isAnswered && isErrMaybeWithoutRetry && call.sendCount > 1);
  }
}
