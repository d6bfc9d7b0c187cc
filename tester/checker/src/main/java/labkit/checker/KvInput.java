package labkit.checker;

import java.util.Optional;
import labkit.events.OperationText;

/** A request of a clerk to the key/value service. */
public sealed interface KvInput {

  /** The key to read or write. */
  String key();

  /** The request and its answer in words; empty if there was none. */
  default String describe(Optional<KvOutput> answer) {
    String request =
        switch (this) {
          case Get _ -> "Get";
          case Put(String _, String value, long version) ->
              "Put(" + OperationText.quoted(value) + ", version " + version + ")";
        };
    return request + " -> " + answer.map(KvOutput::describe).orElse("no answer");
  }

  /** Asks for the value and the version of a key. */
  record Get(String key) implements KvInput {}

  /**
   * Asks to store a value if the key has this version.
   *
   * @param version the version that the key must have; 0: the key must not exist
   */
  record Put(String key, String value, long version) implements KvInput {}
}
