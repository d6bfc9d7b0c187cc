package labkit.checker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import labkit.events.OperationText;

/**
 * Explains why the history of one key is not linearizable.
 *
 * <p>The proof uses only the shortest prefix of the history that is already illegal, and treats
 * operations that return later as pending. Later replies are used only for hints.
 */
final class KeyExplainer {

  private static final int MAX_OTHER_KEYS = 3;

  private final String keyLabel; // as printed, such as: key "a"
  private final List<KeyOperation> history;
  private final long firstIllegalStamp;

  /** Takes the key's operations in call order, which the caller has found non-linearizable. */
  KeyExplainer(String keyLabel, List<KeyOperation> history) {
    this.keyLabel = keyLabel;
    this.history = history;
    this.firstIllegalStamp = findFirstIllegalStamp();
  }

  String keyLabel() {
    return keyLabel;
  }

  /** The stamp (sequence number) of the return that first made the history non-linearizable. */
  long firstIllegalStamp() {
    return firstIllegalStamp;
  }

  /** Uses binary search, which works because later replies cannot make an illegal history legal. */
  private long findFirstIllegalStamp() {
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
      if (factsUpTo(returnStamps[middle]).isLinearizable()) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return returnStamps[low];
  }

  private VersionFacts factsUpTo(long stamp) {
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
      int omitted = Math.max(0, otherKeys.size() - MAX_OTHER_KEYS);
      String named = String.join(", ", otherKeys.subList(0, otherKeys.size() - omitted));
      lines.add(
          "also not linearizable: " + named + (omitted > 0 ? " and " + omitted + " more" : ""));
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
    VersionFacts facts = factsUpTo(firstIllegalStamp);
    return facts
        .conflict()
        .or(() -> PairProof.of(facts, history))
        .or(() ->
            CreationTimes.findContradiction(facts.versions())
                .map(chain -> ChainProof.of(chain, culprit, history)))
        .orElseThrow();
  }
}
