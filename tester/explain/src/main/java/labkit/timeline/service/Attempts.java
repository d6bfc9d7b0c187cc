package labkit.timeline.service;

import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.RecordValue;
import labkit.events.RecordedEvent;
import labkit.events.Request;
import labkit.events.Response;
import labkit.events.Response.Code;
import labkit.messages.MessageFields;
import labkit.messages.StandardRequests;
import labkit.timeline.ClientCall;
import labkit.timeline.RecordedRpc;
import labkit.timeline.Timeline;

/** Collects the {@link Attempt}s of a run. */
final class Attempts {

  private record Sending(Caller client, String json) {}

  private final RequestReader reader;
  private final List<Attempt> attempts = new ArrayList<>();

  /** A clerk's retries have the same JSON, so each is parsed once. */
  private final Map<String, List<Request>> parsed = new HashMap<>();

  private Attempts(RequestReader reader) {
    this.reader = reader;
  }

  /** The attempts that reached a server, in the order in which they did. */
  static List<Attempt> of(Timeline timeline, RequestReader reader) {
    Attempts all = new Attempts(reader);
    timeline.calls().forEach(all::addAttemptsOf);
    all.addCopies(timeline);
    List<RecordedEvent> crashes = timeline.entriesOf(Event.Crashed.class).toList();
    all.attempts.stream().filter(it -> it.ended == null).forEach(it -> endAtCrash(it, crashes));
    all.attempts.sort(Comparator.comparingLong(it -> it.delivered.number()));
    return all.attempts;
  }

  private void addAttemptsOf(ClientCall call) {
    for (RecordedRpc rpc : call.rpcs()) {
      rpc.delivered().ifPresent(it -> add(call, rpc, it));
    }
    if (call.called.request() instanceof RecordValue request) {
      Attempt submit = new Attempt(call, request, call.start, Optional.empty());
      submit.ended = call.end().orElse(null);
      submit.hasResult = call.hasAnswer(Event.Answer.DONE);
      attempts.add(submit);
    }
  }

  /** A late or duplicate request belongs to the last call that sent the same one. */
  private void addCopies(Timeline timeline) {
    Map<Sending, ClientCall> latestCalls = new HashMap<>();
    for (RecordedEvent entry : timeline.entries()) {
      if (entry.event() instanceof Event.Sent sent) {
        Optional<ClientCall> call = timeline.rpcs().of(sent).flatMap(RecordedRpc::call);
        call.ifPresent(it -> latestCalls.put(new Sending(sent.from(), sent.request().text()), it));
      } else if (entry.event() instanceof Event.Redelivered(Event.Sent copy)) {
        Optional.ofNullable(latestCalls.get(new Sending(copy.from(), copy.request().text())))
            .ifPresent(it -> add(it, timeline.rpcs().of(copy).orElseThrow(), entry));
      }
    }
  }

  private void add(ClientCall call, RecordedRpc rpc, RecordedEvent delivered) {
    List<Request> requests = requestsIn(rpc.sent());
    if (requests.size() != 1) {
      return;
    }
    Attempt attempt = new Attempt(call, requests.getFirst(), delivered, Optional.of(rpc));
    attempt.ended = rpc.answered().orElse(null);
    attempt.result = rpc.replyPayload().flatMap(it -> resultIn(it, attempt.request)).orElse(null);
    // A reply in a custom format counts as a result if the clerk returned after it.
    boolean hasReturned = call.end().filter(it -> it.event() instanceof Event.Returned).isPresent();
    attempt.hasResult =
        attempt.result != null
            || (hasReturned
                && attempt.ended != null
                && !rpc.isRejected()
                && call.isLastReplied(rpc));
    attempts.add(attempt);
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

  private static Optional<Response> resultIn(MessageJson reply, Request request) {
    return StandardRequests.readReply(MessageFields.of(reply), request)
        .filter(it ->
            it instanceof Code code
                ? List.of(Code.OK, Code.ERR_VERSION, Code.ERR_NO_KEY).contains(code)
                : !reply.isTruncated());
  }

  private static void endAtCrash(Attempt attempt, List<RecordedEvent> crashes) {
    attempt.ended =
        crashes.stream()
            .filter(it -> it.number() > attempt.delivered.number())
            .filter(it -> it.event().equals(new Event.Crashed(attempt.server)))
            .findFirst()
            .orElse(null);
  }
}
