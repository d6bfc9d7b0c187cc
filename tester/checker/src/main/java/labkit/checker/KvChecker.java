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
 * Checks histories of the lab's key/value service. It always reaches a verdict, in O(n log n).
 *
 * <p>This is possible because exactly one Put creates each version of a key. So the order of the
 * effects is known, and only their times are unknown. The answers give simple constraints on these
 * times. docs/internals/checker.md has the proof.
 *
 * <p>An ErrMaybe means that a later send of the Put was refused: at some moment between call and
 * return the key's version differed from the Put's. An earlier send may have been executed, or may
 * still be on its way and be executed after the clerk has returned. The verdict is sound only if
 * the network never delivers a request twice: otherwise an executed Put can be answered ErrVersion
 * without a re-send.
 *
 * <p>Threading: any number of threads; each check is on its own.
 */
public final class KvChecker {

  /** Empty if unknown. */
  private final Optional<Set<RunCondition>> circumstances;

  /** Creates a checker for histories from unknown conditions. */
  public KvChecker() {
    circumstances = Optional.empty();
  }

  /** Creates a checker whose explanations take the conditions of the run into account. */
  public KvChecker(Set<RunCondition> circumstances) {
    this.circumstances = Optional.of(Set.copyOf(circumstances));
  }

  /**
   * Judges a whole history.
   *
   * @param history the operations of all clients, in any order, with different ids
   * @throws IllegalArgumentException if two operations have the same id
   */
  public CheckResult check(List<Operation<KvInput, KvOutput>> history) {
    if (history.stream().mapToInt(Operation::id).distinct().count() < history.size()) {
      throw new IllegalArgumentException("two operations in the history have the same id");
    }
    Map<String, List<KeyOperation>> keys = new LinkedHashMap<>();
    history.stream()
        .sorted(Comparator.comparingLong(Operation::call))
        .forEach(operation ->
            keys.computeIfAbsent(operation.input().key(), _ -> new ArrayList<>())
                .add(KeyOperation.of(operation)));
    List<KeyExplainer> illegal = new ArrayList<>();
    keys.forEach((key, operations) -> {
      if (!new VersionFacts(operations).isLinearizable()) {
        illegal.add(new KeyExplainer("key \"" + key + '"', operations));
      }
    });
    return illegal.isEmpty() ? new CheckResult.Legal(keys.size()) : firstOf(illegal);
  }

  /** Explains the key whose fault came first, and only names the others. */
  private CheckResult.Illegal firstOf(List<KeyExplainer> illegal) {
    illegal.sort(Comparator.comparingLong(KeyExplainer::firstIllegalMoment));
    List<String> others =
        illegal.stream().skip(1).map(KeyExplainer::key).map(OperationText::cut).toList();
    return illegal.getFirst().explain(others, circumstances);
  }
}
