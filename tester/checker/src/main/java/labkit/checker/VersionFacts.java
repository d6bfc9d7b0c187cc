package labkit.checker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.checker.KeyOperation.Kind;
import org.jspecify.annotations.Nullable;

/**
 * What the answers about one key prove about each of its versions.
 *
 * <p>Exactly one Put creates each version, so two values for a version, or two acknowledged Puts
 * that create it, are a conflict. Times are checked only if there is no conflict.
 */
final class VersionFacts {

  /** The operations that say most about a version; null if there is no such operation. */
  static final class Version {

    final int number;

    /** A Get that found it. */
    @Nullable KeyOperation seenBy;

    /** The acknowledged Put that created it. */
    @Nullable KeyOperation storedBy;

    /** The first Put to be called that can have created it. Without one it never existed. */
    @Nullable KeyOperation firstPut;

    /** The last operation to be called that found the version before it. */
    @Nullable KeyOperation reader;

    /** The first operation to return whose answer proves that it existed. */
    @Nullable KeyOperation evidence;

    /** The Puts that required it and were refused: each of them found another version. */
    final List<KeyOperation> refused = new ArrayList<>();

    private Version(int number) {
      this.number = number;
    }

    /** The earliest time of its creation; {@link Operation#NEVER} if it never existed. */
    long earliest() {
      if (firstPut == null) {
        return Operation.NEVER;
      }
      return reader == null ? firstPut.call() : Math.max(firstPut.call(), reader.call());
    }

    /** The latest time of its creation. */
    long latest() {
      return evidence == null ? Operation.NEVER : evidence.end();
    }

    /** Whether a Put has the value that Gets found, if there are any. */
    boolean hasValueOf(KeyOperation put) {
      return seenBy == null || seenBy.value().equals(put.value());
    }
  }

  private final List<KeyOperation> operations;

  /** From version 1 on. The last one is the first that no Put can have created. */
  private final List<Version> versions = new ArrayList<>();

  private final Optional<Proof> conflict;

  VersionFacts(List<KeyOperation> operations) {
    this.operations = operations;
    long puts = operations.stream().filter(KeyOperation::isPut).count();
    for (int number = 1; number <= puts + 1; number++) {
      versions.add(new Version(number));
    }
    conflict = findConflict();
    operations.forEach(this::noteCreator);
    Version last = versions.stream().filter(it -> it.firstPut == null).findFirst().orElseThrow();
    versions.subList(last.number, versions.size()).clear();
    operations.forEach(this::noteTimes);
  }

  List<KeyOperation> operations() {
    return operations;
  }

  List<Version> versions() {
    return versions;
  }

  /** Answers that are impossible at any time, either alone or in combination. */
  Optional<Proof> conflict() {
    return conflict;
  }

  boolean isLinearizable() {
    return conflict.isEmpty() && CreationTimes.contradiction(versions).isEmpty();
  }

  /** The version with this number; null if there are too few Puts for it. */
  private @Nullable Version version(long number) {
    return number >= 1 && number <= versions.size() ? versions.get((int) number - 1) : null;
  }

  private Optional<Proof> findConflict() {
    for (KeyOperation operation : operations) {
      Proof found =
          switch (operation.kind()) {
            case IMPOSSIBLE ->
                Proof.of(KeyViolationKind.IMPOSSIBLE_ANSWER, operation.whyImpossible(), operation);
            case GET_FOUND -> noteSeen(operation, version(operation.version()));
            case PUT_STORED -> noteStored(operation, version(operation.version() + 1));
            case GET_NO_KEY, GET_PENDING, PUT_NO_KEY, PUT_REFUSED, PUT_MAYBE, PUT_PENDING -> null;
          };
      if (found != null) {
        return Optional.of(found);
      }
    }
    return Optional.empty();
  }

  private static @Nullable Proof noteSeen(KeyOperation get, @Nullable Version version) {
    if (version == null) {
      return null;
    }
    if (version.seenBy != null && !version.hasValueOf(get)) {
      String why = "two Gets returned version %d with different values".formatted(get.version());
      return Proof.of(KeyViolationKind.TWO_VALUES, why, version.seenBy, get);
    }
    version.seenBy = get;
    return wrongValue(version);
  }

  private static @Nullable Proof noteStored(KeyOperation put, @Nullable Version version) {
    if (version == null) {
      return null;
    }
    if (version.storedBy != null) {
      String why =
          "two Puts with version %d both succeeded, but only one Put can succeed per version"
              .formatted(put.version());
      return Proof.of(KeyViolationKind.LOST_UPDATE, why, version.storedBy, put);
    }
    version.storedBy = put;
    return wrongValue(version);
  }

  private static @Nullable Proof wrongValue(Version version) {
    if (version.storedBy == null
        || version.seenBy == null
        || version.hasValueOf(version.storedBy)) {
      return null;
    }
    String why =
        ("a Get returned version %d with a different value from the Put that created"
                + " that version")
            .formatted(version.number);
    return Proof.of(KeyViolationKind.WRONG_VALUE, why, version.storedBy, version.seenBy);
  }

  /**
   * If an acknowledged Put created a version, no other one did. Else each Put can have created it
   * that has an unknown outcome and the value that was seen.
   */
  private void noteCreator(KeyOperation put) {
    Version next = version(put.version() + 1);
    if (next == null) {
      return;
    }
    boolean isUnknown = put.kind() == Kind.PUT_MAYBE || put.kind() == Kind.PUT_PENDING;
    boolean mayHaveCreated =
        put.kind() == Kind.PUT_STORED
            || (isUnknown && next.storedBy == null && next.hasValueOf(put));
    if (mayHaveCreated && (next.firstPut == null || put.call() < next.firstPut.call())) {
      next.firstPut = put;
    }
  }

  private void noteTimes(KeyOperation operation) {
    Version proven = version(Math.min(operation.provenVersion(), versions.size()));
    if (proven != null && operation.end() < proven.latest()) {
      proven.evidence = operation;
    }
    switch (operation.kind()) {
      case GET_FOUND -> noteReader(operation, version(operation.version() + 1));
      case GET_NO_KEY, PUT_NO_KEY -> noteReader(operation, version(1));
      // For versions below the limit, provenVersion() already tells that another version existed.
      case PUT_REFUSED -> noteRefused(operation, 2);
      case PUT_MAYBE -> noteRefused(operation, 1);
      case PUT_STORED, PUT_PENDING, GET_PENDING, IMPOSSIBLE -> {}
    }
  }

  private static void noteReader(KeyOperation reader, @Nullable Version notFound) {
    if (notFound != null) {
      notFound.reader = KeyOperation.calledLater(notFound.reader, reader);
    }
  }

  private void noteRefused(KeyOperation put, int lowest) {
    Version required = version(put.version());
    if (required != null && required.number >= lowest) {
      required.refused.add(put);
    }
  }
}
