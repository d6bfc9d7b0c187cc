package labkit.explain.code;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.Request;
import labkit.messages.CommandReader;
import labkit.messages.StandardRequests;
import org.jspecify.annotations.Nullable;

/** Knows whose work a step was doing: which client's call, and which log entry. */
final class Errands {

  private static final int MAX_CALLS = 50_000;
  private static final int MAX_TEXT_LENGTH = 50;

  /** What one of the solution's methods was called for. */
  sealed interface Errand {}

  /** The client's own call, or the handler of one of its RPCs. */
  private record ForCall(Event.Called call) implements Errand {}

  private record ForEntry(int index, @Nullable Object request) implements Errand {}

  private final Deque<Event.Called> calls = new ArrayDeque<>();
  private final Map<Long, Errand> byRpc = new HashMap<>();
  private boolean hasAllCalls = true;

  /** The call that the failure is about, whose lines need no introduction. */
  private Event.@Nullable Called failing;

  /** Call this on the thread that records the event. */
  void onEvent(Event event, ThreadSteps thread) {
    switch (event) {
      case Event.Called called -> {
        thread.errand = new ForCall(called);
        calls.add(called);
        if (calls.size() > MAX_CALLS) {
          calls.removeFirst();
          hasAllCalls = false;
        }
      }
      case Event.Returned _, Event.Answered _ -> thread.errand = null;
      case Event.Sent sent when sent.from().server().isEmpty() ->
          Optional.ofNullable(thread.errand).ifPresent(it -> byRpc.put(sent.rpc(), it));
      case Event.Delivered delivered -> thread.errand = byRpc.remove(delivered.rpc());
      case ContractEvent.Executed executed -> {
        Optional.ofNullable(thread.doOp)
            .ifPresent(it -> it.errand = new ForEntry(executed.index(), executed.request()));
        thread.doOp = null;
      }
      default -> {}
    }
  }

  void setFailingCall(int operation) {
    failing = calls.stream().filter(it -> it.operation() == operation).findFirst().orElse(null);
  }

  /** Takes the call for which this step was running, if any, to be the failing one. */
  void setFailingCallOf(Step step) {
    if (errandOf(step).orElse(null) instanceof ForCall(Event.Called call)) {
      failing = call;
    }
  }

  /** Such as {@code client 0's Get("a")}. */
  Optional<String> describeFailingCall() {
    return Optional.ofNullable(failing).map(Errands::describe);
  }

  private static Optional<Errand> errandOf(Step step) {
    return step.callers().flatMap(it -> Stream.ofNullable(it.call.errand)).findFirst();
  }

  /** Such as {@code entry 7, client 2's Get("a")}; empty if it is unknown or the failing call. */
  Optional<String> describeOwner(Step step) {
    return errandOf(step)
        .flatMap(errand ->
            switch (errand) {
              case ForCall(Event.Called call) ->
                  Optional.of(call).filter(it -> !it.equals(failing)).map(Errands::describe);
              case ForEntry entry -> describe(entry);
            });
  }

  private Optional<String> describe(ForEntry entry) {
    List<Request> requests = StandardRequests.readStandard(entry.request);
    String index = entry.index > 0 ? "entry " + entry.index : "";
    if (failing != null && requests.contains(failing.request())) {
      return Optional.of(index).filter(it -> !it.isEmpty()); // another call may have been equal
    }
    List<Event.Called> owners =
        calls.stream().filter(it -> requests.contains(it.request())).limit(2).toList();
    String request =
        owners.size() == 1 && hasAllCalls
            ? describe(owners.getFirst())
            : OneLine.of(
                owners.isEmpty() ? CommandReader.describe(entry.request) : owners.getFirst().text(),
                MAX_TEXT_LENGTH);
    return Optional.of(index.isEmpty() ? request : index + ", " + request);
  }

  private static String describe(Event.Called call) {
    String text = OneLine.of(call.text(), MAX_TEXT_LENGTH);
    return call.client() < 0 ? "the test's " + text : "client " + call.client() + "'s " + text;
  }
}
