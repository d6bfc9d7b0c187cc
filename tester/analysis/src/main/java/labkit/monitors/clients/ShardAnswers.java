package labkit.monitors.clients;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.ServerId;
import labkit.events.ViolationKind;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.KvModelState;
import labkit.monitors.facts.KvOperation;
import labkit.monitors.facts.Monitor;

/**
 * A clerk of Lab 5 says that a Put has failed only if no group has executed it, and that there is
 * no key only if a group has said so. It does not judge identical Puts, nor those that the network
 * has duplicated.
 */
final class ShardAnswers extends Monitor {

  private record Executed(int server, long nanos) {}

  private final Map<Integer, Event.Called> calls = new HashMap<>();

  private final Map<String, Executed> executed = new HashMap<>();

  /** Those that two clients have called, or that have arrived twice. */
  private final Set<String> doubtful = new HashSet<>();

  /** The clients to which a group has said that there is no key, since their last call. */
  private final Set<Integer> toldNoKey = new HashSet<>();

  @Override
  public void event(Event event) {
    switch (event) {
      case Event.Called call when !call.key().isEmpty() -> {
        boolean isKnown = calls.values().stream().anyMatch(it -> it.what().equals(call.what()));
        if (isKnown || executed.containsKey(call.what())) {
          doubtful.add(call.what());
        }
        calls.put(call.operation(), call);
        toldNoKey.remove(call.client());
      }
      case Event.CameAgain(Event.Sent copy) ->
          KvOperation.of(copy).ifPresent(put -> doubtful.add(put.shown()));
      case Event.Answered _ ->
          facts.request().filter(it -> it.group() > 0).ifPresent(this::answered);
      case Event.Arrived _ -> facts.request().filter(it -> it.group() > 0).ifPresent(this::arrived);
      case Event.Returned returned when calls.containsKey(returned.operation()) ->
          judge(calls.remove(returned.operation()), returned);
      default -> {}
    }
  }

  private void answered(ClientExchange request) {
    request
        .operation
        .filter(operation -> operation.isPut() && request.isOk())
        .ifPresent(put -> executed.put(put.shown(), new Executed(request.server, facts.nanos())));
  }

  /** The reply to a request that cannot be read may say anything. */
  private void arrived(ClientExchange request) {
    if (request.operation.isEmpty() || request.error().equals(KvModelState.ERR_NO_KEY)) {
      toldNoKey.add(request.client);
    }
  }

  private void judge(Event.Called call, Event.Returned returned) {
    Executed by = executed.get(call.what());
    boolean isRefused = returned.answer() == Event.Answer.REFUSED;
    if (isRefused && by != null && !doubtful.contains(call.what())) {
      int group = ServerId.groupOf(by.server);
      wrong(Evidence.of(ViolationKind.PUT_EXECUTED_BY_GROUP_RETURNED_ERROR, group, returned.what()))
          .because(
              "%s; group %d's reply never reached the clerk, so the clerk must return ErrMaybe",
              call.what(), group)
          .at(by.server)
          .since(by.nanos);
    } else if (returned.what().equals(KvModelState.ERR_NO_KEY)
        && !toldNoKey.contains(call.client())) {
      suspicious(Evidence.of(ViolationKind.ERR_NO_KEY_INVENTED))
          .because("%s by client %d", call.what(), call.client())
          .harms(Harm.DATA);
    }
  }
}
