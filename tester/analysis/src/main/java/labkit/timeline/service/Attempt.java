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
public final class Attempt {

  /** The number of a copy that the network delivered late or twice. */
  static final int COPY = 0;

  public final ClientCall call;
  public final int server;
  public final RecordedEvent delivered;

  /** Empty for a call of submit(). */
  public final Optional<RecordedRpc> rpc;

  final int number;
  final Request request;

  /** When the server replied or crashed; null if it did neither. */
  @Nullable RecordedEvent ended;

  /** Whether the server replied with a result, rather than turning the request down. */
  boolean hasResult;

  /** That result, for an RPC whose reply is readable. */
  @Nullable Response result;

  /** The entries that it may have become. */
  final List<LoggedRequest> candidates = new ArrayList<>(1);

  boolean isMatched;
  boolean isWrong;

  Attempt(
      ClientCall call,
      int number,
      Request request,
      RecordedEvent delivered,
      Optional<RecordedRpc> rpc) {
    this.call = call;
    this.number = number;
    this.request = request;
    this.delivered = delivered;
    this.rpc = rpc;
    server = rpc.map(it -> it.sent().to()).or(call.called::target).orElseThrow();
  }

  public boolean isCopy() {
    return number == COPY;
  }

  /** Whether a {@link Finding} blames its reply. */
  public boolean isWrong() {
    return isWrong;
  }

  /** Its log entry if {@link #isMatched}, and otherwise all that it may have become. */
  public List<LoggedRequest> candidates() {
    return candidates;
  }

  public boolean isMatched() {
    return isMatched;
  }

  long endNumber() {
    return ended == null ? Long.MAX_VALUE : ended.number();
  }
}
