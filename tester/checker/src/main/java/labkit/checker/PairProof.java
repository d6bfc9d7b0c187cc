package labkit.checker;

import java.util.List;
import java.util.Optional;
import labkit.checker.KeyOperation.Kind;
import labkit.checker.VersionFacts.Version;
import org.jspecify.annotations.Nullable;

/**
 * The simple proof from two facts: a version existed at one moment, but at a later moment it did
 * not exist yet, or no Put had been called that can have created it.
 */
final class PairProof {

  private PairProof() {}

  /**
   * The proof; empty if two facts do not suffice.
   *
   * @param facts of the history up to its first illegal moment; without a conflict
   * @param whole the whole history in the order of the calls, for hints
   */
  static Optional<Proof> of(VersionFacts facts, List<KeyOperation> whole) {
    KeyOperation reader = null;
    KeyOperation creator = null;
    // A lower bound for one version also holds for all later versions.
    for (Version version : facts.versions()) {
      reader = KeyOperation.calledLater(reader, version.reader);
      creator = KeyOperation.calledLater(creator, version.firstPut);
      KeyOperation evidence = version.evidence;
      if (evidence == null) {
        continue;
      }
      if (reader != null && reader.call() > evidence.end()) {
        return Optional.of(goneAgain(evidence, reader, whole));
      }
      if (creator != null && creator.call() > evidence.end()) {
        Version created = facts.versions().get((int) creator.version());
        return Optional.of(new MissingCreator(created, facts).calledTooLate(evidence, creator));
      }
      if (version.firstPut == null) {
        return Optional.of(new MissingCreator(version, facts).notCalled(evidence, whole));
      }
    }
    return Optional.empty();
  }

  /** A version existed, and then was not found. */
  private static Proof goneAgain(
      KeyOperation evidence, KeyOperation reader, List<KeyOperation> whole) {
    long version = evidence.provenVersion();
    KeyOperation instead =
        whole.stream()
            .filter(put -> evidence.kind() == Kind.PUT_STORED && put.kind() == Kind.PUT_STORED)
            .filter(put -> put.version() == evidence.version() && put.id() != evidence.id())
            .findFirst()
            .orElse(null);
    List<KeyOperation> laterGets =
        whole.stream()
            .filter(get -> get.kind() == Kind.GET_FOUND || get.kind() == Kind.GET_NO_KEY)
            .filter(get -> get.call() > reader.end())
            .toList();
    KeyOperation again =
        laterGets.stream().filter(get -> get.version() >= version).findFirst().orElse(null);
    Proof proof =
        new Proof(
            kind(evidence, reader, instead), evidence, reader, instead != null ? instead : again);
    proof.lines.add(
        "%s, but at %s %s".formatted(found(proof, reader), proof.end(evidence), evidence.proof()));
    if (instead != null) {
      proof.lines.add("another Put with version %d also succeeded".formatted(evidence.version()));
    } else if (again != null) {
      proof.lines.add("version %d was not lost, because a later Get saw it".formatted(version));
    } else if (!laterGets.isEmpty()) {
      proof.lines.add("no later Get saw version %d, so it may have been lost".formatted(version));
    }
    return proof.withOperations();
  }

  private static KeyViolationKind kind(
      KeyOperation evidence, KeyOperation reader, @Nullable KeyOperation instead) {
    if (reader.kind() != Kind.GET_FOUND) {
      return KeyViolationKind.NO_KEY_AFTER_CREATION;
    }
    return switch (evidence.kind()) {
      case GET_FOUND -> KeyViolationKind.VERSION_WENT_BACKWARDS;
      case PUT_STORED ->
          instead != null ? KeyViolationKind.LOST_UPDATE : KeyViolationKind.STALE_READ;
      default -> KeyViolationKind.STALE_READ_OR_SPURIOUS_ERR_VERSION;
    };
  }

  private static String found(Proof proof, KeyOperation reader) {
    String call = proof.call(reader);
    return switch (reader.kind()) {
      case GET_FOUND -> "a Get called at %s returned version %d".formatted(call, reader.version());
      case GET_NO_KEY -> "a Get called at %s returned ErrNoKey".formatted(call);
      default -> "a Put called at %s returned ErrNoKey".formatted(call);
    };
  }
}
