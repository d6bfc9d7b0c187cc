package labkit.checker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.events.OperationText;

/**
 * Checks key/value histories for linearizability, in O(n log n). Thread-safe.
 *
 * <p>The general problem is NP-complete, but here exactly one Put creates each version of a key.
 * The order of the writes is therefore known and only their times are not, and each reply puts a
 * simple constraint on those times. docs/contributors/checker.md has the proof.
 *
 * <p>ErrMaybe means that a retry of the Put was rejected, so at some point during the call the
 * key's version differed from the Put's. An earlier attempt may have been executed, or may still be
 * in flight and execute after the clerk returns. ErrVersion is taken to mean not executed, which is
 * wrong if the network duplicates a Put and the clerk gets the duplicate's reply.
 */
public final class KvChecker {

  /** Which faults the run had, so that explanations can rule out causes. Empty if unknown. */
  private final Optional<Set<RunCondition>> conditions;

  public KvChecker() {
    conditions = Optional.empty();
  }

  public KvChecker(Set<RunCondition> conditions) {
    this.conditions = Optional.of(Set.copyOf(conditions));
  }

  /**
   * Checks all clients' operations in a whole run. They may be pending, and in any order.
   *
   * @throws IllegalArgumentException if two operations have the same id
   */
  public CheckResult check(List<Operation<KvInput, KvOutput>> history) {
    if (history.stream().mapToInt(Operation::id).distinct().count() < history.size()) {
      throw new IllegalArgumentException("two operations in the history have the same id");
    }
    Map<String, List<KeyOperation>> byKey = new LinkedHashMap<>();
    history.stream()
        .sorted(Comparator.comparingLong(Operation::call))
        .forEach(operation ->
            byKey
                .computeIfAbsent(operation.input().key(), _ -> new ArrayList<>())
                .add(KeyOperation.of(operation)));
    List<KeyExplainer> badKeys = new ArrayList<>();
    byKey.forEach((key, operations) -> {
      if (!new VersionFacts(operations).isLinearizable()) {
        badKeys.add(new KeyExplainer("key \"" + key + '"', operations));
      }
    });
    return badKeys.isEmpty() ? new CheckResult.Legal(byKey.size()) : explainFirst(badKeys);
  }

  /** Explains the key with the earliest violation, and only lists the others. */
  private CheckResult.Illegal explainFirst(List<KeyExplainer> badKeys) {
    badKeys.sort(Comparator.comparingLong(KeyExplainer::firstIllegalStamp));
    List<String> others =
        badKeys.stream().skip(1).map(KeyExplainer::keyLabel).map(OperationText::truncate).toList();
    return badKeys.getFirst().explain(others, conditions);
  }
}
