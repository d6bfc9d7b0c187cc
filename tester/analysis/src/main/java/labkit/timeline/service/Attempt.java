package labkit.timeline.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.events.RecordedEvent;
import labkit.events.Request;
import labkit.events.Response;
import labkit.timeline.RecordedRpc;
import org.jspecify.annotations.Nullable;

/** One delivery of a request to a server: a clerk's RPC, or a test's call of submit(). */
public final class Attempt {

  /** The number of a copy that the network delivered late or twice. */
  static final int COPY = 0;

  final int operation;
  final int number;
  final int server;
  final Request request;
  final RecordedEvent delivered;
  private final @Nullable RecordedRpc rpc;

  /** When the server replied or crashed; null if it did neither. */
  @Nullable RecordedEvent ended;

  /** Whether the server replied with a result, rather than turning the request down. */
  boolean hasResult;

  /** That result; null if it is unreadable. */
  @Nullable Response result;

  /** The entries that it may have become. */
  final List<LoggedRequest> candidates = new ArrayList<>(1);

  boolean isMatched;

  Attempt(
      int operation,
      int number,
      int server,
      Request request,
      RecordedEvent delivered,
      @Nullable RecordedRpc rpc) {
    this.operation = operation;
    this.number = number;
    this.server = server;
    this.request = request;
    this.delivered = delivered;
    this.rpc = rpc;
  }

  /** The position of its operation in call order. */
  public int operation() {
    return operation;
  }

  public int server() {
    return server;
  }

  public boolean isCopy() {
    return number == COPY;
  }

  public long deliveredMicros() {
    return delivered.micros();
  }

  /** Empty for a call of submit(). */
  public Optional<RecordedRpc> rpc() {
    return Optional.ofNullable(rpc);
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
