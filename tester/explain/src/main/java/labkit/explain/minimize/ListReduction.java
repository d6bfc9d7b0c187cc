package labkit.explain.minimize;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Shrinks a list to the elements that a failure needs, by delta debugging. */
final class ListReduction<E> {

  private final Function<List<E>, Optional<List<E>>> reproduce;
  private final BooleanSupplier isBudgetSpent;
  private List<E> smallest; // the smallest failing list found so far

  /**
   * Starts with the whole list. {@code reproduce} runs the test on a candidate, and returns the
   * elements that the run used, or empty if the failure does not recur.
   */
  ListReduction(
      List<E> all, Function<List<E>, Optional<List<E>>> reproduce, BooleanSupplier isBudgetSpent) {
    this.smallest = List.copyOf(all);
    this.reproduce = reproduce;
    this.isBudgetSpent = isBudgetSpent;
  }

  List<E> smallest() {
    return smallest;
  }

  private int size() {
    return smallest.size();
  }

  private boolean isDone() {
    return size() <= 1 || isBudgetSpent.getAsBoolean();
  }

  /** Tries removing each group, largest first, since large groups are mostly irrelevant. */
  <G extends Comparable<G>> void removeGroups(Function<E, G> groupOf) {
    Map<G, Long> sizes =
        smallest.stream().collect(Collectors.groupingBy(groupOf, Collectors.counting()));
    List<G> groups = new ArrayList<>(sizes.keySet());
    groups.sort(Comparator.<G, Long>comparing(sizes::get).reversed().thenComparing(group -> group));
    for (G group : groups) {
      if (!isDone()) {
        tryCandidate(smallest.stream().filter(it -> !groupOf.apply(it).equals(group)).toList());
      }
    }
  }

  /** Tries to cut the list to its shortest failing prefix, assuming that longer ones fail too. */
  void removeSuffix() {
    List<E> all = smallest;
    int passingLength = 0;
    int failingLength = all.size();
    while (failingLength - passingLength > 1 && !isDone()) {
      int middle = (passingLength + failingLength) >>> 1;
      if (tryCandidate(all.subList(0, middle))) {
        failingLength = middle;
      } else {
        passingLength = middle;
      }
    }
  }

  /** Removes ever smaller chunks, working backward, down to single elements (ddmin). */
  void removeChunks() {
    int chunk = Math.max(1, size() / 2);
    while (!isDone()) {
      boolean isReduced = removeChunks(chunk);
      if (chunk == 1 && !isReduced) {
        return;
      }
      chunk = Math.max(1, Math.min(chunk / 2, size() / 2));
    }
  }

  private boolean removeChunks(int length) {
    boolean isReduced = false;
    int end = size();
    while (end > 0 && !isDone()) {
      int begin = Math.max(0, end - length);
      List<E> rest = new ArrayList<>(smallest);
      rest.subList(begin, end).clear();
      isReduced |= tryCandidate(rest);
      end = Math.min(begin, size()); // a success may remove elements before the chunk, too
    }
    return isReduced;
  }

  /** Returns whether the candidate is smaller and still fails; if so, keeps what the run used. */
  private boolean tryCandidate(List<E> candidate) {
    if (candidate.size() >= size()) {
      return false;
    }
    Optional<List<E>> used = reproduce.apply(candidate);
    used.ifPresent(elements -> smallest = List.copyOf(elements));
    return used.isPresent();
  }
}
