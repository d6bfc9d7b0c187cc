package labkit.checker;

import labkit.events.OperationText;

/** An answer that a clerk returns. */
public sealed interface KvOutput {

  /** The answer in words. */
  default String describe() {
    return switch (this) {
      case Found(String value, long version) -> OperationText.value(value, version);
      case Stored _ -> "OK";
      case NoKey _ -> "ErrNoKey";
      case WrongVersion _ -> "ErrVersion";
      case Maybe _ -> "ErrMaybe";
    };
  }

  /** OK to a Get: the value and the version. */
  record Found(String value, long version) implements KvOutput {}

  /** OK to a Put. */
  record Stored() implements KvOutput {}

  /** ErrNoKey: the key did not exist. A Put was not executed. */
  record NoKey() implements KvOutput {}

  /** ErrVersion to a Put: the key had another version. The Put was not executed. */
  record WrongVersion() implements KvOutput {}

  /**
   * ErrMaybe to a Put: a later send of the Put was refused, so it is unknown whether an earlier
   * send was executed.
   */
  record Maybe() implements KvOutput {}
}
