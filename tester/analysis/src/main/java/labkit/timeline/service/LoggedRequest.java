package labkit.timeline.service;

import java.util.Optional;
import labkit.events.Request;
import labkit.events.Response;
import labkit.messages.ServiceModel.Effect;
import labkit.timeline.ClientCall;
import org.jspecify.annotations.Nullable;

/** A request in a log entry. A service that batches its requests has several in one entry. */
public final class LoggedRequest {

  private final Entry entry;
  private final Request request;

  @Nullable Effect effect;
  @Nullable Attempt attempt;
  @Nullable ClientCall call;

  LoggedRequest(Entry entry, Request request) {
    this.entry = entry;
    this.request = request;
  }

  public Entry entry() {
    return entry;
  }

  public Request request() {
    return request;
  }

  /** Empty if the entry was never applied, or if some entry before it is unknown. */
  public Optional<Effect> effect() {
    return Optional.ofNullable(effect);
  }

  /** The call that it came from; empty if several calls could be its source. */
  public Optional<ClientCall> call() {
    return Optional.ofNullable(call);
  }

  boolean hasResult(Response result) {
    return effect != null && effect.result().equals(result);
  }

  /**
   * Overridden because all identity hashes are 1 in a simulating JVM, which would make lookups
   * linear.
   */
  @Override
  public int hashCode() {
    return entry.index();
  }
}
