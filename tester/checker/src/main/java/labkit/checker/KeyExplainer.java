package labkit.checker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import labkit.events.OperationText;

/**
 * Explains why the history of one key is not linearizable.
 *
 * <p>It finds the first return after which no order explains all answers so far. The history up to
 * that moment, with later returns unknown, proves the explanation. Later answers are only used for
 * hints.
 */
final class KeyExplainer {

  private static final int MAX_OTHER_KEYS = 3;

  private final String key;
  private final List<KeyOperation> whole;
  private final long moment;

  /**
   * Creates an explainer and finds the first illegal moment.
   *
   * @param key the name of the key
   * @param whole its history in the order of the calls; not linearizable
   */
  KeyExplainer(String key, List<KeyOperation> whole) {
    this.key = key;
    this.whole = whole;
    this.moment = findFirstIllegalMoment();
  }

  String key() {
    return key;
  }

  /** The stamp of the return with which the history stopped being linearizable. */
  long firstIllegalMoment() {
    return moment;
  }

  /** Binary search works because later answers cannot make an illegal history legal. */
  private long findFirstIllegalMoment() {
    long[] ends =
        whole.stream()
            .mapToLong(KeyOperation::end)
            .filter(end -> end != Operation.NEVER)
            .sorted()
            .toArray();
    int low = 0;
    int high = ends.length - 1;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (factsUpTo(ends[middle]).isLinearizable()) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return ends[low];
  }

  private VersionFacts factsUpTo(long stamp) {
    return new VersionFacts(
        whole.stream().filter(it -> it.call() <= stamp).map(it -> it.asOf(stamp)).toList());
  }

  /**
   * The explanation.
   *
   * @param otherKeys the names of other keys whose histories are not linearizable
   * @param circumstances the conditions of the run; empty if unknown
   */
  CheckResult.Illegal explain(List<String> otherKeys, Optional<Set<RunCondition>> circumstances) {
    KeyOperation culprit =
        whole.stream().filter(it -> it.end() == moment).findFirst().orElseThrow();
    Proof proof = proof(culprit);
    List<String> lines = new ArrayList<>();
    lines.add(OperationText.cut(key) + ": " + proof.kind.label());
    lines.addAll(proof.lines);
    long before = whole.stream().filter(operation -> operation.end() < moment).count();
    if (before > 0) {
      lines.add(
          "the history before %s is linearizable (completed operations: %d)"
              .formatted(proof.end(culprit), before));
    }
    String often = circumstances.map(proof.kind::often).orElseGet(proof.kind::often);
    if (!often.isEmpty()) {
      lines.add(CheckResult.OFTEN + often);
    }
    if (!otherKeys.isEmpty()) {
      int left = Math.max(0, otherKeys.size() - MAX_OTHER_KEYS);
      String named = String.join(", ", otherKeys.subList(0, otherKeys.size() - left));
      lines.add("also not linearizable: " + named + (left > 0 ? " and " + left + " more" : ""));
    }
    return new CheckResult.Illegal(
        proof.kind.label(),
        lines,
        proof.operations.stream().map(KeyOperation::id).distinct().toList());
  }

  private Proof proof(KeyOperation culprit) {
    VersionFacts facts = factsUpTo(moment);
    return facts
        .conflict()
        .or(() -> PairProof.of(facts, whole))
        .or(() ->
            CreationTimes.contradiction(facts.versions())
                .map(chain -> ChainProof.of(chain, culprit, whole)))
        .orElseThrow();
  }
}
