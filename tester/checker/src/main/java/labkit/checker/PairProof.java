package labkit.checker;

import java.util.List;
import java.util.Optional;
import labkit.checker.KeyOperation.Kind;
import labkit.checker.VersionFacts.Version;
import org.jspecify.annotations.Nullable;

/**
 * Explains a linearizability violation with two facts. One reply proves that a version existed. Yet
 * a later read finds an older version, or no Put that could have created the version had been
 * called by then.
 */
final class PairProof {

  private PairProof() {}

  /**
   * Returns the proof, or empty if two facts are not enough.
   *
   * @param facts from the shortest prefix that is not linearizable; must have no {@link
   *     VersionFacts#conflict}
   * @param fullHistory in call order; only refines the diagnosis
   */
  static Optional<Proof> of(VersionFacts facts, List<KeyOperation> fullHistory) {
    KeyOperation reader = null;
    KeyOperation creator = null;
    // A version cannot be created before its predecessors, so track two lower bounds on its
    // creation time: the last-called operation that found an older version, and the last-called of
    // the versions' earliest possible Puts.
    for (Version version : facts.versions()) {
      reader = KeyOperation.laterCalled(reader, version.previousVersionReader);
      creator = KeyOperation.laterCalled(creator, version.firstCandidatePut);
      KeyOperation evidence = version.evidence; // the first to return that proves it existed
      if (evidence == null) {
        continue;
      }
      if (reader != null && reader.callStamp() > evidence.returnStamp()) {
        return Optional.of(versionDisappeared(evidence, reader, fullHistory));
      }
      if (creator != null && creator.callStamp() > evidence.returnStamp()) {
        // The list starts at version 1, so this is the version after the one that the Put required.
        Version created = facts.versions().get((int) creator.version());
        return Optional.of(
            new MissingCreatorProof(created, facts).calledTooLate(evidence, creator));
      }
      if (version.firstCandidatePut == null) {
        return Optional.of(
            new MissingCreatorProof(version, facts).noPossibleCreator(evidence, fullHistory));
      }
    }
    return Optional.empty();
  }

  /** A version existed, but a later operation did not find it. */
  private static Proof versionDisappeared(
      KeyOperation evidence, KeyOperation reader, List<KeyOperation> fullHistory) {
    long version = evidence.provenVersion();
    // Another successful Put with the same version means that an update was lost.
    KeyOperation rivalPut =
        fullHistory.stream()
            .filter(put -> evidence.kind() == Kind.PUT_STORED && put.kind() == Kind.PUT_STORED)
            .filter(put -> put.version() == evidence.version() && put.id() != evidence.id())
            .findFirst()
            .orElse(null);
    List<KeyOperation> laterGets =
        fullHistory.stream()
            .filter(get -> get.kind() == Kind.GET_FOUND || get.kind() == Kind.GET_NO_KEY)
            .filter(get -> get.callStamp() > reader.returnStamp())
            .toList();
    KeyOperation laterSighting =
        laterGets.stream().filter(get -> get.version() >= version).findFirst().orElse(null);
    Proof proof =
        new Proof(
            kind(evidence, reader, rivalPut),
            evidence,
            reader,
            rivalPut != null ? rivalPut : laterSighting);
    proof.say(
        "%s, but at %s %s"
            .formatted(
                describeRead(proof, reader),
                proof.returnTime(evidence),
                evidence.describeEvidence()));
    if (rivalPut != null) {
      proof.say("another Put with version %d also succeeded".formatted(evidence.version()));
    } else if (laterSighting != null) {
      proof.say(
          "a later Get returned version %d, so the data was probably not lost"
              .formatted(laterSighting.version()));
    } else if (!laterGets.isEmpty()) {
      proof.say(
          "no Get called after %s saw version %d or higher, so it may have been lost"
              .formatted(proof.returnTime(reader), version));
    }
    return proof.appendOperations();
  }

  private static KeyViolationKind kind(
      KeyOperation evidence, KeyOperation reader, @Nullable KeyOperation rivalPut) {
    if (reader.kind() != Kind.GET_FOUND) {
      return KeyViolationKind.NO_KEY_AFTER_CREATION;
    }
    return switch (evidence.kind()) {
      case GET_FOUND -> KeyViolationKind.VERSION_WENT_BACKWARDS;
      case PUT_STORED ->
          rivalPut != null ? KeyViolationKind.LOST_UPDATE : KeyViolationKind.STALE_READ;
      default -> KeyViolationKind.STALE_READ_OR_SPURIOUS_ERR_VERSION;
    };
  }

  private static String describeRead(Proof proof, KeyOperation reader) {
    String call = proof.callTime(reader);
    return switch (reader.kind()) {
      case GET_FOUND -> "a Get called at %s returned version %d".formatted(call, reader.version());
      case GET_NO_KEY -> "a Get called at %s returned ErrNoKey".formatted(call);
      default -> "a Put called at %s returned ErrNoKey".formatted(call);
    };
  }
}
