package labkit.monitors.facts;

import java.util.Optional;
import labkit.events.Event;
import labkit.events.OperationText;
import labkit.timeline.MessageFields;

/** A Get or a Put. A Get has an empty value and version 0. */
public record KvOperation(boolean isPut, String key, String value, long version) {

  static KvOperation get(String key) {
    return new KvOperation(false, key, "", 0);
  }

  static KvOperation put(String key, String value, long version) {
    return new KvOperation(true, key, value, version);
  }

  /** Parses a client's request; empty unless it is a Get or a Put with the standard fields. */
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
    long version = fields.largeNumber("version"); // negative if missing
    return version < 0 ? Optional.empty() : key.map(name -> put(name, value, version));
  }

  // Faster than the generated hashCode, which matters because every operation is hashed.
  @Override
  public int hashCode() {
    return (31 * key.hashCode() + value.hashCode()) * 31 + (int) version;
  }

  /** Formats the operation as the client history does, so that the two can be matched. */
  public String describe() {
    return isPut ? OperationText.put(key, value, version) : OperationText.get(key);
  }
}
