package labkit.monitors.clients;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.events.Assumption;
import labkit.events.Event;
import labkit.events.OperationText;
import labkit.events.Plurals;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Listener;
import labkit.monitors.facts.LogCommand;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.ServerFacts;
import org.apache.commons.lang3.StringUtils;

/** Invariants on the results that a key/value clerk (client) and Lab 4A's submit() return. */
public final class ClerkRules {

  private ClerkRules() {}

  public static List<Monitor> createMonitors(
      AppliedOperations operations, RequestNumbers requestIds) {
    return List.of(new ClerkAnswers(operations, requestIds), new CounterAnswers());
  }

  /**
   * A clerk reports the true outcome: OK only if the Put was executed, ErrVersion only if it was
   * not, and ErrMaybe only if it was sent more than once. A Get reflects every Put that returned
   * before the Get was called.
   *
   * <p>Results that are wrong only in combination are left to the linearizability checker.
   * ErrVersion is not checked for identical Puts, or if the network duplicates requests.
   */
  static final class ClerkAnswers extends Monitor
      implements Listener.AnyEvent, Monitor.SingleGroup {

    /** A call, when it began, and the version that its key had certainly reached by then. */
    private record Call(Event.Called called, long eventNumber, long minVersion) {}

    private final AppliedOperations operations;
    private final RequestNumbers requestIds;
    private final Map<Integer, Call> calls = new HashMap<>(); // pending, by operation ID
    private final Map<Integer, Integer> sendCountByClient = new HashMap<>(); // in its latest call
    private final Map<String, Long> confirmedVersions = new HashMap<>(); // by key

    /** How many times each operation was called, by its text. */
    private final Map<String, Integer> callCounts = new HashMap<>();

    ClerkAnswers(AppliedOperations operations, RequestNumbers requestIds) {
      this.operations = operations;
      this.requestIds = requestIds;
    }

    @Override
    public void onEvent(Event event) {
      switch (event) {
        case Event.Called called when !called.key().isEmpty() -> {
          callCounts.merge(called.text(), 1, Integer::sum);
          sendCountByClient.put(called.client(), 0);
          calls.put(
              called.operation(),
              new Call(
                  called, facts.eventNumber(), confirmedVersions.getOrDefault(called.key(), 0L)));
        }
        case Event.Sent _ ->
            facts
                .clientRequest()
                .ifPresent(request -> sendCountByClient.merge(request.client, 1, Integer::sum));
        case Event.Returned returned -> {
          Call call = calls.remove(returned.operation());
          if (call != null && OperationText.isPut(call.called.text())) {
            checkPut(call, returned);
          } else if (call != null) {
            checkGet(call, returned);
          }
        }
        default -> {}
      }
    }

    private void checkPut(Call call, Event.Returned returned) {
      String put = call.called.text();
      int sendCount = sendCountByClient.getOrDefault(call.called.client(), 0);
      boolean isExecuted = operations.isExecuted(put);
      switch (returned.answer()) {
        case DONE -> {
          confirmedVersions.merge(call.called.key(), OperationText.versionIn(put) + 1, Math::max);
          if (!isExecuted && operations.knowsExecutedPuts()) {
            reportViolation(Evidence.of(ViolationKind.UNEXECUTED_PUT_RETURNED_OK))
                .because("%s", describe(call));
          }
        }
        case REFUSED -> {
          if (isExecuted && callCounts.getOrDefault(put, 0) == 1 && !facts.mayHaveDuplicates()) {
            reportExecutedPut(call, returned.text(), sendCount);
          }
        }
        case MAYBE -> {
          if (sendCount == 1 && !facts.areRequestsForwarded()) {
            reportViolation(Evidence.of(ViolationKind.ERR_MAYBE_WITHOUT_RETRY))
                .because("%s", describe(call));
          }
        }
      }
    }

    /**
     * After a retry, a clerk cannot know whether its Put was executed unless the servers
     * deduplicate. If their deduplication failed, that is the better explanation.
     */
    private void reportExecutedPut(Call call, String errorText, int sendCount) {
      int client = call.called.client();
      String observation = "%s was sent %s".formatted(describe(call), Plurals.times(sendCount));
      String advice = "";
      if (sendCount > 1) {
        advice =
            requestIds.usesRequestIds(client)
                ? ", so either the clerk must return ErrMaybe or the servers must deduplicate"
                    + " retries, even across leader changes and snapshots"
                : ", so the clerk must return ErrMaybe";
      }
      Evidence evidence =
          requestIds
              .changedReply(client)
              .orElse(Evidence.of(ViolationKind.EXECUTED_PUT_RETURNED_ERROR, errorText));
      reportViolation(evidence).because("%s%s", observation, advice);
    }

    private void checkGet(Call call, Event.Returned returned) {
      long version =
          switch (returned.answer()) {
            case DONE -> OperationText.versionIn(returned.text());
            case REFUSED -> 0; // no such key
            case MAYBE -> Long.MAX_VALUE; // unknown, so never too old
          };
      if (version < call.minVersion) {
        String observation =
            "%s returned %s, but the Put that created version %d finished before the Get began"
                .formatted(describe(call), returned.text(), call.minVersion);
        // A wrong reply from the server is a better explanation than the clerk's result.
        Optional<Evidence> suspect =
            operations.suspectReplySince(
                call.eventNumber, call.called.client(), call.called.text());
        if (suspect.isPresent()) {
          reportViolation(suspect.get()).because("%s; %s", suspect.get().details(), observation);
        } else {
          reportViolation(Evidence.of(kindOfWrongRead(call, returned))).because("%s", observation);
        }
      }
    }

    private ViolationKind kindOfWrongRead(Call call, Event.Returned returned) {
      // A result that no Put could have written is worse than stale.
      Optional<String> put = OperationText.putThatCreates(call.called.key(), returned.text());
      if (put.isPresent() && !callCounts.containsKey(put.get())) {
        return ViolationKind.GET_RETURNED_WRONG_VERSION;
      }
      // If the log has held Puts but never a Get, Gets must be bypassing the log.
      return operations.hasPuts && !operations.hasGets && facts.assumes(Assumption.LOGGED_READS)
          ? ViolationKind.STALE_READ_BYPASSED_LOG
          : ViolationKind.STALE_READ;
    }

    private static String describe(Call call) {
      return "%s by client %d".formatted(call.called.text(), call.called.client());
    }
  }

  /**
   * In Lab 4A, submit() returns the result of doOp for its own operation. For an Inc, that is the
   * counter's value at the operation's position in the log.
   *
   * <p>Needs the test's Inc, Null and Dec objects in the log, and skips a call during which the
   * server crashed. Misses a result that belongs to a concurrent Inc.
   */
  static final class CounterAnswers extends Monitor
      implements Listener.Applied, Listener.AnyEvent, Monitor.SingleGroup {

    /** Matches the toString() of a record with no fields, such as {@code Inc[]}. */
    private static final Pattern EMPTY_RECORD = Pattern.compile("(\\w+)\\[]");

    /** Record classes in the lab's test sources (rsm.Counter), which the tester cannot import. */
    private static final List<String> OPERATION_TYPES = List.of("Inc", "Null", "Dec");

    private static final int MAX_RESULTS_SHOWN = 9;

    private record Submitted(String kind, int server, long eventNumber) {} // kind: such as Inc

    private record Applied(long eventNumber, int value, String kind) {}

    private final Map<Integer, Submitted> calls = new HashMap<>(); // pending, by operation ID
    private final Map<Integer, List<Applied>> applied = new HashMap<>(); // by server

    /** By log index, the counter's value after that entry. */
    private final List<Integer> counterValues = new ArrayList<>(List.of(0));

    private boolean hasCounterOperations;

    /** Whether an entry has held several operations, whose results cannot be told apart. */
    private boolean isBatched;

    @Override
    public void onApplied(ServerFacts server, int index, LogCommand command) {
      String kind =
          OPERATION_TYPES.stream().filter(command.types()::contains).findFirst().orElse("");
      hasCounterOperations |= !kind.isEmpty();
      int operationCount =
          OPERATION_TYPES.stream()
              .mapToInt(it -> StringUtils.countMatches(command.text(), it + "["))
              .sum();
      isBatched |= operationCount > 1;
      if (index == counterValues.size()) {
        counterValues.add(counterValues.getLast() + (kind.equals("Inc") ? 1 : 0));
      }
      if (index < counterValues.size() && index > 0) {
        applied
            .computeIfAbsent(server.id, _ -> new ArrayList<>())
            .add(new Applied(facts.eventNumber(), counterValues.get(index), kind));
      }
    }

    @Override
    public void onEvent(Event event) {
      switch (event) {
        case Event.Called called ->
            OperationText.asSubmit(called.text()).ifPresent(it -> onSubmit(called.operation(), it));
        case Event.Returned(int operation, Event.Answer answer, String result) -> {
          Submitted call = calls.remove(operation);
          if (call != null && answer == Event.Answer.DONE) {
            checkResult(call, result);
          }
        }
        default -> {}
      }
    }

    private void onSubmit(int operation, OperationText.Submit submit) {
      Matcher request = EMPTY_RECORD.matcher(submit.request());
      if (request.matches()) {
        calls.put(operation, new Submitted(request.group(1), submit.server(), facts.eventNumber()));
      }
    }

    private void checkResult(Submitted call, String result) {
      ServerFacts server = facts.server(call.server);
      if (!hasCounterOperations || isBatched || server.crashEventNumber() > call.eventNumber) {
        return;
      }
      List<String> expected = possibleResults(call);
      if (!result.startsWith(call.kind)) { // an Inc returns an IncRep
        reportViolation(Evidence.of(ViolationKind.SUBMIT_RETURNED_OTHER_RESULT, server.id))
            .involving(server.id)
            .because("submit(%s) returned %s", call.kind, result);
      } else if (expected.isEmpty()) {
        reportViolation(server, ViolationKind.SUBMIT_RETURNED_EARLY)
            .because(
                "submit(%s) returned %s, but the server has applied no %s since the call",
                call.kind, result, call.kind);
      } else if (!expected.contains(result)) {
        List<String> shown = expected.subList(0, Math.min(expected.size(), MAX_RESULTS_SHOWN));
        reportViolation(Evidence.of(ViolationKind.SUBMIT_RETURNED_WRONG_RESULT, server.id))
            .involving(server.id)
            .because(
                "submit(%s) returned %s, but the operations applied since the call produce %s",
                call.kind, result, String.join(", ", shown));
      }
    }

    /** The results of all operations of this kind that the server has applied since the call. */
    private List<String> possibleResults(Submitted call) {
      List<String> expected = new ArrayList<>();
      for (Applied entry : applied.getOrDefault(call.server, List.of()).reversed()) {
        if (entry.eventNumber < call.eventNumber) {
          break;
        }
        if (entry.kind.equals(call.kind)) {
          expected.add(
              call.kind.equals("Inc") ? "IncRep[n=%d]".formatted(entry.value) : "NullRep[]");
        }
      }
      return expected;
    }
  }
}
