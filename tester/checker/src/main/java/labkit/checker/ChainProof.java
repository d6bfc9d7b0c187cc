package labkit.checker;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import labkit.checker.CreationTimes.Contradiction;
import labkit.checker.KeyOperation.Kind;
import labkit.checker.VersionFacts.Version;
import org.jspecify.annotations.Nullable;

/**
 * Explains the violations that {@link PairProof} cannot, as a chain of deductions: one reply proves
 * that a version existed, each rejected Put (ErrVersion or ErrMaybe) then proves that the next
 * version did, and another reply contradicts the result.
 */
final class ChainProof {

  private static final int MAX_PUTS_SHOWN = 4;

  private ChainProof() {}

  /**
   * @param chain the contradiction in the shortest prefix of the history that is not linearizable
   * @param culprit the operation whose return ends that prefix
   * @param fullHistory used only for hints
   */
  static Proof of(Contradiction chain, KeyOperation culprit, List<KeyOperation> fullHistory) {
    List<KeyOperation> rejectedPuts = chain.rejectedPuts();
    KeyOperation evidence = Objects.requireNonNull(chain.firstProvenVersion().evidence);
    // A Get that saw the rejected Put's value, which suggests that the Put was executed after all.
    KeyOperation confirmingGet =
        rejectedPuts.size() == 1 && isErrVersion(rejectedPuts.getFirst()) && isErrVersion(culprit)
            ? rejectedPuts.getFirst().findGetThatSawEffect(fullHistory).orElse(null)
            : null;
    List<@Nullable KeyOperation> used = new ArrayList<>(List.of(evidence));
    used.addAll(rejectedPuts);
    used.add(chain.contradictedVersion().earliestCreationWitness());
    used.add(confirmingGet);
    Proof proof =
        new Proof(kind(rejectedPuts, culprit, confirmingGet), used.toArray(new KeyOperation[0]));
    proof.say("", headline(rejectedPuts, proof.returnTime(culprit)), ":");
    String existed =
        "version %d existed by %s"
            .formatted(chain.firstProvenVersion().number, proof.returnTime(evidence));
    addStep(proof, existed, evidence);
    int skipped = Math.max(0, rejectedPuts.size() - MAX_PUTS_SHOWN);
    if (skipped > 0) {
      proof.say("  ", "... and so on through %d more rejected Puts".formatted(skipped), ";");
    }
    for (KeyOperation put : rejectedPuts.subList(skipped, rejectedPuts.size())) {
      String conclusion =
          "so version %d existed by %s; otherwise this Put would have found version %d"
              .formatted(put.version() + 1, proof.returnTime(put), put.version());
      addStep(proof, conclusion, put);
    }
    addContradiction(proof, chain.contradictedVersion());
    if (confirmingGet != null) {
      proof.say("", "a Get later saw the value that this Put would have written", ":");
      proof.lines.add(proof.line(confirmingGet));
    }
    return proof;
  }

  private static boolean isErrVersion(KeyOperation put) {
    return put.kind() == Kind.PUT_REJECTED; // this kind excludes ErrMaybe
  }

  private static KeyViolationKind kind(
      List<KeyOperation> rejectedPuts, KeyOperation culprit, @Nullable KeyOperation confirmingGet) {
    if (confirmingGet != null) {
      return KeyViolationKind.FAILED_PUT_TOOK_EFFECT;
    }
    if (isErrVersion(culprit)
        && rejectedPuts.size() == 1
        && rejectedPuts.getFirst().id() == culprit.id()) {
      return KeyViolationKind.SPURIOUS_ERR_VERSION;
    }
    if (rejectedPuts.size() > 1 || culprit.kind() != Kind.GET_FOUND) {
      return KeyViolationKind.CONTRADICTION;
    }
    return rejectedPuts.getFirst().kind() == Kind.PUT_MAYBE
        ? KeyViolationKind.STALE_READ_OR_SPURIOUS_ERR_MAYBE
        : KeyViolationKind.STALE_READ_OR_SPURIOUS_ERR_VERSION;
  }

  private static String headline(List<KeyOperation> rejectedPuts, String endTime) {
    if (rejectedPuts.size() > 1) {
      return "each step follows from the ones above it, but the last one contradicts them";
    }
    KeyOperation put = rejectedPuts.getFirst();
    return "a Put with version %d returned %s, but the replies up to %s leave no other version for it to find"
        .formatted(put.version(), put.describeResult(), endTime);
  }

  private static void addContradiction(Proof proof, Version version) {
    // The version was created after this operation was called.
    KeyOperation witness = version.earliestCreationWitness();
    if (witness == null) {
      proof.say(
          "  ",
          "but according to the replies, no Put had created version %d by then"
              .formatted(version.number),
          "");
    } else {
      String when =
          witness.equals(version.firstCandidatePut) ? ", when the first Put for it was called" : "";
      String conclusion =
          "but version %d did not exist before %s"
              .formatted(version.number, proof.callTime(witness));
      addStep(proof, conclusion + when, witness);
    }
  }

  private static void addStep(Proof proof, String conclusion, KeyOperation operation) {
    proof.say("  ", conclusion, ": " + proof.line(operation).stripLeading());
  }
}
