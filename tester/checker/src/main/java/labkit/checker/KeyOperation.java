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
 * An operation on one key, flattened for the checker, as it was known at some point in the history.
 * Times are stamps, the sequence numbers defined by {@link Operation}.
 *
 * @param operation the original operation, which may have returned after that point
 * @param version the version that a Get found, or that a Put requires; 0 if the Get found none
 * @param value the value that a Get found or a Put writes; empty if the Get found none
 * @param returnStamp {@link Operation#NEVER} if the operation is pending
 */
record KeyOperation(
    Operation<KvInput, KvOutput> operation,
    Kind kind,
    long version,
    String value,
    long callStamp,
    long returnStamp) {

  enum Kind {
    GET_FOUND,
    GET_NO_KEY,
    /** A Get that has not returned, which proves nothing. */
    GET_PENDING,
    PUT_STORED,
    PUT_NO_KEY,
    /** A Put that returned ErrVersion. */
    PUT_REJECTED,
    /** A Put that returned ErrMaybe. */
    PUT_MAYBE,
    PUT_PENDING,
    /** A reply that is wrong whatever the state of the key. */
    IMPOSSIBLE
  }

  static KeyOperation of(Operation<KvInput, KvOutput> operation) {
    return of(operation, operation.output());
  }

  private static KeyOperation of(
      Operation<KvInput, KvOutput> operation, Optional<KvOutput> output) {
    long end = output.isPresent() ? operation.end() : Operation.NEVER;
    if (operation.input() instanceof Put put) {
      Kind kind = output.map(answer -> kindOfPut(put, answer)).orElse(Kind.PUT_PENDING);
      return new KeyOperation(operation, kind, put.version(), put.value(), operation.call(), end);
    }
    Kind kind = output.map(KeyOperation::kindOfGet).orElse(Kind.GET_PENDING);
    return output.orElse(null) instanceof Found(String value, long version)
        ? new KeyOperation(operation, kind, version, value, operation.call(), end)
        : new KeyOperation(operation, kind, 0, "", operation.call(), end);
  }

  /** This operation as it was known at a stamp: pending if it returned later. */
  KeyOperation asOf(long stamp) {
    return returnStamp <= stamp ? this : of(operation, Optional.empty());
  }

  /** Returns whichever was called later, or the first on a tie. Ignores nulls. */
  static @Nullable KeyOperation laterCalled(
      @Nullable KeyOperation first, @Nullable KeyOperation second) {
    return first == null || (second != null && second.callStamp > first.callStamp) ? second : first;
  }

  private static Kind kindOfGet(KvOutput output) {
    return switch (output) {
      case Found(_, long version) -> version > 0 ? Kind.GET_FOUND : Kind.IMPOSSIBLE;
      case NoKey _ -> Kind.GET_NO_KEY;
      case Stored _, WrongVersion _, Maybe _ -> Kind.IMPOSSIBLE;
    };
  }

  private static Kind kindOfPut(Put put, KvOutput output) {
    return switch (output) {
      case Stored _ -> put.version() >= 0 ? Kind.PUT_STORED : Kind.IMPOSSIBLE;
      // A Put with version 0 creates a missing key, and gets ErrVersion for an existing one.
      case NoKey _ -> put.version() != 0 ? Kind.PUT_NO_KEY : Kind.IMPOSSIBLE;
      case WrongVersion _ -> Kind.PUT_REJECTED;
      case Maybe _ -> Kind.PUT_MAYBE;
      case Found _ -> Kind.IMPOSSIBLE;
    };
  }

  int id() {
    return operation.id();
  }

  /** Whether this is a Put whose reply, if it has one, is not {@code IMPOSSIBLE}. */
  boolean isPut() {
    return switch (kind) {
      case PUT_STORED, PUT_NO_KEY, PUT_REJECTED, PUT_MAYBE, PUT_PENDING -> true;
      case GET_FOUND, GET_NO_KEY, GET_PENDING, IMPOSSIBLE -> false;
    };
  }

  /** A version that the key must have reached, given this reply; 0 if the reply proves nothing. */
  long provenVersion() {
    return switch (kind) {
      case GET_FOUND -> version;
      case PUT_STORED -> version < Long.MAX_VALUE ? version + 1 : version;
      // A missing key would have given ErrNoKey or OK, so the key existed. If the Put required
      // version 1, the key's version must have been higher.
      case PUT_REJECTED -> version == 1 ? 2 : 1;
      // ErrMaybe means that a retry was rejected, which for version 0 implies that the key exists.
      case PUT_MAYBE -> version == 0 ? 1 : 0;
      case GET_NO_KEY, PUT_NO_KEY, PUT_PENDING, GET_PENDING, IMPOSSIBLE -> 0;
    };
  }

  /** Explains why {@link #provenVersion} must have existed. */
  String describeEvidence() {
    long proven = provenVersion();
    return switch (kind) {
      case GET_FOUND -> "a Get had returned version " + proven;
      case PUT_STORED -> "a successful Put had created version " + proven;
      case PUT_REJECTED, PUT_MAYBE ->
          "a Put had returned " + describeResult() + ", so version " + proven + " existed";
      case GET_NO_KEY, PUT_NO_KEY, PUT_PENDING, GET_PENDING, IMPOSSIBLE ->
          "version " + proven + " existed";
    };
  }

  String describeResult() {
    return operation.output().orElseThrow().describe();
  }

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

  /** Finds a Get that returned the value and version that this Put would have created. */
  Optional<KeyOperation> findGetThatSawEffect(List<KeyOperation> history) {
    return history.stream()
        .filter(get -> get.kind == Kind.GET_FOUND && get.version == version + 1)
        .filter(get -> get.value.equals(value))
        .findFirst();
  }
}
