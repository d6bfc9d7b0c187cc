package labkit.checker;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The operations on one independent part of a model's state, indexed for {@link ModelSearch}.
 * Completed operations are numbered in return order, and pending ones follow in call order.
 */
final class Partition<I, O> {

  static final int NONE = -1;

  final Object key;
  final List<Operation<I, O>> operations = new ArrayList<>();
  final int completed;

  /** The completed operations, in call order. */
  private final int[] byCall;

  /** For each completed operation, how many of {@link #byCall} were called before it returned. */
  private final int[] calledBeforeReturn;

  /** For each pending operation, the previous one with an equal input, or {@link #NONE}. */
  private final int[] earlierTwins;

  Partition(Object key, List<Operation<I, O>> history, Model<?, I, O> model) {
    this.key = key;
    List<Operation<I, O>> pending = new ArrayList<>();
    for (Operation<I, O> operation : history) {
      boolean isPending = operation.output().map(model::isAmbiguous).orElse(true);
      (isPending ? pending : operations).add(operation);
    }
    completed = operations.size();
    operations.sort(Comparator.comparingLong(Operation::end));
    pending.sort(Comparator.comparingLong(Operation::call));
    operations.addAll(pending);

    byCall =
        IntStream.range(0, completed)
            .boxed()
            .sorted(Comparator.comparingLong(i -> operations.get(i).call()))
            .mapToInt(i -> i)
            .toArray();
    calledBeforeReturn = new int[completed];
    int called = 0;
    for (int i = 0; i < completed; i++) {
      while (called < completed && mayPrecede(byCall[called], i)) {
        called++;
      }
      calledBeforeReturn[i] = called;
    }

    earlierTwins = new int[pending.size()];
    Map<I, Integer> latestByInput = new HashMap<>();
    for (int i = 0; i < pending.size(); i++) {
      earlierTwins[i] = latestByInput.getOrDefault(pending.get(i).input(), NONE);
      latestByInput.put(pending.get(i).input(), i);
    }
  }

  int pending() {
    return operations.size() - completed;
  }

  /** Takes and returns a position among the pending operations. */
  int earlierTwin(int pending) {
    return earlierTwins[pending];
  }

  /** Whether real time allows {@code operation} to take effect before {@code other}. */
  boolean mayPrecede(int operation, int other) {
    return operations.get(operation).call() <= operations.get(other).end();
  }

  /** The completed operations that can take effect first, in return order. */
  int[] firstCandidates() {
    int[] candidates = Arrays.copyOf(byCall, completed == 0 ? 0 : calledBeforeReturn[0]);
    Arrays.sort(candidates);
    return candidates;
  }

  /** The candidates after the one at {@code position} has taken effect, in return order. */
  int[] candidatesAfter(int[] candidates, int position) {
    int from = calledBeforeReturn[candidates[0]];
    int to = from;
    if (position == 0) { // the earliest return no longer holds back later calls
      int earliest = candidates.length > 1 ? candidates[1] : completed - 1;
      while (to < calledBeforeReturn[earliest]) {
        earliest = Math.min(earliest, byCall[to++]);
      }
    }
    int kept = candidates.length - 1;
    int[] next = Arrays.copyOf(candidates, kept + to - from);
    System.arraycopy(candidates, position + 1, next, position, kept - position);
    if (to > from) {
      System.arraycopy(byCall, from, next, kept, to - from);
      Arrays.sort(next);
    }
    return next;
  }
}
