package labkit.monitors.clients;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import labkit.events.Event;
import labkit.events.OperationText;
import labkit.events.ViolationKind;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;

/**
 * A clerk returns what a server has answered to a request of this call. One that waits only for
 * some time, and takes whatever comes next, returns the late answer to an earlier request.
 */
public final class EarlyAnswers extends Monitor {

  /** A call, and what has become of its requests. */
  private static final class Call {
    private final Event.Called called;
    private int sends;
    private boolean isAnswered;

    private Call(Event.Called called) {
      this.called = called;
    }
  }

  /** By client: its last call. */
  private final Map<Integer, Call> calls = new HashMap<>();

  /** By request: the call during which it was sent. */
  private final Map<ClientExchange, Call> requests = new HashMap<>();

  /** The clients to which a reply has come that they did not need any more. */
  private final Set<Integer> withLateReply = new HashSet<>();

  private final Map<Integer, Call> byOperation = new HashMap<>();

  /** Where there are several groups, one of these sees the requests to all of them. */
  @Override
  public boolean needsOnlyGroup() {
    return true;
  }

  @Override
  public void event(Event event) {
    switch (event) {
      case Event.Called called when !called.key().isEmpty() -> {
        Call call = new Call(called);
        calls.put(called.client(), call);
        byOperation.put(called.operation(), call);
      }
      case Event.Sent _ -> facts.request().ifPresent(this::sent);
      case Event.Arrived _ -> facts.request().ifPresent(this::arrived);
      case Event.Lost _ -> facts.request().ifPresent(requests::remove);
      case Event.Returned returned when byOperation.containsKey(returned.operation()) ->
          judge(byOperation.remove(returned.operation()), returned);
      default -> {}
    }
  }

  private void sent(ClientExchange request) {
    Call call = calls.get(request.client);
    // A request with another key is not for this call: a clerk of Lab 5 also reads the
    // configuration.
    if (call != null
        && request.operation.filter(it -> !it.key().equals(call.called.key())).isEmpty()) {
      call.sends++;
      requests.put(request, call);
    }
  }

  private void arrived(ClientExchange request) {
    Call call = requests.remove(request);
    if (call != null && !request.isWrongLeader()) {
      if (call.isAnswered || call != calls.get(request.client)) {
        withLateReply.add(request.client);
      }
      call.isAnswered = true;
    }
  }

  private void judge(Call call, Event.Returned returned) {
    if (call.sends == 0 && returned.answer() == Event.Answer.REFUSED) {
      return; // an earlier reply may have said that the version is over, and versions only grow
    }
    int client = call.called.client();
    boolean hasLateReply = withLateReply.contains(client);
    boolean isInDoubt =
        returned.answer() == Event.Answer.MAYBE && call.sends == 1 && !facts.areRequestsPassedOn;
    boolean isOfLateReply = hasLateReply && (!call.isAnswered || isInDoubt);
    if (!isOfLateReply && (call.isAnswered || call.sends == 0)) {
      return;
    }
    ViolationKind kind =
        isOfLateReply ? ViolationKind.LATE_REPLY_MISTAKEN : ViolationKind.RETURNED_WITHOUT_REPLY;
    String how = call.isAnswered ? "although it was sent only once" : "without a reply";
    wrong(Evidence.of(kind, OperationText.isPut(call.called.what()) ? "Put" : "Get"))
        .because(
            "%s by client %d returned %s %s", call.called.what(), client, returned.what(), how);
  }
}
