package labkit.checker;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import labkit.events.OperationText;
import org.apiguardian.api.API;

/** The result that a clerk returns for an operation. */
@API(status = STABLE)
public sealed interface KvOutput {

  /**
   * Describes the result for a failure report.
   *
   * @hidden
   */
  @API(status = INTERNAL)
  default String describe() {
    return switch (this) {
      case Found(String value, long version) -> OperationText.value(value, version);
      case Stored _ -> "OK";
      case NoKey _ -> "ErrNoKey";
      case WrongVersion _ -> "ErrVersion";
      case Maybe _ -> "ErrMaybe";
    };
  }

  /** A successful Get. */
  record Found(String value, long version) implements KvOutput {}

  /** A successful Put. */
  record Stored() implements KvOutput {}

  /** ErrNoKey: the key did not exist, so a Put was not executed. */
  record NoKey() implements KvOutput {}

  /** ErrVersion: the key had a different version, so the Put was not executed. */
  record WrongVersion() implements KvOutput {}

  /** ErrMaybe: a retry of the Put was rejected, and an earlier attempt may have been executed. */
  record Maybe() implements KvOutput {}
}
