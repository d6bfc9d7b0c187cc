package labkit.checker;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.checker.Model.Step;
import org.jspecify.annotations.Nullable;

/**
 * Searches depth first for a legal order of one partition's operations, and never explores the same
 * situation twice. docs/internals/checker.md explains why its shortcuts are sound.
 */
final class ModelSearch<S, I, O> {

  enum Outcome {
    LEGAL,
    ILLEGAL,
    UNDECIDED
  }

  /**
   * Where the best order fails. Operations are numbered as in the partition.
   *
   * @param order the operations that take effect before the culprit
   * @param state the state that they lead to
   * @param culprit the operation whose recorded output is wrong in that state
   */
  record DeadEnd<S, I, O>(Partition<I, O> partition, List<Integer> order, S state, int culprit) {
    long stamp() {
      return partition.operations.get(culprit).end();
    }
  }

  private final Model<S, I, O> model;
  private final Partition<I, O> partition;
  private final Map<Node<S>, Node<S>> visited = new HashMap<>();

  private Node<S> best;

  /** The last operation to return that would have changed the state, but for its wrong output. */
  private int lastRejectedWrite = Partition.NONE;

  /** Whether an operation with a wrong output may take effect, to explain the earlier returns. */
  private boolean defersMismatches;

  ModelSearch(Model<S, I, O> model, Partition<I, O> partition) {
    this.model = model;
    this.partition = partition;
    best = root();
  }

  /** Searches for an order that explains every return before the stamp {@code horizon}. */
  Outcome run(SearchBudget budget, long horizon) {
    visited.clear();
    Node<S> node = root();
    while (best.explained() < partition.completed
        && partition.operations.get(best.explained()).end() < horizon) {
      if (node == null) {
        return Outcome.ILLEGAL;
      }
      if (budget.isExhausted()) {
        return Outcome.UNDECIDED;
      }
      if (!hasMove(node)) {
        node = node.parent;
        continue;
      }
      Node<S> child = tryMove(node, node.nextMove++, budget);
      if (child != null && visit(child, budget)) {
        if (child.state != node.state) {
          budget.chargeState(child.state);
        }
        node = child;
        best = child.explained() > best.explained() ? child : best;
      }
    }
    return Outcome.LEGAL;
  }

  /**
   * Finds the first impossible return, after {@link #run} has proved that there is one. The search
   * may have stopped earlier, at an innocent read that saw a write whose own output is wrong.
   */
  DeadEnd<S, I, O> findDeadEnd(SearchBudget budget) {
    if (lastRejectedWrite > best.explained()) {
      Node<S> fallback = best;
      defersMismatches = true;
      if (run(budget, Operation.NEVER) == Outcome.UNDECIDED) {
        best = fallback;
      }
    }
    int culprit = best.explained();
    Node<S> end = best;
    while (end.firstMismatch == culprit && end.parent != null) {
      end = end.parent;
    }
    List<Integer> order = new ArrayList<>();
    for (Node<S> node = end; node.parent != null; node = node.parent) {
      order.add(node.operation);
    }
    return new DeadEnd<>(partition, order.reversed(), end.state, culprit);
  }

  private Node<S> root() {
    int[] candidates = partition.firstCandidates();
    return new Node<>(
        null, Partition.NONE, model.initial(), candidates, new BitSet(0), partition.completed);
  }

  /** A node's moves are its candidates, followed by the pending operations called so far. */
  private boolean hasMove(Node<S> node) {
    if (node.firstMismatch <= best.explained()) {
      return false;
    }
    int pending = node.nextMove - node.candidates.length;
    return pending < 0
        || (pending < partition.pending()
            && partition.mayPrecede(partition.completed + pending, node.candidates[0]));
  }

  private @Nullable Node<S> tryMove(Node<S> node, int move, SearchBudget budget) {
    if (move >= node.candidates.length) {
      return tryPending(node, move - node.candidates.length, budget);
    }
    int index = node.candidates[move];
    Operation<I, O> operation = partition.operations.get(index);
    budget.chargeStep();
    Step<S, O> step = model.step(node.state, operation.input());
    int firstMismatch = node.firstMismatch;
    if (!step.output().equals(operation.returned().orElseThrow().output())) {
      if (index <= best.explained() || step.state().equals(node.state)) {
        return null;
      }
      lastRejectedWrite = Math.max(lastRejectedWrite, index);
      if (!defersMismatches) {
        return null;
      }
      firstMismatch = Math.min(firstMismatch, index);
    }
    int[] candidates = partition.candidatesAfter(node.candidates, move);
    return new Node<>(node, index, step.state(), candidates, node.usedPending, firstMismatch);
  }

  private @Nullable Node<S> tryPending(Node<S> node, int pending, SearchBudget budget) {
    budget.chargeComparisons(1);
    int twin = partition.earlierTwin(pending);
    if (node.usedPending.get(pending) || (twin != Partition.NONE && !node.usedPending.get(twin))) {
      return null; // equal inputs are interchangeable, so use them in call order
    }
    int index = partition.completed + pending;
    budget.chargeStep();
    S state = model.step(node.state, partition.operations.get(index).input()).state();
    if (state.equals(node.state)) {
      return null;
    }
    BitSet used = (BitSet) node.usedPending.clone();
    used.set(pending);
    return new Node<>(node, index, state, node.candidates, used, node.firstMismatch);
  }

  /** Remembers a node, unless an equal one had all the same pending operations still available. */
  private boolean visit(Node<S> node, SearchBudget budget) {
    budget.chargeComparisons(node.candidates.length);
    Node<S> first = visited.putIfAbsent(node, node);
    if (first != null) {
      if (first.usedPending.isEmpty()) {
        return false;
      }
      BitSet available = (BitSet) node.usedPending.clone();
      available.flip(0, partition.pending());
      for (Node<S> seen = first; seen != null; seen = seen.nextEqual) {
        budget.chargeComparisons(1 + partition.pending() / Long.SIZE);
        if (!seen.usedPending.intersects(available)) {
          return false;
        }
      }
      node.nextEqual = first.nextEqual;
      first.nextEqual = node;
    }
    budget.chargeNode(
        node.candidates.length * Integer.BYTES + node.usedPending.length() / Byte.SIZE);
    return true;
  }

  /**
   * The situation after some operations have taken effect. Equal nodes have the same future, except
   * for the pending operations that they have used up. The parent links form the search's stack.
   */
  private static final class Node<S> {

    final @Nullable Node<S> parent;
    final int operation; // the one that led here from the parent
    final S state;

    /** The completed operations that can come next. They determine which ones have taken effect. */
    final int[] candidates;

    final BitSet usedPending;

    /** The first to return of the operations that took effect with a wrong output, or the count. */
    final int firstMismatch;

    int nextMove;
    @Nullable Node<S> nextEqual;

    Node(
        @Nullable Node<S> parent,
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
    }

    /** How many returns, from the start of the history, this order accounts for. */
    int explained() {
      return candidates.length == 0 ? firstMismatch : Math.min(candidates[0], firstMismatch);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Node<?> node
          && firstMismatch == node.firstMismatch
          && Arrays.equals(candidates, node.candidates)
          && state.equals(node.state);
    }

    @Override
    public int hashCode() {
      // A large multiplier, because both hashes are often small numbers that would cancel out.
      return (Arrays.hashCode(candidates) * 31 + firstMismatch) * 0x9E3779B1 + state.hashCode();
    }
  }
}
