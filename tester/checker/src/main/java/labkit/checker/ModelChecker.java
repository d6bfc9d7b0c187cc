package labkit.checker;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import labkit.checker.ModelSearch.DeadEnd;
import org.jspecify.annotations.Nullable;

/**
 * Checks a history for linearizability against any {@link Model}. This class is internal to the
 * kit: tests use {@code ModelHistory} or {@code SimulatedHistory}.
 */
public final class ModelChecker {

  /** Turns start short, so that every partition gets one, and double up to this length. */
  private static final int MAX_MOVES_PER_TURN = 1024;

  private static final int FIRST_MOVES_PER_TURN = 64;

  /** How many partitions may exhaust a budget of their own. This bounds the whole check's time. */
  private static final int MAX_UNDECIDED_PARTITIONS = 2;

  private ModelChecker() {}

  /**
   * Checks all clients' operations. They may be pending, and in any order.
   *
   * @throws IllegalStateException if the model breaks its contract
   */
  public static <S, I, O> ModelVerdict check(Model<S, I, O> model, List<Operation<I, O>> history) {
    return check(model, history, () -> {});
  }

  static <S, I, O> ModelVerdict check(
      Model<S, I, O> model, List<Operation<I, O>> history, Runnable onStep) {
    GuardedModel<S, I, O> guarded = new GuardedModel<>(model, onStep);
    List<Partition<I, O>> partitions = partition(guarded, history);
    List<Partition<I, O>> undecided = new ArrayList<>();
    DeadEnd<S, I, O> violation = search(guarded, partitions, undecided);
    if (partitions.size() > 1) {
      // A partition for which the shared budget was too small gets one of its own.
      List<Partition<I, O>> hard = List.copyOf(undecided);
      undecided.clear();
      for (Partition<I, O> partition : hard) {
        if (violation == null && undecided.size() < MAX_UNDECIDED_PARTITIONS) {
          violation = search(guarded, List.of(partition), undecided);
        }
      }
    }
    if (violation != null) {
      guarded.requireUnchangedFields();
      return ModelExplainer.explain(guarded, violation);
    }
    return undecided.isEmpty()
        ? new ModelVerdict.Legal()
        : ModelExplainer.explainUndecided(undecided.getFirst());
  }

  /**
   * Searches partitions on one budget. They take turns, so that a hard one cannot hide an easy
   * violation in another.
   *
   * @param undecided receives the partitions whose search did not finish
   * @return the earliest violation of the first round that finds any, or null
   */
  private static <S, I, O> @Nullable DeadEnd<S, I, O> search(
      Model<S, I, O> model, List<Partition<I, O>> partitions, List<Partition<I, O>> undecided) {
    SearchBudget budget = new SearchBudget();
    Queue<ModelSearch<S, I, O>> searches = new ArrayDeque<>();
    partitions.forEach(partition -> searches.add(new ModelSearch<>(model, partition, budget)));
    DeadEnd<S, I, O> earliest = null;
    int moves = FIRST_MOVES_PER_TURN;
    while (earliest == null && !searches.isEmpty() && !budget.isExhausted()) {
      for (int turns = searches.size(); turns > 0; turns--) {
        ModelSearch<S, I, O> search = searches.remove();
        long horizon = earliest == null ? Operation.NEVER : earliest.stamp();
        switch (search.advance(moves, horizon)) {
          case LEGAL -> search.releaseMemory();
          case UNDECIDED -> searches.add(search);
          case ILLEGAL -> {
            DeadEnd<S, I, O> found = search.findDeadEnd();
            earliest = found.stamp() < horizon ? found : earliest;
          }
        }
      }
      moves = Math.min(2 * moves, MAX_MOVES_PER_TURN);
    }
    searches.forEach(search -> undecided.add(search.partition));
    return earliest;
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
