package labkit.monitors.clients;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.events.Assumption;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.KvOperation;
import labkit.events.Plurals;
import labkit.events.RecordValue;
import labkit.events.Request;
import labkit.events.Response;
import labkit.events.ViolationKind;
import labkit.messages.ServiceModel;
import labkit.messages.ServiceModel.Effect;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.LogCommand;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.ServerFacts;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.mutable.MutableInt;

/** Invariants on the results that a key/value clerk (client) and Lab 4A's submit() return. */
public final class ClerkRules {

  private ClerkRules() {}

  /**
   * A clerk reports the true outcome: OK only if the Put was executed, ErrVersion only if it was
   * not, and ErrMaybe only if it was sent more than once. A Get reflects every Put that returned
   * before the Get was called.
   *
   * <p>Results that are wrong only in combination are left to the linearizability checker.
   * ErrVersion is not checked for identical Puts.
   */
  public static final class ClerkAnswers extends Monitor implements Monitor.SingleGroup {

    /** A call, when it began, and the version that its key had certainly reached by then. */
    private record Call(
        Event.Called called, KvOperation operation, long eventNumber, long minVersion) {}

    private final AppliedOperations operations;
    private final RequestNumbers requestIds;
    private final Map<Integer, Call> calls = new HashMap<>(); // pending, by operation ID
    private final Map<Integer, MutableInt> sendsByClient = new HashMap<>(); // since its latest call
    private final Map<Integer, String> lastReplyByClient = new HashMap<>(); // likewise
    private final Map<String, Long> confirmedVersions = new HashMap<>(); // by key

    private final Map<KvOperation, Integer> callCounts = new HashMap<>();

    public ClerkAnswers(AppliedOperations operations, RequestNumbers requestIds) {
      this.operations = operations;
      this.requestIds = requestIds;
    }

    @Override
    public void onEvent(Event event) {
      switch (event) {
        case Event.Called called when called.request() instanceof KvOperation operation -> {
          callCounts.merge(operation, 1, Integer::sum);
          sendsByClient.put(called.client(), new MutableInt());
          lastReplyByClient.put(called.client(), "got no reply");
          long minVersion = confirmedVersions.getOrDefault(called.key(), 0L);
          Call call = new Call(called, operation, facts.eventNumber(), minVersion);
          calls.put(called.operation(), call);
        }
        case Event.Returned returned -> {
          Call call = calls.remove(returned.operation());
          if (call != null && call.operation.isPut()) {
            checkPut(call, returned);
          } else if (call != null) {
            checkGet(call, returned);
          }
        }
        default -> {}
      }
    }

    @Override
    public void onClientRequestSent(ClientExchange request) {
      sendsOf(request.client).increment();
    }

    @Override
    public void onClientReplyReceived(ClientExchange request) {
      String reply = StringUtils.defaultIfEmpty(request.replyCode(), "a reply");
      lastReplyByClient.put(request.client, "last got " + reply + " from S" + request.server);
    }

    private MutableInt sendsOf(int client) {
      return sendsByClient.computeIfAbsent(client, _ -> new MutableInt());
    }

    private void checkPut(Call call, Event.Returned returned) {
      KvOperation put = call.operation;
      MutableInt sends = sendsOf(call.called.client());
      int sendCount = sends.intValue();
      boolean isExecuted = operations.isExecuted(put);
      switch (returned.answer()) {
        case DONE -> {
          confirmedVersions.merge(call.called.key(), put.version() + 1, Math::max);
          if (!isExecuted && operations.knowsExecutedPuts()) {
            reportViolation(ViolationKind.UNEXECUTED_PUT_RETURNED_OK)
                .involvingKey(call.called.key())
                .because(
                    "%s; the clerk %s",
                    describe(call), lastReplyByClient.get(call.called.client()));
          }
        }
        case REFUSED -> {
          if (isExecuted && callCounts.getOrDefault(put, 0) == 1) {
            reportExecutedPut(call, returned.text(), sendCount);
          }
        }
        case MAYBE -> {
          if (sendCount == 1 && !facts.areRequestsForwarded()) {
            // A thread that the clerk has started for a retry may send only after the return.
            reportViolation(ViolationKind.ERR_MAYBE_WITHOUT_RETRY)
                .withdrawnIf(() -> sends.intValue() > 1)
                .involvingKey(call.called.key())
                .blamingClerkOf(call.called.client())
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
                ? ", so the clerk must return ErrMaybe unless the servers can recognize every retry,"
                    + " even across leader changes and snapshots"
                : ", so the clerk must return ErrMaybe";
      }
      Evidence evidence =
          requestIds
              .changedReply(client)
              .orElse(Evidence.of(ViolationKind.EXECUTED_PUT_RETURNED_ERROR, errorText))
              .involvingKey(call.called.key());
      if (sendCount > 1 && !requestIds.usesRequestIds(client)) {
        evidence.blamingClerkOf(client);
      }
      if (!facts.mayHaveDuplicates()) {
        reportViolation(evidence).because("%s%s", observation, advice);
      } else if (sendCount > 1) { // the copy that was executed might be the network's
        reportSuspicion(evidence).because("%s%s", observation, advice).harms(Harm.DATA);
      }
    }

    private void checkGet(Call call, Event.Returned returned) {
      boolean isStale =
          returned.response() instanceof Response.Found found
              ? found.version() < call.minVersion
              : returned.answer() == Event.Answer.REFUSED && call.minVersion > 0;
      if (isStale) {
        // A wrong reply from the server is a better explanation than the clerk's result.
        Optional<Evidence> suspect =
            operations.suspectReplySince(call.eventNumber, call.called.client(), call.operation);
        if (suspect.isPresent()) {
          reportViolation(suspect.get());
        } else {
          reportViolation(kindOfWrongRead(call, returned))
              .involvingKey(call.called.key())
              .because(
                  "%s returned %s, but the Put that created version %d finished before the Get began",
                  describe(call), returned.text(), call.minVersion);
        }
      }
    }

    private ViolationKind kindOfWrongRead(Call call, Event.Returned returned) {
      // A result that no Put could have written is worse than stale.
      if (returned.response() instanceof Response.Found(String value, long version)
          && !callCounts.containsKey(KvOperation.put(call.operation.key(), value, version - 1))) {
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
  public static final class CounterAnswers extends Monitor implements Monitor.SingleGroup {

    private static final int MAX_RESULTS_SHOWN = 9;

    private record Submitted(Request request, int server, long eventNumber) {}

    private record Applied(long eventNumber, Request request, Optional<Response> result) {}

    private final Map<Integer, Submitted> calls = new HashMap<>(); // pending, by operation ID
    private final Map<Integer, List<Applied>> applied = new HashMap<>(); // by server
    private final ServiceModel counter = new ServiceModel();

    /** By log index, the result of that entry. */
    private final List<Optional<Response>> results = new ArrayList<>(List.of(Optional.empty()));

    /** Whether an entry has held several operations, whose results cannot be told apart. */
    private boolean isBatched;

    @Override
    public void onApplied(ServerFacts server, int index, LogCommand command) {
      isBatched |= command.requests().size() > 1;
      Optional<Request> request =
          command.requests().stream().filter(RecordValue.class::isInstance).findFirst();
      if (index == results.size()) {
        results.add(request.flatMap(counter::apply).map(Effect::result));
      }
      if (request.isPresent() && index < results.size() && index > 0) {
        applied
            .computeIfAbsent(server.id, _ -> new ArrayList<>())
            .add(new Applied(facts.eventNumber(), request.get(), results.get(index)));
      }
    }

    @Override
    public void onEvent(Event event) {
      if (event instanceof Event.Called called
          && called.request() instanceof RecordValue request
          && request.fields().isEmpty()) {
        calls.put(
            called.operation(),
            new Submitted(request, called.target().orElseThrow(), facts.eventNumber()));
      } else if (event instanceof Event.Returned returned) {
        Submitted call = calls.remove(returned.operation());
        if (call != null && returned.answer() == Event.Answer.DONE) {
          checkResult(call, returned.response());
        }
      }
    }

    private void checkResult(Submitted call, Response result) {
      ServerFacts server = facts.server(call.server);
      if (applied.isEmpty() || isBatched || server.crashEventNumber() > call.eventNumber) {
        return;
      }
      List<Response> expected =
          applied.getOrDefault(call.server, List.of()).reversed().stream()
              .takeWhile(it -> it.eventNumber >= call.eventNumber)
              .filter(it -> it.request.equals(call.request))
              .flatMap(it -> it.result.stream())
              .toList();
      String observation = "submit(%s) returned %s".formatted(call.request, result);
      if (ServiceModel.requestWithResult(result)
          .filter(it -> !it.equals(call.request))
          .isPresent()) {
        reportViolation(ViolationKind.SUBMIT_RETURNED_OTHER_RESULT, server.id)
            .involving(server.id)
            .because("%s", observation);
      } else if (expected.isEmpty()) {
        reportViolation(server, ViolationKind.SUBMIT_RETURNED_EARLY)
            .because(
                "%s, but the server has applied no %s since the call", observation, call.request);
      } else if (!expected.contains(result)) {
        reportViolation(ViolationKind.SUBMIT_RETURNED_WRONG_RESULT, server.id)
            .involving(server.id)
            .because(
                "%s, but the operations applied since the call produce %s",
                observation,
                StringUtils.join(expected.stream().limit(MAX_RESULTS_SHOWN).toList(), ", "));
      }
    }
  }
}
