package labkit.checker;

import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * The situation after some operations have taken effect. Equal nodes have the same future, except
 * for the pending operations that they have used up. The parent links form the search's stack.
 */
final class SearchNode<S> {

  final @Nullable SearchNode<S> parent;
  final int operation; // the one that led here from the parent
  final S state;

  /** The completed operations that can come next. They determine which ones have taken effect. */
  final int[] candidates;

  final BitSet usedPending;

  /** The first to return of the operations that took effect with a wrong output, or the count. */
  final int firstMismatch;

  private final int hash;

  int number; // in order of discovery
  long bytes;
  int nextMove;
  @Nullable SearchNode<S> nextEqual;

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
    // A large multiplier, because both hashes are often small numbers that would cancel out.
    hash = (Arrays.hashCode(candidates) * 31 + firstMismatch) * 0x9E3779B1 + state.hashCode();
  }

  /** How many returns, from the start of the history, this order accounts for. */
  int explained() {
    return candidates.length == 0 ? firstMismatch : Math.min(candidates[0], firstMismatch);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof SearchNode<?> node
        && firstMismatch == node.firstMismatch
        && Arrays.equals(candidates, node.candidates)
        && state.equals(node.state);
  }

  @Override
  public int hashCode() {
    return hash;
  }
}
