package labkit.checker;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import java.util.Optional;
import labkit.events.OperationText;
import org.apiguardian.api.API;

/** A client's request to the key/value service. */
@API(status = STABLE)
public sealed interface KvInput {

  /** The key that the request reads or writes. */
  String key();

  /**
   * Describes the request and its answer, which is empty while the operation is pending.
   *
   * @hidden
   */
  @API(status = INTERNAL)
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
