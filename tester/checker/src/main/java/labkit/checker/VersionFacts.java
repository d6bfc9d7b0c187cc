package labkit.checker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.checker.KeyOperation.Kind;
import org.jspecify.annotations.Nullable;

/**
 * What the replies for one key prove about each of its versions.
 *
 * <p>Exactly one Put creates each version, so two values for one version conflict, as do two
 * successful Puts that create it. Times are checked only if there is no such conflict. Times are
 * stamps: sequence numbers, defined by {@link Operation}.
 */
final class VersionFacts {

  /** The operations that constrain a version most tightly. A field is null if there is none. */
  static final class Version {

    final int number;

    /** A Get that returned this version. */
    @Nullable KeyOperation seenBy;

    /** The successful Put that created it. */
    @Nullable KeyOperation storedBy;

    /** Of the Puts that could have created it, the one called first. If null, it never existed. */
    @Nullable KeyOperation firstCandidatePut;

    /** The last-called Get that saw the previous version; for version 1, any ErrNoKey counts. */
    @Nullable KeyOperation previousVersionReader;

    /** Of the operations whose replies prove that this version existed, the first to return. */
    @Nullable KeyOperation evidence;

    /**
     * Puts that expected this version and got ErrVersion or ErrMaybe. One that was called after the
     * version existed proves that the next version exists by the time it returns.
     */
    final List<KeyOperation> rejectedPuts = new ArrayList<>();

    private Version(int number) {
      this.number = number;
    }

    /**
     * The operation whose call is the latest known to precede the version's creation; null if the
     * version never existed.
     */
    @Nullable KeyOperation earliestCreationWitness() {
      return firstCandidatePut == null
          ? null
          : KeyOperation.laterCalled(firstCandidatePut, previousVersionReader);
    }

    /** The earliest possible creation stamp; {@link Operation#NEVER} if it never existed. */
    long earliestCreation() {
      KeyOperation witness = earliestCreationWitness();
      return witness == null ? Operation.NEVER : witness.callStamp();
    }

    /** The latest possible creation stamp; {@link Operation#NEVER} if there is no bound. */
    long latestCreation() {
      return evidence == null ? Operation.NEVER : evidence.returnStamp();
    }

    /** Whether the operation's value is the one that Gets saw; true if no Get saw this version. */
    boolean matchesValueOf(KeyOperation operation) {
      return seenBy == null || seenBy.value().equals(operation.value());
    }
  }

  private final List<KeyOperation> operations;

  /** Starts at version 1, and ends with the first version that no Put could have created. */
  private final List<Version> versions = new ArrayList<>();

  private final Optional<Proof> conflict;

  VersionFacts(List<KeyOperation> operations) {
    this.operations = operations;
    long puts = operations.stream().filter(KeyOperation::isPut).count();
    for (int number = 1; number <= puts + 1; number++) {
      versions.add(new Version(number));
    }
    conflict = recordValuesUntilConflict();
    operations.forEach(this::recordCandidatePut);
    Version last =
        versions.stream().filter(it -> it.firstCandidatePut == null).findFirst().orElseThrow();
    versions.subList(last.number, versions.size()).clear();
    operations.forEach(this::recordTimeBounds);
  }

  List<KeyOperation> operations() {
    return operations;
  }

  List<Version> versions() {
    return versions;
  }

  /** The proof that some replies are impossible regardless of their timing, if there is one. */
  Optional<Proof> conflict() {
    return conflict;
  }

  boolean isLinearizable() {
    return conflict.isEmpty() && CreationTimes.findContradiction(versions).isEmpty();
  }

  private @Nullable Version version(long number) {
    return number >= 1 && number <= versions.size() ? versions.get((int) number - 1) : null;
  }

  /** Fills in {@code seenBy} and {@code storedBy}, and stops at the first conflict. */
  private Optional<Proof> recordValuesUntilConflict() {
    for (KeyOperation operation : operations) {
      Proof found =
          switch (operation.kind()) {
            case IMPOSSIBLE ->
                Proof.of(KeyViolationKind.IMPOSSIBLE_ANSWER, operation.whyImpossible(), operation);
            case GET_FOUND -> recordGet(operation, version(operation.version()));
            case PUT_STORED -> recordPut(operation, version(operation.version() + 1));
            case GET_NO_KEY, GET_PENDING, PUT_NO_KEY, PUT_REJECTED, PUT_MAYBE, PUT_PENDING -> null;
          };
      if (found != null) {
        return Optional.of(found);
      }
    }
    return Optional.empty();
  }

  /** Returns the conflict that the operation reveals, if any, as does {@link #recordPut}. */
  private static @Nullable Proof recordGet(KeyOperation get, @Nullable Version version) {
    if (version == null) {
      return null;
    }
    if (version.seenBy != null && !version.matchesValueOf(get)) {
      String why = "two Gets returned version %d with different values".formatted(get.version());
      return Proof.of(KeyViolationKind.TWO_VALUES, why, version.seenBy, get);
    }
    version.seenBy = get;
    return findValueConflict(version);
  }

  private static @Nullable Proof recordPut(KeyOperation put, @Nullable Version version) {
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
    return findValueConflict(version);
  }

  private static @Nullable Proof findValueConflict(Version version) {
    if (version.storedBy == null
        || version.seenBy == null
        || version.matchesValueOf(version.storedBy)) {
      return null;
    }
    String why =
        "a Get returned version %d with a different value from the Put that created that version"
            .formatted(version.number);
    return Proof.of(KeyViolationKind.WRONG_VALUE, why, version.storedBy, version.seenBy);
  }

  /**
   * Records a Put that may have created a version; ignores other operations. If no successful Put
   * created it, any Put with an unknown outcome and the observed value may have.
   */
  private void recordCandidatePut(KeyOperation put) {
    Version next = version(put.version() + 1);
    if (next == null) {
      return;
    }
    boolean isUnknown = put.kind() == Kind.PUT_MAYBE || put.kind() == Kind.PUT_PENDING;
    boolean mayHaveCreated =
        put.kind() == Kind.PUT_STORED
            || (isUnknown && next.storedBy == null && next.matchesValueOf(put));
    if (mayHaveCreated
        && (next.firstCandidatePut == null
            || put.callStamp() < next.firstCandidatePut.callStamp())) {
      next.firstCandidatePut = put;
    }
  }

  private void recordTimeBounds(KeyOperation operation) {
    Version proven = version(Math.min(operation.provenVersion(), versions.size()));
    if (proven != null && operation.returnStamp() < proven.latestCreation()) {
      proven.evidence = operation;
    }
    switch (operation.kind()) {
      case GET_FOUND -> recordPreviousVersionReader(operation, version(operation.version() + 1));
      case GET_NO_KEY, PUT_NO_KEY -> recordPreviousVersionReader(operation, version(1));
      // ErrVersion for version 0 or 1 is already evidence of the next version, recorded above.
      case PUT_REJECTED -> recordRejectedPut(operation, /* minVersion= */ 2);
      // So is ErrMaybe for version 0.
      case PUT_MAYBE -> recordRejectedPut(operation, /* minVersion= */ 1);
      case PUT_STORED, PUT_PENDING, GET_PENDING, IMPOSSIBLE -> {}
    }
  }

  private static void recordPreviousVersionReader(KeyOperation reader, @Nullable Version next) {
    if (next != null) {
      next.previousVersionReader = KeyOperation.laterCalled(next.previousVersionReader, reader);
    }
  }

  private void recordRejectedPut(KeyOperation put, int minVersion) {
    Version required = version(put.version());
    if (required != null && required.number >= minVersion) {
      required.rejectedPuts.add(put);
    }
  }
}
