package labkit.monitors.facts;

import java.util.HashMap;
import java.util.Map;
import labkit.events.OperationText;

/** A model of the key/value store. A Put needs a matching version, and version 0 creates a key. */
public final class KvModelState {

  public static final String ERR_VERSION = "ErrVersion";
  public static final String ERR_NO_KEY = "ErrNoKey";
  public static final String OK = "OK";

  private record Versioned(String value, long version) {}

  private final Map<String, Versioned> store = new HashMap<>();

  /** Returns OK, an error code, or a Get's {@link #foundResult}. */
  public String execute(KvOperation operation) {
    Versioned current = store.get(operation.key());
    if (!operation.isPut()) {
      return current == null
          ? ERR_NO_KEY
          : foundResult(current.value, String.valueOf(current.version));
    }
    if (current == null && operation.version() != 0) {
      return ERR_NO_KEY;
    }
    if (current != null && current.version != operation.version()) {
      return ERR_VERSION;
    }
    store.put(operation.key(), new Versioned(operation.value(), operation.version() + 1));
    return OK;
  }

  /** Whether the result is a {@link #foundResult}, the only kind that starts with a quote. */
  public static boolean isFound(String result) {
    return result.startsWith("\"");
  }

  /** Formats the result of a Get whose key exists. */
  public static String foundResult(String value, String version) {
    return "%s, version %s".formatted(OperationText.quoted(value), version);
  }
}
