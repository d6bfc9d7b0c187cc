package labkit.checker;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import labkit.checker.ModelSearch.DeadEnd;

/**
 * Checks a history for linearizability against any {@link Model}. This class is internal to the
 * kit: tests use {@code ModelHistory} or {@code SimulatedHistory}.
 */
public final class ModelChecker {

  /**
   * Partitions get a fraction of the budget first, so that a hard one cannot delay an easy
   * violation in another. Each round starts afresh, which keeps only one search in memory.
   */
  private static final List<Integer> BUDGET_DIVISORS = List.of(1024, 32, 1);

  /** How many full budgets a round may spend in vain. This bounds the time of the whole check. */
  private static final int MAX_WASTED_BUDGETS = 3;

  private ModelChecker() {}

  /**
   * Checks all clients' operations. They may be pending, and in any order.
   *
   * @throws IllegalStateException if the model breaks its contract
   */
  public static <S, I, O> ModelVerdict check(Model<S, I, O> model, List<Operation<I, O>> history) {
    GuardedModel<S, I, O> guarded = new GuardedModel<>(model);
    List<Partition<I, O>> remaining = partition(guarded, history);
    for (int divisor : BUDGET_DIVISORS) {
      if (remaining.size() == 1 && divisor > 1) {
        continue;
      }
      List<Partition<I, O>> undecided = new ArrayList<>();
      DeadEnd<S, I, O> earliest = null;
      for (Partition<I, O> partition : remaining) {
        if (undecided.size() >= MAX_WASTED_BUDGETS * divisor) {
          undecided.add(partition);
          continue;
        }
        long horizon = earliest == null ? Operation.NEVER : earliest.stamp();
        ModelSearch<S, I, O> search = new ModelSearch<>(guarded, partition);
        switch (search.run(new SearchBudget(divisor), horizon)) {
          case LEGAL -> {}
          case UNDECIDED -> undecided.add(partition);
          case ILLEGAL -> {
            DeadEnd<S, I, O> found = search.findDeadEnd(new SearchBudget(1));
            earliest = found.stamp() < horizon ? found : earliest;
          }
        }
      }
      if (earliest != null) {
        return ModelExplainer.explain(guarded, earliest);
      }
      remaining = undecided;
    }
    return remaining.isEmpty()
        ? new ModelVerdict.Legal()
        : ModelExplainer.explainUndecided(remaining.getFirst());
  }

  private static <I, O> List<Partition<I, O>> partition(
      Model<?, I, O> model, List<Operation<I, O>> history) {
    Map<Object, List<Operation<I, O>>> byKey = new LinkedHashMap<>();
    for (Operation<I, O> operation : history) {
      Object key = model.partition(operation.input());
      byKey.computeIfAbsent(key, _ -> new ArrayList<>()).add(operation);
    }
    return byKey.entrySet().stream()
        .map(entry -> new Partition<>(entry.getKey(), entry.getValue(), model))
        .toList();
  }
}
