package labkit.checker;

import java.util.List;
import java.util.Optional;
import labkit.checker.KvInput.Get;
import labkit.checker.KvInput.Put;
import labkit.checker.KvOutput.Found;
import labkit.checker.KvOutput.Maybe;
import labkit.checker.KvOutput.NoKey;
import labkit.checker.KvOutput.Stored;
import labkit.checker.KvOutput.WrongVersion;
import org.jspecify.annotations.Nullable;

/**
 * An operation on one key in the form that the exact checker uses, as known at some moment.
 *
 * @param operation the whole operation, including a return after that moment
 * @param kind the request and the answer together
 * @param version the version that a Get found, or that a Put requires
 * @param value the value found or to be stored; empty if none was found
 * @param end the stamp of the return; {@link Operation#NEVER} if pending
 */
record KeyOperation(
    Operation<KvInput, KvOutput> operation,
    Kind kind,
    long version,
    String value,
    long call,
    long end) {

  enum Kind {
    GET_FOUND,
    GET_NO_KEY,
    /** A Get that has not returned, which proves nothing. */
    GET_PENDING,
    PUT_STORED,
    PUT_NO_KEY,
    /** Put, answered ErrVersion. */
    PUT_REFUSED,
    PUT_MAYBE,
    PUT_PENDING,
    /** An answer that is wrong in every state. */
    IMPOSSIBLE
  }

  static KeyOperation of(Operation<KvInput, KvOutput> operation) {
    return of(operation, operation.output());
  }

  private static KeyOperation of(Operation<KvInput, KvOutput> whole, Optional<KvOutput> output) {
    long end = output.isPresent() ? whole.end() : Operation.NEVER;
    if (whole.input() instanceof Put put) {
      Kind kind = output.map(answer -> putKind(put, answer)).orElse(Kind.PUT_PENDING);
      return new KeyOperation(whole, kind, put.version(), put.value(), whole.call(), end);
    }
    Kind kind = output.map(KeyOperation::getKind).orElse(Kind.GET_PENDING);
    return output.orElse(null) instanceof Found(String value, long version)
        ? new KeyOperation(whole, kind, version, value, whole.call(), end)
        : new KeyOperation(whole, kind, 0, "", whole.call(), end);
  }

  /** The operation as known at a moment of the history: pending if it returned later. */
  KeyOperation asOf(long stamp) {
    return end <= stamp ? this : of(operation, Optional.empty());
  }

  /** The one that was called later; the first if both were called at once. */
  static @Nullable KeyOperation calledLater(
      @Nullable KeyOperation first, @Nullable KeyOperation second) {
    return first == null || (second != null && second.call > first.call) ? second : first;
  }

  private static Kind getKind(KvOutput output) {
    return switch (output) {
      case Found(_, long version) -> version > 0 ? Kind.GET_FOUND : Kind.IMPOSSIBLE;
      case NoKey _ -> Kind.GET_NO_KEY;
      case Stored _, WrongVersion _, Maybe _ -> Kind.IMPOSSIBLE;
    };
  }

  private static Kind putKind(Put put, KvOutput output) {
    return switch (output) {
      case Stored _ -> put.version() >= 0 ? Kind.PUT_STORED : Kind.IMPOSSIBLE;
      // A Put with version 0 creates a missing key. If the key exists, the answer is ErrVersion.
      case NoKey _ -> put.version() != 0 ? Kind.PUT_NO_KEY : Kind.IMPOSSIBLE;
      case WrongVersion _ -> Kind.PUT_REFUSED;
      case Maybe _ -> Kind.PUT_MAYBE;
      case Found _ -> Kind.IMPOSSIBLE;
    };
  }

  int id() {
    return operation.id();
  }

  /** Whether it is a Put that is pending or has a possible answer. */
  boolean isPut() {
    return switch (kind) {
      case PUT_STORED, PUT_NO_KEY, PUT_REFUSED, PUT_MAYBE, PUT_PENDING -> true;
      case GET_FOUND, GET_NO_KEY, GET_PENDING, IMPOSSIBLE -> false;
    };
  }

  /** The answer proves that this version or a higher one existed; 0 if it proves nothing. */
  long provenVersion() {
    return switch (kind) {
      case GET_FOUND -> version;
      case PUT_STORED -> version < Long.MAX_VALUE ? version + 1 : version;
      // For a missing key the answer would be ErrNoKey or OK. So the key existed, and if the Put
      // required version 1, the version was higher.
      case PUT_REFUSED -> version == 1 ? 2 : 1;
      case PUT_MAYBE -> version == 0 ? 1 : 0;
      case GET_NO_KEY, PUT_NO_KEY, PUT_PENDING, GET_PENDING, IMPOSSIBLE -> 0;
    };
  }

  /** The reason in words why that version must have existed. */
  String proof() {
    long proven = provenVersion();
    return switch (kind) {
      case GET_FOUND -> "a Get had returned version " + proven;
      case PUT_STORED -> "a successful Put had created version " + proven;
      case PUT_REFUSED, PUT_MAYBE ->
          "a Put had returned " + answer() + ", so version " + proven + " existed";
      case GET_NO_KEY, PUT_NO_KEY, PUT_PENDING, GET_PENDING, IMPOSSIBLE ->
          "version " + proven + " existed";
    };
  }

  /** The answer in words. */
  String answer() {
    return operation.output().orElseThrow().describe();
  }

  /** Why the answer is wrong in every state. */
  String whyImpossible() {
    KvOutput output = operation.output().orElseThrow();
    if (operation.input() instanceof Get) {
      return output instanceof Found
          ? "an existing key always has version 1 or higher"
          : "a Get can never return this";
    }
    return switch (output) {
      case NoKey _ -> "a Put with version 0 either creates the key or returns ErrVersion";
      case Stored _ -> "a key's version is never negative";
      case Found _, WrongVersion _, Maybe _ -> "a Put can never return this";
    };
  }

  /** A Get that found what this Put would have created. */
  Optional<KeyOperation> effectIn(List<KeyOperation> history) {
    return history.stream()
        .filter(get -> get.kind == Kind.GET_FOUND && get.version == version + 1)
        .filter(get -> get.value.equals(value))
        .findFirst();
  }
}
