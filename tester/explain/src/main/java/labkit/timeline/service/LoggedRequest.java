package labkit.timeline.service;

import labkit.events.Request;
import labkit.events.Response;
import labkit.index.Call;
import labkit.messages.ServiceModel.Effect;
import org.jspecify.annotations.Nullable;

/** A request in a log entry. A service that batches its requests has several in one entry. */
final class LoggedRequest {

  final Entry entry;
  final Request request;

  /** Null if the entry was never applied, or if some entry before it is unknown. */
  @Nullable Effect effect;

  @Nullable Attempt attempt;

  /** The call that it came from; null if several calls could be its source. */
  @Nullable Call call;

  LoggedRequest(Entry entry, Request request) {
    this.entry = entry;
    this.request = request;
  }

  boolean hasResult(Response result) {
    return effect != null && effect.result().equals(result);
  }

  /**
   * Overridden because all identity hashes are 1 in a simulating JVM, which would make lookups
   * linear.
   */
  @Override
  @SuppressWarnings("EqualsHashCode")
  public int hashCode() {
    return entry.position.index;
  }
}
