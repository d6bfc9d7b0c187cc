package labkit.timeline.service;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.RecordValue;
import labkit.events.RecordedEvent;
import labkit.events.Request;
import labkit.events.Response;
import labkit.events.Response.Code;
import labkit.index.Call;
import labkit.index.Rpc;
import labkit.index.RunIndex;
import labkit.messages.MessageFields;
import labkit.messages.StandardRequests;
import org.jspecify.annotations.Nullable;

/** One delivery of a request to a server: a clerk's RPC, or a test's call of submit(). */
final class Attempt {
  final Call call;
  final Request request;
  final int server;
  final RecordedEvent delivered;

  /** Empty for a call of submit(). */
  final Optional<Rpc> rpc;

  /** When the server replied or crashed; null if it did neither. */
  final @Nullable RecordedEvent ended;

  /** The server's result, for an RPC whose reply is readable. */
  final @Nullable Response result;

  /** Whether the server replied with a result, rather than turning the request down. */
  final boolean hasResult;

  /** Its log entry if {@link #isMatched}, and otherwise all that it may have become. */
  final List<LoggedRequest> candidates = new ArrayList<>(1);

  boolean isMatched;

  /** Whether a violation blames its reply. */
  boolean isWrong;

  private Attempt(Call call, Request request, Optional<Rpc> rpc, RunIndex index) {
    this.call = call;
    this.request = request;
    this.rpc = rpc;
    server = rpc.map(Rpc::to).or(call.called::target).orElseThrow();
    delivered = rpc.flatMap(Rpc::delivered).orElse(call.start);
    ended =
        rpc.map(Rpc::answered)
            .orElseGet(call::end)
            .or(() ->
                index.lifetimesOf(server).stream()
                    .flatMap(it -> it.end().stream())
                    .filter(crash -> crash.number() > delivered.number())
                    .findFirst())
            .orElse(null);
    result = rpc.flatMap(Rpc::replyJson).flatMap(this::resultIn).orElse(null);
    hasResult =
        result != null || rpc.map(this::endedCall).orElse(call.hasAnswer(Event.Answer.DONE));
  }

  /** The attempts that reached a server, in the order in which they did. */
  static List<Attempt> allOf(RunIndex index, RequestReader reader) {
    List<Attempt> attempts = new ArrayList<>();
    for (Rpc rpc : index.rpcs()) {
      if (rpc.call().isPresent() && rpc.delivered().isPresent()) {
        reader
            .onlyRequestIn(rpc.sent)
            .ifPresent(
                it -> attempts.add(new Attempt(rpc.call().get(), it, Optional.of(rpc), index)));
      }
    }
    for (Call call : index.calls()) {
      if (call.called.request() instanceof RecordValue request) {
        attempts.add(new Attempt(call, request, Optional.empty(), index));
      }
    }
    attempts.sort(Comparator.comparingLong(it -> it.delivered.number()));
    return attempts;
  }

  private Optional<Response> resultIn(MessageJson reply) {
    return StandardRequests.readReply(MessageFields.of(reply), request)
        .filter(it ->
            it instanceof Code code
                ? List.of(Code.OK, Code.ERR_VERSION, Code.ERR_NO_KEY).contains(code)
                : !reply.isTruncated());
  }

  /** A reply in a custom format counts as a result if the clerk returned after it. */
  private boolean endedCall(Rpc own) {
    return call.end().filter(it -> it.event() instanceof Event.Returned).isPresent()
        && own.answered().isPresent()
        && !own.isRejected()
        && call.isLastReplied(own);
  }

  long endNumber() {
    return ended == null ? Long.MAX_VALUE : ended.number();
  }
}
