package labkit.monitors.clients;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.KvOperation;
import labkit.events.Request;
import labkit.events.Response.Code;
import labkit.events.ViolationKind;
import labkit.messages.StandardRequests;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Monitor;

/**
 * Checks that a Lab 5 clerk (client) reports a Put as failed only if no group executed it, and
 * returns ErrNoKey only if a group replied with ErrNoKey. Identical or duplicated Puts are not
 * checked. Group 0 is ignored, because it stores only the configuration.
 */
final class ShardAnswers extends Monitor {

  private final Map<Integer, Event.Called> callByOperation = new HashMap<>();
  private final Map<Request, ClientExchange> executionByPut = new HashMap<>();

  /** The Puts that were called twice or duplicated by the network. */
  private final Set<Request> ambiguousPuts = new HashSet<>();

  /** By client, the group that last replied to a Get or a Put. */
  private final Map<Integer, Integer> lastGroupByClient = new HashMap<>();

  /** The clients that have received ErrNoKey during their current call. */
  private final Set<Integer> clientsToldNoKey = new HashSet<>();

  @Override
  public void onEvent(Event event) {
    switch (event) {
      case Event.Called call when !call.key().isEmpty() -> {
        boolean isAlreadyOutstanding =
            callByOperation.values().stream().anyMatch(it -> it.request().equals(call.request()));
        if (isAlreadyOutstanding || executionByPut.containsKey(call.request())) {
          ambiguousPuts.add(call.request());
        }
        callByOperation.put(call.operation(), call);
        clientsToldNoKey.remove(call.client());
      }
      case Event.Redelivered(Event.Sent copy) ->
          StandardRequests.readRpc(copy).ifPresent(put -> ambiguousPuts.add(put));
      case Event.Returned returned when callByOperation.containsKey(returned.operation()) ->
          checkReturn(callByOperation.remove(returned.operation()), returned);
      default -> {}
    }
  }

  @Override
  public void onClientReplySent(ClientExchange request) {
    KvOperation operation = request.operation;
    if (request.group() > 0 && operation != null && operation.isPut() && request.isOk()) {
      executionByPut.put(operation, request);
    }
  }

  /** Any reply to an unrecognized request counts as ErrNoKey, because it might mean that. */
  @Override
  public void onClientReplyReceived(ClientExchange request) {
    if (request.group() > 0 && request.operation != null) {
      lastGroupByClient.put(request.client, request.group());
    }
    if (request.group() > 0
        && (request.operation == null || request.replyCode().equals(Code.ERR_NO_KEY.name()))) {
      clientsToldNoKey.add(request.client);
    }
  }

  private void checkReturn(Event.Called call, Event.Returned returned) {
    ClientExchange execution = executionByPut.get(call.request());
    boolean claimsNotExecuted = returned.answer() == Event.Answer.REFUSED;
    if (claimsNotExecuted && execution != null && !ambiguousPuts.contains(call.request())) {
      int group = execution.group();
      int lastGroup = lastGroupByClient.getOrDefault(call.client(), group);
      String retry = lastGroup == group ? "" : ", and the retry went to group " + lastGroup;
      reportViolation(ViolationKind.PUT_EXECUTED_BY_GROUP_RETURNED_ERROR, group, returned.text())
          .because(
              execution.loss().isPresent()
                  ? "the reply to %s from group %d was lost%s, so the clerk must return ErrMaybe when its retry is rejected"
                  : "the reply to %s from group %d was OK%s",
              call.request(),
              group,
              retry)
          .involving(execution.server)
          .blamingClerkOf(call.client());
    } else if (returned.response().equals(Code.ERR_NO_KEY)
        && !clientsToldNoKey.contains(call.client())) {
      reportSuspicion(ViolationKind.ERR_NO_KEY_INVENTED)
          .because("%s by client %d", call.request(), call.client())
          .harms(Harm.DATA); // so it can be blamed for a wrong answer
    }
  }
}
