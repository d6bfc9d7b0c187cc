package labkit.checker;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The situation after some operations have taken effect. Parent links form the search's stack. */
final class SearchNode<S> {

  final @Nullable SearchNode<S> parent;
  final int operation; // the one that led here from the parent
  final S state;

  /** The completed operations that can come next. They determine which ones have taken effect. */
  final int[] candidates;

  final BitSet usedPending;

  /** The first to return of the operations that took effect with a wrong output, or the count. */
  final int firstMismatch;

  final int hash;

  int number; // in order of discovery
  long bytes;
  int nextMove;
  @Nullable SearchNode<S> nextWithSameHash;

  SearchNode(
      @Nullable SearchNode<S> parent,
      int operation,
      S state,
      int[] candidates,
      BitSet usedPending,
      int firstMismatch) {
    this.parent = parent;
    this.operation = operation;
    this.state = state;
    this.candidates = candidates;
    this.usedPending = usedPending;
    this.firstMismatch = firstMismatch;
    hash = mix(Arrays.hashCode(candidates) * 31 + firstMismatch) + hashOf(state);
  }

  /** How many returns, from the start of the history, this order accounts for. */
  int explained() {
    return candidates.length == 0 ? firstMismatch : Math.min(candidates[0], firstMismatch);
  }

  /** Whether both have the same future, except for the pending operations they have used up. */
  boolean isEquivalentTo(SearchNode<S> other) {
    return firstMismatch == other.firstMismatch
        && Arrays.equals(candidates, other.candidates)
        && state.equals(other.state);
  }

  /** The JDK just adds up the hashes in a map or set, so small values would constantly collide. */
  private static int hashOf(Object state) {
    int hash = 0;
    switch (state) {
      case Map<?, ?> map -> {
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          hash += mix(mix(Objects.hashCode(entry.getKey())) + Objects.hashCode(entry.getValue()));
        }
      }
      case Set<?> set -> {
        for (Object element : set) {
          hash += mix(Objects.hashCode(element));
        }
      }
      default -> hash = state.hashCode();
    }
    return hash;
  }

  private static int mix(int hash) {
    int spread = (hash + 1) * 0x9E3779B1;
    return (spread ^ (spread >>> 15)) * 0x9E3779B1;
  }
}
