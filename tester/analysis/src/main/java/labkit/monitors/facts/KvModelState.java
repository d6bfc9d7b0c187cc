package labkit.monitors.facts;

import java.util.HashMap;
import java.util.Map;
import labkit.events.OperationText;

/**
 * Executes Gets and Puts by the rules of the lab: a Put changes a key only if the version matches,
 * and version 0 creates the key.
 */
public final class KvModelState {

  /** The answer to a Put with the wrong version. */
  public static final String ERR_VERSION = "ErrVersion";

  public static final String ERR_NO_KEY = "ErrNoKey";
  public static final String OK = "OK";

  private record Versioned(String value, long version) {}

  private final Map<String, Versioned> store = new HashMap<>();

  public String execute(KvOperation operation) {
    Versioned now = store.get(operation.key());
    if (!operation.isPut()) {
      return now == null ? ERR_NO_KEY : found(now.value, String.valueOf(now.version));
    }
    if (now == null && operation.version() != 0) {
      return ERR_NO_KEY;
    }
    if (now != null && now.version != operation.version()) {
      return ERR_VERSION;
    }
    store.put(operation.key(), new Versioned(operation.value(), operation.version() + 1));
    return OK;
  }

  /** Whether this is the answer to a Get of an existing key. */
  public static boolean isFound(String answer) {
    return answer.startsWith("\"");
  }

  /** The answer to a Get of an existing key. */
  public static String found(String value, String version) {
    return "%s, version %s".formatted(OperationText.quoted(value), version);
  }
}
