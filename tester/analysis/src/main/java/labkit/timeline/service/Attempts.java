package labkit.timeline.service;

import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.RecordValue;
import labkit.events.RecordedEvent;
import labkit.events.Request;
import labkit.events.Response;
import labkit.events.Response.Code;
import labkit.timeline.ClientRequests;
import labkit.timeline.MessageFields;
import labkit.timeline.RecordedRpc;
import labkit.timeline.Timeline;
import labkit.timeline.Timeline.ClientCall;

/** Collects the {@link Attempt}s of a run. */
final class Attempts {

  private record Sending(Caller client, String json) {}

  private final Timeline timeline;
  private final List<ClientCall> calls;
  private final RequestReader reader;
  private final List<Attempt> attempts = new ArrayList<>();
  private final Map<Integer, TreeMap<Long, RecordedEvent>> crashesByServer = new HashMap<>();
  private final Map<Sending, Integer> latestOperations = new HashMap<>();

  /** A clerk's retries have the same JSON, so each is parsed once. */
  private final Map<String, List<Request>> parsed = new HashMap<>();

  private Attempts(Timeline timeline, List<ClientCall> calls, RequestReader reader) {
    this.timeline = timeline;
    this.calls = calls;
    this.reader = reader;
  }

  /** The attempts that reached a server, in the order in which they did. */
  static List<Attempt> of(
      Timeline timeline, List<ClientCall> calls, ClientRequests requests, RequestReader reader) {
    Attempts all = new Attempts(timeline, calls, reader);
    all.addRpcs(requests);
    for (int operation = 0; operation < calls.size(); operation++) {
      all.addIfSubmit(operation);
    }
    all.attempts.forEach(all::endAtCrash);
    all.attempts.sort(Comparator.comparingLong(it -> it.delivered.number()));
    return all.attempts;
  }

  private void addRpcs(ClientRequests requests) {
    int[] counts = new int[calls.size()];
    Map<Integer, RecordedRpc> lastReplied = new HashMap<>(); // by operation
    for (RecordedEvent entry : timeline.entries()) {
      switch (entry.event()) {
        case Event.Crashed(int server) ->
            crashesByServer
                .computeIfAbsent(server, _ -> new TreeMap<>())
                .put(entry.number(), entry);
        case Event.Sent sent when sent.from().server().isEmpty() -> {
          RecordedRpc rpc = timeline.rpcs().get(sent.rpc()).orElseThrow();
          int operation = requests.operationIndexOf(rpc);
          if (operation >= 0) {
            latestOperations.put(new Sending(sent.from(), sent.request().text()), operation);
            add(operation, ++counts[operation], rpc, rpc.delivered());
            rpc.arrived().ifPresent(_ -> lastReplied.put(operation, rpc));
          }
        }
        case Event.Redelivered(Event.Sent copy) when copy.from().server().isEmpty() -> {
          Integer operation = latestOperations.get(new Sending(copy.from(), copy.request().text()));
          if (operation != null) {
            RecordedRpc rpc = timeline.rpcs().get(copy.rpc()).orElseThrow();
            add(operation, Attempt.COPY, rpc, Optional.of(entry));
          }
        }
        default -> {}
      }
    }
    attempts.forEach(it -> readResult(it, lastReplied.get(it.operation) == it.rpc().orElseThrow()));
  }

  private void add(int operation, int number, RecordedRpc rpc, Optional<RecordedEvent> delivered) {
    List<Request> requests = delivered.isEmpty() ? List.of() : requestsIn(rpc.sent());
    if (requests.size() == 1) {
      Attempt attempt =
          new Attempt(
              operation,
              number,
              rpc.sent().to(),
              requests.getFirst(),
              delivered.orElseThrow(),
              rpc);
      attempt.ended = rpc.answered().orElse(null);
      attempts.add(attempt);
    }
  }

  private List<Request> requestsIn(Event.Sent sent) {
    String json = sent.request().text();
    return parsed.computeIfAbsent(
        sent.method() + json,
        _ -> {
          try {
            return reader.read(JsonParser.parseString(json), sent.method());
          } catch (JsonParseException _) {
            return List.of(); // it was truncated
          }
        });
  }

  /** A reply in a custom format counts as a result if the clerk returned after it. */
  private void readResult(Attempt attempt, boolean isLastReply) {
    RecordedRpc rpc = attempt.rpc().orElseThrow();
    attempt.result = rpc.replyPayload().flatMap(it -> resultIn(it, attempt.request)).orElse(null);
    attempt.hasResult =
        attempt.result != null
            || (isLastReply
                && !rpc.isRejected()
                && attempt.ended != null
                && calls.get(attempt.operation).returned().isPresent());
  }

  private static Optional<Response> resultIn(MessageJson reply, Request request) {
    return RequestReader.readReply(MessageFields.of(reply), request)
        .filter(it ->
            it instanceof Code code
                ? List.of(Code.OK, Code.ERR_VERSION, Code.ERR_NO_KEY).contains(code)
                : !reply.isTruncated());
  }

  private void addIfSubmit(int operation) {
    ClientCall call = calls.get(operation);
    if (call.called().request() instanceof RecordValue request) {
      Attempt attempt =
          new Attempt(
              operation, 1, call.called().target().orElseThrow(), request, call.entry(), null);
      call.returned()
          .ifPresent(returned -> {
            attempt.ended = returned.entry();
            attempt.hasResult = returned.event().answer() == Event.Answer.DONE;
            attempt.result = attempt.hasResult ? returned.event().response() : null;
          });
      attempts.add(attempt);
    }
  }

  private void endAtCrash(Attempt attempt) {
    TreeMap<Long, RecordedEvent> crashes = crashesByServer.get(attempt.server);
    if (attempt.ended == null && crashes != null) {
      var crash = crashes.higherEntry(attempt.delivered.number());
      attempt.ended = crash == null ? null : crash.getValue();
    }
  }
}
