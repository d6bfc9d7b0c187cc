package labkit.checker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import labkit.events.OperationText;
import labkit.events.Plurals;

/**
 * Explains why the history of one key is not linearizable.
 *
 * <p>The proof uses only the shortest prefix of the history that is already illegal, and treats
 * operations that return later as pending. Later replies are used only for hints.
 *
 * @param keyLabel as printed, such as {@code key "a"}
 * @param firstIllegalStamp the stamp (sequence number) of the return that first made the history
 *     non-linearizable
 */
record KeyExplainer(String keyLabel, List<KeyOperation> history, long firstIllegalStamp) {

  private static final int MAX_OTHER_KEYS = 3;

  /** Takes the key's operations in call order, which the caller has found non-linearizable. */
  KeyExplainer(String keyLabel, List<KeyOperation> history) {
    this(keyLabel, history, findFirstIllegalStamp(history));
  }

  /** Uses binary search, which works because later replies cannot make an illegal history legal. */
  private static long findFirstIllegalStamp(List<KeyOperation> history) {
    long[] returnStamps =
        history.stream()
            .mapToLong(KeyOperation::returnStamp)
            .filter(stamp -> stamp != Operation.NEVER)
            .sorted()
            .toArray();
    int low = 0;
    int high = returnStamps.length - 1;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (factsUpTo(returnStamps[middle], history).isLinearizable()) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return returnStamps[low];
  }

  private static VersionFacts factsUpTo(long stamp, List<KeyOperation> history) {
    return new VersionFacts(
        history.stream().filter(it -> it.callStamp() <= stamp).map(it -> it.asOf(stamp)).toList());
  }

  /**
   * @param otherKeys the labels of the other keys that are not linearizable
   * @param conditions the run's faults, such as crashes, which suggest a cause; empty if unknown
   */
  CheckResult.Illegal explain(List<String> otherKeys, Optional<Set<RunCondition>> conditions) {
    KeyOperation culprit =
        history.stream()
            .filter(it -> it.returnStamp() == firstIllegalStamp)
            .findFirst()
            .orElseThrow();
    Proof proof = proof(culprit);
    List<String> lines = new ArrayList<>();
    lines.add(OperationText.truncate(keyLabel) + ": " + proof.kind.label());
    lines.addAll(proof.lines);
    long before = history.stream().filter(it -> it.returnStamp() < firstIllegalStamp).count();
    if (before > 0) {
      lines.add(
          "this key's history before %s is linearizable (completed operations: %d)"
              .formatted(proof.returnTime(culprit), before));
    }
    String commonCause = proof.kind.commonCause(conditions);
    if (!otherKeys.isEmpty()) {
      lines.add("also not linearizable: " + Plurals.abbreviate(otherKeys, MAX_OTHER_KEYS));
    }
    return new CheckResult.Illegal(
        proof.kind.label(),
        lines,
        commonCause.isEmpty() ? Optional.empty() : Optional.of("common cause: " + commonCause),
        proof.argument,
        proof.operations.stream()
            .map(KeyOperation::id)
            .distinct()
            .sorted(Comparator.comparing(id -> id == culprit.id()))
            .toList());
  }

  private Proof proof(KeyOperation culprit) {
    VersionFacts facts = factsUpTo(firstIllegalStamp, history);
    return facts
        .conflict()
        .or(() -> PairProof.of(facts, history))
        .or(() ->
            CreationTimes.findContradiction(facts.versions())
                .map(chain -> ChainProof.of(chain, culprit, history)))
        .orElseThrow();
  }
}
