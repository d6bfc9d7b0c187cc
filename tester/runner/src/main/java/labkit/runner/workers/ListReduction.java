package labkit.runner.workers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reduces what a failure needs, step by step, to what it cannot do without. */
final class ListReduction<E> {

  private final Function<List<E>, Optional<List<E>>> failing;
  private final BooleanSupplier isOver;
  private List<E> smallest;

  /**
   * Begins with all.
   *
   * @param failing what was used of these elements, if they fail; empty if they pass
   * @param isOver whether there is no time for another run
   */
  ListReduction(List<E> all, Function<List<E>, Optional<List<E>>> failing, BooleanSupplier isOver) {
    this.smallest = List.copyOf(all);
    this.failing = failing;
    this.isOver = isOver;
  }

  /** The smallest list that fails, as far as it is known. */
  List<E> smallest() {
    return smallest;
  }

  private int size() {
    return smallest.size();
  }

  private boolean isDone() {
    return size() <= 1 || isOver.getAsBoolean();
  }

  /** Removes one group after another, the largest first: most of its elements are noise. */
  <G extends Comparable<G>> void removeGroups(Function<E, G> groupOf) {
    Map<G, Long> sizes =
        smallest.stream().collect(Collectors.groupingBy(groupOf, Collectors.counting()));
    List<G> groups = new ArrayList<>(sizes.keySet());
    groups.sort(Comparator.<G, Long>comparing(sizes::get).reversed().thenComparing(group -> group));
    for (G group : groups) {
      if (!isDone()) {
        keepIfItFails(smallest.stream().filter(it -> !groupOf.apply(it).equals(group)).toList());
      }
    }
  }

  /** Bisects how many of the first elements are enough. Assumes that more of them fail, too. */
  void removeLast() {
    List<E> all = smallest;
    int passes = 0;
    int fails = all.size();
    while (fails - passes > 1 && !isDone()) {
      int middle = (passes + fails) >>> 1;
      if (keepIfItFails(all.subList(0, middle))) {
        fails = middle;
      } else {
        passes = middle;
      }
    }
  }

  /** Removes chunks, the last one first, then smaller ones, down to single elements (ddmin). */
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
      if (keepIfItFails(rest)) {
        isReduced = true;
        end = Math.min(begin, size()); // this may have removed elements before the chunk, too
      } else {
        end = begin;
      }
    }
    return isReduced;
  }

  private boolean keepIfItFails(List<E> some) {
    if (some.size() >= size()) {
      return false;
    }
    Optional<List<E>> used = failing.apply(some);
    used.ifPresent(its -> smallest = List.copyOf(its));
    return used.isPresent();
  }
}
