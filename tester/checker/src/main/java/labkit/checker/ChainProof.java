package labkit.checker;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import labkit.checker.CreationTimes.Contradiction;
import labkit.checker.KeyOperation.Kind;
import labkit.checker.VersionFacts.Version;
import org.jspecify.annotations.Nullable;

/**
 * The proof for all cases that {@link PairProof} does not cover: a chain of conclusions from
 * answers, of which the last one is contradicted by another answer. It always includes refused
 * Puts.
 */
final class ChainProof {

  private static final int MAX_REFUSED = 4;

  private ChainProof() {}

  /**
   * Puts a contradiction into words.
   *
   * @param chain that of the history up to its first illegal moment
   * @param culprit the operation that returned at that moment
   * @param whole the whole history, for hints
   */
  static Proof of(Contradiction chain, KeyOperation culprit, List<KeyOperation> whole) {
    List<KeyOperation> refused = chain.refused();
    KeyOperation evidence = Objects.requireNonNull(chain.proven().evidence);
    KeyOperation effect = isOnly(culprit, refused) ? culprit.effectIn(whole).orElse(null) : null;
    List<@Nullable KeyOperation> used = new ArrayList<>(List.of(evidence));
    used.addAll(refused);
    used.add(denial(chain.denied()));
    used.add(effect);
    Proof proof = new Proof(kind(refused, culprit, effect), used.toArray(new KeyOperation[0]));
    proof.lines.add(sentence(refused));
    String existed =
        "version %d existed by %s".formatted(chain.proven().number, proof.end(evidence));
    step(proof, existed, evidence);
    int skipped = Math.max(0, refused.size() - MAX_REFUSED);
    if (skipped > 0) {
      proof.lines.add("  ... and so on through %d more rejected Puts;".formatted(skipped));
    }
    for (KeyOperation put : refused.subList(skipped, refused.size())) {
      String so =
          "so version %d existed by %s; otherwise this Put would have found version %d"
              .formatted(put.version() + 1, proof.end(put), put.version());
      step(proof, so, put);
    }
    deny(proof, chain.denied());
    if (effect != null) {
      proof.lines.add("a Get later saw the value that this Put would have written:");
      proof.lines.add(proof.line(effect));
    }
    return proof;
  }

  /** Whether the chain has one refused Put, which is the culprit and was answered ErrVersion. */
  private static boolean isOnly(KeyOperation culprit, List<KeyOperation> refused) {
    return culprit.kind() == Kind.PUT_REFUSED
        && refused.size() == 1
        && refused.getFirst().id() == culprit.id();
  }

  private static KeyViolationKind kind(
      List<KeyOperation> refused, KeyOperation culprit, @Nullable KeyOperation effect) {
    if (isOnly(culprit, refused)) {
      return effect != null
          ? KeyViolationKind.FAILED_PUT_TOOK_EFFECT
          : KeyViolationKind.SPURIOUS_ERR_VERSION;
    }
    if (refused.size() > 1 || culprit.kind() != Kind.GET_FOUND) {
      return KeyViolationKind.CONTRADICTION;
    }
    return refused.getFirst().kind() == Kind.PUT_MAYBE
        ? KeyViolationKind.STALE_READ_OR_SPURIOUS_ERR_MAYBE
        : KeyViolationKind.STALE_READ_OR_SPURIOUS_ERR_VERSION;
  }

  private static String sentence(List<KeyOperation> refused) {
    if (refused.size() > 1) {
      return "each step follows from the ones above it, but the last one contradicts them:";
    }
    KeyOperation put = refused.getFirst();
    return ("a Put with version %d returned %s, but the other replies imply that the key"
            + " was at version %d throughout the call:")
        .formatted(put.version(), put.answer(), put.version());
  }

  /** The operation before whose call a version did not exist; null if it never existed. */
  private static @Nullable KeyOperation denial(Version version) {
    return version.firstPut == null
        ? null
        : KeyOperation.calledLater(version.firstPut, version.reader);
  }

  private static void deny(Proof proof, Version version) {
    KeyOperation denial = denial(version);
    if (denial == null) {
      proof.lines.add(
          "  but version %d never existed: no Put could have created it".formatted(version.number));
    } else {
      String when = denial.equals(version.firstPut) ? ", when the first Put for it was called" : "";
      String but =
          "but version %d did not exist before %s".formatted(version.number, proof.call(denial));
      step(proof, but + when, denial);
    }
  }

  private static void step(Proof proof, String conclusion, KeyOperation operation) {
    proof.lines.add("  " + conclusion + ": " + proof.line(operation).stripLeading());
  }
}
