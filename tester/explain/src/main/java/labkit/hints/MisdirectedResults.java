package labkit.hints;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.JsonValues;
import labkit.events.ContractEvent.Executed;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.index.Call;
import labkit.index.Rpc;
import labkit.messages.CommandReader;
import labkit.monitors.facts.ClusterFacts;
import org.jspecify.annotations.Nullable;

/**
 * Traces a wrong answer to the result of another operation, or of a second execution. It compares
 * only the values in messages and commands, because a solution chooses their types and field names.
 */
final class MisdirectedResults {

  private static final int MAX_TEXT_LENGTH = 60;

  private record Execution(long eventNumber, Executed event) {}

  private final HintLog hints;
  private final List<Execution> executions = new ArrayList<>();
  private final Map<Integer, Rpc> lastAttempts = new HashMap<>(); // by operation

  MisdirectedResults(HintLog hints) {
    this.hints = hints;
  }

  void onSent(Rpc request) {
    lastAttempts.put(callOf(request).called.operation(), request);
  }

  void onEvent(RecordedEvent recorded, ClusterFacts facts) {
    switch (recorded.event()) {
      case Executed executed -> executions.add(new Execution(recorded.number(), executed));
      case Event.Returned returned when !facts.latestViolations().isEmpty() ->
          trace(returned.operation());
      case Event.NotLinearizable verdict -> verdict.operations().reversed().forEach(this::trace);
      default -> {}
    }
  }

  private void trace(int operation) {
    Rpc wrong = lastAttempts.get(operation);
    if (wrong == null || wrong.answered().isEmpty() || hints.divergence().isPresent()) {
      return;
    }
    Event.Called call = callOf(wrong).called;
    List<String> reply = JsonValues.of(wrong.replyJson().orElseThrow().text());
    List<Executed> sources =
        executions.stream()
            .filter(it -> it.eventNumber > wrong.delivered().orElse(wrong.start).number())
            .filter(it -> it.eventNumber < wrong.answered().orElseThrow().number())
            .map(Execution::event)
            .filter(it -> it.server() == wrong.to())
            .filter(it -> !reply.isEmpty() && valuesOf(it.result()).equals(reply))
            .toList();
    if (sources.size() != 1) {
      return;
    }
    List<Event.Called> owners = callsBehind(sources.getFirst());
    if (owners.equals(List.of(call))) {
      findEarlierExecution(callOf(wrong), sources.getFirst());
    }
    if (owners.stream().map(Event.Called::text).distinct().count() == 1 && !owners.contains(call)) {
      Event.Called owner = owners.getFirst();

      hints.setDivergence(
          "S%d's reply to client %d's %s equals what doOp() had just returned for %s %s"
              .formatted(
                  wrong.to(),
                  call.client(),
                  OneLine.of(call.text(), MAX_TEXT_LENGTH),
                  owners.size() == 1 && owner.client() == call.client()
                      ? "that client's earlier"
                      : "another call,",
                  OneLine.of(owner.text(), MAX_TEXT_LENGTH)));
    }
  }

  /** A retry can put a request in the log twice, and then its reply may be the second result. */
  private void findEarlierExecution(Call call, Executed last) {
    List<String> request = valuesOf(last.request());
    executions.stream()
        .filter(it -> it.eventNumber > call.start.number())
        .map(Execution::event)
        .filter(it -> it.server() == last.server() && it.index() > 0 && it.index() < last.index())
        .filter(it -> valuesOf(it.request()).equals(request))
        .filter(it -> !valuesOf(it.result()).equals(valuesOf(last.result())))
        .findFirst()
        .ifPresent(first ->
            hints.setDivergence(
                "doOp() ran client %d's request more than once on S%d: entry %d returned %s, and entry %d returned %s"
                    .formatted(
                        call.called.client(),
                        last.server(),
                        first.index(),
                        CommandReader.describe(first.result()),
                        last.index(),
                        CommandReader.describe(last.result()))));
  }

  /** The calls with the longest request that the command contains, since a Put has a Get's key. */
  private List<Event.Called> callsBehind(Executed executed) {
    List<String> command = valuesOf(executed.request());
    Map<Integer, List<Event.Called>> byLength = new HashMap<>();
    for (Rpc attempt : lastAttempts.values()) {
      List<String> request = JsonValues.of(attempt.sent.request().text());
      List<String> unmatched = new ArrayList<>(command);
      if (!request.isEmpty() && request.stream().allMatch(unmatched::remove)) {
        byLength
            .computeIfAbsent(request.size(), _ -> new ArrayList<>())
            .add(callOf(attempt).called);
      }
    }
    return byLength.keySet().stream()
        .max(Comparator.naturalOrder())
        .map(byLength::get)
        .orElse(List.of());
  }

  private static List<String> valuesOf(@Nullable Object object) {
    return JsonValues.of(CommandReader.json(object));
  }

  private static Call callOf(Rpc attempt) {
    return attempt.calls.getLast();
  }
}
