package labkit.monitors.clients;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.events.Counted;
import labkit.events.Event;
import labkit.events.OperationText;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.LogCommand;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.ServerFacts;
import org.apache.commons.lang3.StringUtils;

/** What a clerk of Lab 4B and a submit of Lab 4A return. */
public final class ClerkRules {

  private ClerkRules() {}

  /**
   * A clerk returns the true outcome: OK only if the Put was executed, ErrVersion only if it was
   * not, and ErrMaybe only if the Put was sent more than once, by the clerk or by a server. A Get
   * returns nothing older than a Put that had returned before the Get was called.
   *
   * <p>Does not catch answers that are wrong only in combination: the linearizability checker does.
   * Does not judge ErrVersion for identical Puts, or if the network duplicates requests.
   */
  public static final class ClerkAnswers extends Monitor {

    /**
     * A call, the number of its event, and the highest version that its key certainly had before.
     */
    private record Call(Event.Called called, long event, long storedBefore) {}

    private final AppliedOperations operations;
    private final RequestNumbers numbers;
    private final Map<Integer, Call> calls = new HashMap<>();
    private final Map<Integer, Integer> sends = new HashMap<>();

    /** By key: the highest version that a Put is known to have stored. */
    private final Map<String, Long> stored = new HashMap<>();

    /** How often an operation with this text was called. */
    private final Map<String, Integer> times = new HashMap<>();

    public ClerkAnswers(AppliedOperations operations, RequestNumbers numbers) {
      this.operations = operations;
      this.numbers = numbers;
    }

    @Override
    public boolean needsOnlyGroup() {
      return true;
    }

    @Override
    public void event(Event event) {
      switch (event) {
        case Event.Called called when !called.key().isEmpty() -> {
          times.merge(called.what(), 1, Integer::sum);
          sends.put(called.client(), 0);
          calls.put(
              called.operation(),
              new Call(called, facts.event(), stored.getOrDefault(called.key(), 0L)));
        }
        case Event.Sent _ ->
            facts.request().ifPresent(request -> sends.merge(request.client, 1, Integer::sum));
        case Event.Returned returned -> {
          Call call = calls.remove(returned.operation());
          if (call != null && OperationText.isPut(call.called.what())) {
            judgePut(call, returned);
          } else if (call != null) {
            judgeGet(call, returned);
          }
        }
        default -> {}
      }
    }

    private void judgePut(Call call, Event.Returned returned) {
      String put = call.called.what();
      int sent = sends.getOrDefault(call.called.client(), 0);
      boolean isExecuted = operations.isExecuted(put);
      switch (returned.answer()) {
        case DONE -> {
          stored.merge(call.called.key(), OperationText.versionIn(put) + 1, Math::max);
          if (!isExecuted && operations.knowsPuts()) {
            wrong(Evidence.of(ViolationKind.UNEXECUTED_PUT_RETURNED_OK)).because("%s", shown(call));
          }
        }
        case REFUSED -> {
          if (isExecuted && times.getOrDefault(put, 0) == 1 && !facts.isDuplicating) {
            refusedAfterExecution(call, returned.what(), sent);
          }
        }
        case MAYBE -> {
          if (sent == 1 && !facts.areRequestsPassedOn) {
            wrong(Evidence.of(ViolationKind.ERR_MAYBE_WITHOUT_RETRY)).because("%s", shown(call));
          }
        }
      }
    }

    /**
     * A clerk that has sent a Put again does not know whether it was executed, unless the servers
     * recognize repeated requests. If one has not, that says more than the clerk's answer.
     */
    private void refusedAfterExecution(Call call, String answer, int sent) {
      int client = call.called.client();
      String found = "%s; the clerk had sent it %s".formatted(shown(call), Counted.times(sent));
      String due = "";
      if (sent > 1) {
        due =
            numbers.isNumbering(client)
                ? ", so either the clerk must return ErrMaybe or the servers must deduplicate"
                    + " retries, even across leader changes and snapshots"
                : ", so the clerk must return ErrMaybe";
      }
      Evidence evidence =
          numbers
              .changedAnswer(client)
              .orElse(Evidence.of(ViolationKind.EXECUTED_PUT_RETURNED_ERROR, answer));
      wrong(evidence).because("%s%s", found, due);
    }

    private void judgeGet(Call call, Event.Returned returned) {
      long version =
          switch (returned.answer()) {
            case DONE -> OperationText.versionIn(returned.what());
            case REFUSED -> 0;
            case MAYBE -> Long.MAX_VALUE;
          };
      if (version < call.storedBefore) {
        String found =
            ("%s returned %s, but a Put that created version %d had returned before the"
                    + " Get was called")
                .formatted(shown(call), returned.what(), call.storedBefore);
        // If the server's answer is not what the log gives, that says more than the clerk's answer.
        operations
            .doubtSince(call.event, call.called.client(), call.called.what())
            .ifPresentOrElse(
                doubt -> wrong(doubt).because("%s; %s", doubt.details(), found),
                () -> wrong(Evidence.of(wrongRead(call, returned))).because("%s", found));
      }
    }

    /** Whether a Put can have made what a Get returned: else it is not only old. */
    private boolean wasMade(Call call, Event.Returned returned) {
      return OperationText.putThatCreates(call.called.key(), returned.what())
          .map(times::containsKey)
          .orElse(true);
    }

    private ViolationKind wrongRead(Call call, Event.Returned returned) {
      if (!wasMade(call, returned)) {
        return ViolationKind.GET_RETURNED_WRONG_VERSION;
      }
      return operations.hasPuts && !operations.hasGets
          ? ViolationKind.STALE_READ_BYPASSED_LOG
          : ViolationKind.STALE_READ;
    }

    private static String shown(Call call) {
      return "%s by client %d".formatted(call.called.what(), call.called.client());
    }
  }

  /**
   * In Lab 4A a submit returns the result of doOp for its own operation on this server. For an Inc
   * this is the counter at the operation's place in the log.
   *
   * <p>Judges nothing if the log does not contain the test's own Inc, Null and Dec objects, or if
   * the server crashed since the call. Does not catch the answer of another Inc that was applied in
   * the meantime.
   */
  public static final class CounterAnswers extends Monitor {

    /** A record without fields, as its toString shows it. */
    private static final Pattern REQUEST = Pattern.compile("(\\w+)\\[]");

    private static final List<String> KINDS = List.of("Inc", "Null", "Dec");
    private static final int MOST_SHOWN = 9;

    private record Submitted(String kind, int server, long event) {}

    private record Applied(long event, int value, String kind) {}

    private final Map<Integer, Submitted> calls = new HashMap<>();
    private final Map<Integer, List<Applied>> applied = new HashMap<>();

    private final List<Integer> values = new ArrayList<>(List.of(0));

    private boolean isReadable;

    /** Whether entries have several operations: then nobody knows whose result is whose. */
    private boolean areSeveralInAnEntry;

    @Override
    public boolean needsOnlyGroup() {
      return true;
    }

    @Override
    public void applied(ServerFacts server, int index, LogCommand command) {
      String kind = KINDS.stream().filter(command.types()::contains).findFirst().orElse("");
      isReadable |= !kind.isEmpty();
      areSeveralInAnEntry |=
          KINDS.stream().mapToInt(it -> StringUtils.countMatches(command.text(), it + "[")).sum()
              > 1;
      if (index == values.size()) {
        values.add(values.getLast() + (kind.equals("Inc") ? 1 : 0));
      }
      if (index < values.size() && index > 0) {
        applied
            .computeIfAbsent(server.id, _ -> new ArrayList<>())
            .add(new Applied(facts.event(), values.get(index), kind));
      }
    }

    @Override
    public void event(Event event) {
      switch (event) {
        case Event.Called called ->
            OperationText.asSubmit(called.what())
                .ifPresent(it -> submitted(called.operation(), it));
        case Event.Returned(int operation, Event.Answer answer, String what) -> {
          Submitted call = calls.remove(operation);
          if (call != null && answer == Event.Answer.DONE) {
            judge(call, what);
          }
        }
        default -> {}
      }
    }

    private void submitted(int operation, OperationText.Submit submit) {
      Matcher request = REQUEST.matcher(submit.request());
      if (request.matches()) {
        calls.put(operation, new Submitted(request.group(1), submit.server(), facts.event()));
      }
    }

    private void judge(Submitted call, String answer) {
      ServerFacts server = facts.peer(call.server);
      if (!isReadable || areSeveralInAnEntry || server.crashedAt > call.event) {
        return;
      }
      List<String> due = due(call);
      if (!answer.startsWith(call.kind)) { // IncRep for an Inc
        wrong(headline(server, ViolationKind.SUBMIT_RETURNED_OTHER_RESULT, server.id))
            .because("submit(%s) returned %s", call.kind, answer);
      } else if (due.isEmpty()) {
        wrong(headline(server, ViolationKind.SUBMIT_RETURNED_EARLY, server))
            .because(
                "submit(%s) returned %s, but the server has applied no %s since the call",
                call.kind, answer, call.kind);
      } else if (!due.contains(answer)) {
        List<String> shown = due.subList(0, Math.min(due.size(), MOST_SHOWN));
        wrong(headline(server, ViolationKind.SUBMIT_RETURNED_WRONG_RESULT, server.id))
            .because(
                "submit(%s) returned %s, but the operations applied since the call produce %s",
                call.kind, answer, String.join(", ", shown));
      }
    }

    /** The answers of all operations of this kind that the server has applied since the call. */
    private List<String> due(Submitted call) {
      List<String> due = new ArrayList<>();
      for (Applied at : applied.getOrDefault(call.server, List.of()).reversed()) {
        if (at.event < call.event) {
          break;
        }
        if (at.kind.equals(call.kind)) {
          due.add(call.kind.equals("Inc") ? "IncRep[n=%d]".formatted(at.value) : "NullRep[]");
        }
      }
      return due;
    }
  }
}
