package labkit.timeline.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.events.RecordedEvent;
import labkit.events.Request;
import labkit.events.Response;
import labkit.timeline.ClientCall;
import labkit.timeline.RecordedRpc;
import org.jspecify.annotations.Nullable;

/** One delivery of a request to a server: a clerk's RPC, or a test's call of submit(). */
final class Attempt {

  final ClientCall call;
  final int server;
  final RecordedEvent delivered;

  /** Empty for a call of submit(). */
  final Optional<RecordedRpc> rpc;

  final Request request;

  /** When the server replied or crashed; null if it did neither. */
  @Nullable RecordedEvent ended;

  /** Whether the server replied with a result, rather than turning the request down. */
  boolean hasResult;

  /** That result, for an RPC whose reply is readable. */
  @Nullable Response result;

  /** Its log entry if {@link #isMatched}, and otherwise all that it may have become. */
  final List<LoggedRequest> candidates = new ArrayList<>(1);

  boolean isMatched;

  /** Whether a {@link Finding} blames its reply. */
  boolean isWrong;

  Attempt(ClientCall call, Request request, RecordedEvent delivered, Optional<RecordedRpc> rpc) {
    this.call = call;
    this.request = request;
    this.delivered = delivered;
    this.rpc = rpc;
    server = rpc.map(it -> it.sent().to()).or(call.called::target).orElseThrow();
  }

  long endNumber() {
    return ended == null ? Long.MAX_VALUE : ended.number();
  }
}
