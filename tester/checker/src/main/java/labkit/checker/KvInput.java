package labkit.checker;

import java.util.Optional;
import labkit.events.OperationText;

/** A client's request to the key/value service. */
public sealed interface KvInput {

  String key();

  /** Describes the request and its answer, which is empty while the operation is pending. */
  default String describe(Optional<KvOutput> answer) {
    String request =
        switch (this) {
          case Get _ -> "Get";
          case Put(String _, String value, long version) ->
              "Put(" + OperationText.quoted(value) + ", version " + version + ")";
        };
    return request + " -> " + answer.map(KvOutput::describe).orElse("no answer");
  }

  /** Reads a key's value and version. */
  record Get(String key) implements KvInput {}

  /** Stores a value if the key has this version. Version 0 means that the key must not exist. */
  record Put(String key, String value, long version) implements KvInput {}
}
