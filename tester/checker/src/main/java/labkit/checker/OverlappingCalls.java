package labkit.checker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds clients that ran two operations at once. This does not affect linearizability, but it means
 * that two threads shared a client or that the history has the wrong client numbers.
 */
public final class OverlappingCalls {

  private record Overlap(Operation<?, ?> earlier, Operation<?, ?> later) {}

  private OverlappingCalls() {}

  /** Describes the first overlap and counts the rest; empty if there is none. */
  public static <I, O> Optional<String> warning(List<Operation<I, O>> history) {
    List<Overlap> overlaps = overlaps(history);
    if (overlaps.isEmpty()) {
      return Optional.empty();
    }
    Overlap first = overlaps.getFirst();
    HistoryFormatter formatter =
        HistoryFormatter.forOperations(List.of(first.earlier, first.later));
    String more =
        overlaps.size() == 1 ? "" : " (one of %d such overlaps)".formatted(overlaps.size());
    return Optional.of(
        "client %d called operation %d at %s while its operation %d was still pending%s"
            .formatted(
                first.later.client(),
                first.later.id(),
                formatter.callTime(first.later),
                first.earlier.id(),
                more));
  }

  private static <I, O> List<Overlap> overlaps(List<Operation<I, O>> history) {
    List<Overlap> overlaps = new ArrayList<>();
    Map<Integer, Operation<I, O>> lastToEnd = new HashMap<>();
    // call() and end() are positions in the order of all calls and returns.
    history.stream()
        .sorted(Comparator.comparingLong(Operation::call))
        .forEach(operation -> {
          Operation<I, O> last = lastToEnd.get(operation.client());
          if (last != null && operation.call() <= last.end()) {
            overlaps.add(new Overlap(last, operation));
          }
          if (last == null || operation.end() > last.end()) {
            lastToEnd.put(operation.client(), operation);
          }
        });
    return overlaps;
  }
}
