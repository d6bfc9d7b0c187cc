package labkit.monitors.facts;

import java.util.Optional;
import labkit.events.Event;
import labkit.events.OperationText;
import labkit.timeline.MessageFields;

/** A Get or a Put of a new value. */
public record KvOperation(boolean isPut, String key, String value, long version) {

  static KvOperation get(String key) {
    return new KvOperation(false, key, "", 0);
  }

  static KvOperation put(String key, String value, long version) {
    return new KvOperation(true, key, value, version);
  }

  /** The operation that a request to a server asks for; empty if it is neither Get nor Put. */
  public static Optional<KvOperation> of(Event.Sent request) {
    boolean isPut = request.method().endsWith(".put");
    if (!isPut && !request.method().endsWith(".get")) {
      return Optional.empty();
    }
    MessageFields fields = MessageFields.of(request.request());
    Optional<String> key = fields.text("key");
    if (!isPut) {
      return key.map(KvOperation::get);
    }
    String value = fields.text("value").orElse("");
    long version = fields.largeNumber("version");
    return version < 0 ? Optional.empty() : key.map(at -> put(at, value, version));
  }

  // Faster than a record's own hashCode, which matters because every operation is hashed.
  @Override
  public int hashCode() {
    return (31 * key.hashCode() + value.hashCode()) * 31 + (int) version;
  }

  /**
   * The operation exactly as the clients' history shows it, by which a call and its requests are
   * compared.
   */
  public String shown() {
    return isPut ? OperationText.put(key, value, version) : OperationText.get(key);
  }
}
