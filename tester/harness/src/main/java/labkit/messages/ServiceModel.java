package labkit.messages;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.events.KvOperation;
import labkit.events.RecordValue;
import labkit.events.Request;
import labkit.events.Response;
import labkit.events.Response.Code;

/**
 * What a correct service does with each request: the key/value store, and the counter and the
 * ledger that Lab 4A's tests replicate.
 */
public final class ServiceModel {

  /**
   * What executing a request does in a correct service.
   *
   * @param newVersion the key's version afterward, or Lab 4A's count of operations
   */
  public record Effect(Response result, long newVersion) {
    static final long UNCHANGED = 0;

    public boolean isWrite() {
      return newVersion != UNCHANGED;
    }
  }

  static final Set<String> COUNTER_REQUESTS = Set.of("Inc", "Null", "Dec");

  private final Map<String, Response.Found> store = new HashMap<>();
  private long count;

  /** A Put needs a matching version, and version 0 creates a key. */
  public Response execute(KvOperation operation) {
    Response.Found current = store.get(operation.key());
    if (!operation.isPut()) {
      return current == null ? Code.ERR_NO_KEY : current;
    }
    if (operation.version() != (current == null ? 0 : current.version())) {
      return current == null ? Code.ERR_NO_KEY : Code.ERR_VERSION;
    }
    store.put(operation.key(), new Response.Found(operation.value(), operation.version() + 1));
    return Code.OK;
  }

  /** Executes any request. Returns empty for an operation of some other service. */
  public Optional<Effect> apply(Request request) {
    return Optional.ofNullable(
        switch (request) {
          case KvOperation operation -> {
            Response result = execute(operation);
            yield new Effect(
                result, result.equals(Code.OK) ? operation.version() + 1 : Effect.UNCHANGED);
          }
          case RecordValue(String type, Map<String, String> fields) ->
              switch (type) {
                case "Inc" -> counted("IncRep", fields, "n");
                case "LedgerAdd" -> counted("Added", fields, "place");
                case "Null" -> new Effect(new RecordValue("NullRep", fields), Effect.UNCHANGED);
                default -> null;
              };
          default -> null;
        });
  }

  private Effect counted(String resultType, Map<String, String> fields, String countField) {
    Map<String, String> result = new HashMap<>(fields);
    result.put(countField, Long.toString(++count));
    return new Effect(new RecordValue(resultType, result), count);
  }

  /** The counter or ledger operation that gives results like this one, if any. */
  public static Optional<Request> requestWithResult(Response result) {
    if (!(result instanceof RecordValue(String type, Map<String, String> fields))) {
      return Optional.empty();
    }
    return Optional.ofNullable(
        switch (type) {
          case "IncRep" -> new RecordValue("Inc", Map.of());
          case "NullRep" -> new RecordValue("Null", Map.of());
          case "Added" ->
              new RecordValue("LedgerAdd", Map.of("number", fields.getOrDefault("number", "")));
          default -> null;
        });
  }
}
