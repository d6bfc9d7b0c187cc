package labkit.events;

import java.util.List;

/** What a client or a test asks for. The monitors and all reports share these types. */
public sealed interface Request
    permits KvOperation,
        RecordValue,
        Request.Lock,
        Request.Configure,
        Request.MapTask,
        Request.Simple {

  /** The key that it reads or writes; empty unless it is a Get or a Put. */
  default String key() {
    return "";
  }

  default boolean isPut() {
    return false;
  }

  /** Whether this is a Get, a Put or an operation for submit(), which can appear in a log. */
  default boolean isReplicated() {
    return this instanceof KvOperation || this instanceof RecordValue;
  }

  record Lock(boolean isAcquire, String lock) implements Request {}

  /** A shard controller's initConfig() or changeConfigTo(). */
  record Configure(boolean isInitial, List<Integer> groups) implements Request {}

  record MapTask(String file) implements Request {}

  /** The requests whose arguments the kit does not need. */
  enum Simple implements Request {
    INIT_CONTROLLER,
    REDUCE_TASK,
    /** A custom lab's own operation. */
    OTHER
  }
}
