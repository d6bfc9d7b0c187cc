package labkit.advice;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.JsonValues;
import labkit.events.ContractEvent.Executed;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.messages.CommandReader;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Monitor;
import org.jspecify.annotations.Nullable;

/**
 * Traces a wrong answer to the result of another operation, or of a second execution. It compares
 * only the values in messages and commands, because a solution chooses their types and field names.
 */
final class MisdirectedResults extends Monitor {

  private static final int MAX_TEXT_LENGTH = 60;

  private record Attempt(Event.Called call, ClientExchange request) {}

  private record Execution(long eventNumber, Executed event) {}

  private final Findings findings;
  private final List<Execution> executions = new ArrayList<>();
  private final Map<Integer, Event.Called> callsByClient = new HashMap<>();

  // By operation.
  private final Map<Integer, Attempt> lastAttempts = new HashMap<>();
  private final Map<Integer, Long> callEventNumbers = new HashMap<>();
  private final Map<Integer, Long> replyEventNumbers = new HashMap<>();

  MisdirectedResults(Findings findings) {
    this.findings = findings;
  }

  @Override
  public void onClientRequestSent(ClientExchange request) {
    Event.Called call = callsByClient.get(request.client);
    if (call != null) {
      lastAttempts.put(call.operation(), new Attempt(call, request));
    }
  }

  @Override
  public void onClientReplySent(ClientExchange request) {
    Optional.ofNullable(callsByClient.get(request.client))
        .map(call -> lastAttempts.get(call.operation()))
        .filter(it -> it.request.equals(request))
        .ifPresent(it -> replyEventNumbers.put(it.call.operation(), facts.eventNumber()));
  }

  @Override
  public void onEvent(Event event) {
    switch (event) {
      case Event.Called called -> {
        callsByClient.put(called.client(), called);
        callEventNumbers.put(called.operation(), facts.eventNumber());
      }
      case Executed executed -> executions.add(new Execution(facts.eventNumber(), executed));
      case Event.Returned returned when !facts.latestViolations().isEmpty() ->
          trace(returned.operation());
      case Event.NotLinearizable verdict -> verdict.operations().reversed().forEach(this::trace);
      default -> {}
    }
  }

  private void trace(int operation) {
    Attempt wrong = lastAttempts.get(operation);
    if (wrong == null || findings.divergence().isPresent()) {
      return;
    }
    List<String> reply = JsonValues.of(wrong.request.reply().text());
    List<Executed> sources =
        executions.stream()
            .filter(it -> it.eventNumber > wrong.request.deliveryEventNumber())
            .filter(it -> it.eventNumber < replyEventNumbers.getOrDefault(operation, 0L))
            .map(Execution::event)
            .filter(it -> it.server() == wrong.request.server)
            .filter(it -> !reply.isEmpty() && valuesOf(it.result()).equals(reply))
            .toList();
    if (sources.size() != 1) {
      return;
    }
    List<Event.Called> owners = callsBehind(sources.getFirst());
    if (owners.equals(List.of(wrong.call))) {
      findEarlierExecution(wrong.call, sources.getFirst());
    }
    if (owners.stream().map(Event.Called::text).distinct().count() == 1
        && !owners.contains(wrong.call)) {
      Event.Called owner = owners.getFirst();

      findings.setDivergence(
          "S%d's reply to client %d's %s equals what doOp() had just returned for %s %s"
              .formatted(
                  wrong.request.server,
                  wrong.call.client(),
                  OneLine.of(wrong.call.text(), MAX_TEXT_LENGTH),
                  owners.size() == 1 && owner.client() == wrong.call.client()
                      ? "that client's earlier"
                      : "another call,",
                  OneLine.of(owner.text(), MAX_TEXT_LENGTH)));
    }
  }

  /** A retry can put a request in the log twice, and then its reply may be the second result. */
  private void findEarlierExecution(Event.Called call, Executed last) {
    List<String> request = valuesOf(last.request());
    executions.stream()
        .filter(it -> it.eventNumber > callEventNumbers.getOrDefault(call.operation(), 0L))
        .map(Execution::event)
        .filter(it -> it.server() == last.server() && it.index() > 0 && it.index() < last.index())
        .filter(it -> valuesOf(it.request()).equals(request))
        .filter(it -> !valuesOf(it.result()).equals(valuesOf(last.result())))
        .findFirst()
        .ifPresent(first ->
            findings.setDivergence(
                "doOp() ran client %d's request more than once on S%d: entry %d returned %s, and entry %d returned %s"
                    .formatted(
                        call.client(),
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
    for (Attempt attempt : lastAttempts.values()) {
      List<String> request = JsonValues.of(attempt.request.sent.request().text());
      List<String> unmatched = new ArrayList<>(command);
      if (!request.isEmpty() && request.stream().allMatch(unmatched::remove)) {
        byLength.computeIfAbsent(request.size(), _ -> new ArrayList<>()).add(attempt.call);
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
}
