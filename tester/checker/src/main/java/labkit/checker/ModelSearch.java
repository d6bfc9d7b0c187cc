package labkit.checker;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.checker.Model.Step;
import org.jspecify.annotations.Nullable;

/**
 * Searches depth first for a legal order of one partition's operations, and remembers the
 * situations that it has explored. It starts with the operation that returns first. A node holds a
 * state, the completed operations that may come next, and the pending operations used so far.
 *
 * <p>These shortcuts are sound:
 *
 * <ul>
 *   <li>A node lists only the operations that may come next. Every other operation that was called
 *       before their earliest return has taken effect, and no later one has.
 *   <li>A node is skipped if an equivalent one used a subset of its pending operations. Those are
 *       optional, so the earlier node can do whatever this one can.
 *   <li>A pending operation is used only where it changes the state, since nobody saw its output.
 *   <li>Pending operations with equal inputs are used in call order, because the earlier one is
 *       available wherever the later one is.
 * </ul>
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

  /** A dead end with fewer nodes than this is cheap to explore again. */
  private static final int SMALL_SUBTREE = 16;

  final Partition<I, O> partition;
  private final Model<S, I, O> model;
  private final SearchBudget budget;

  /** The latest node with each hash. Collisions are resolved here, so that they can be charged. */
  private final Map<Integer, SearchNode<S>> visited = new HashMap<>();

  private @Nullable SearchNode<S> current; // null once every order has failed
  private SearchNode<S> best;
  private int nodes;
  private int revisits;
  private long chargedBytes;

  /** The last operation to return that would have changed the state, but for its wrong output. */
  private int lastRejectedWrite = Partition.NONE;

  /** Whether an operation with a wrong output may take effect, to explain the earlier returns. */
  private boolean defersMismatches;

  ModelSearch(Model<S, I, O> model, Partition<I, O> partition, SearchBudget budget) {
    this.model = model;
    this.partition = partition;
    this.budget = budget;
    best = root();
    current = best;
  }

  /**
   * Continues to search for an order that explains every return before the stamp {@code horizon}.
   */
  Outcome advance(long maxMoves, long horizon) {
    long moves = 0;
    while (best.explained() < partition.completed
        && partition.operations.get(best.explained()).end() < horizon) {
      SearchNode<S> node = current;
      if (node == null) {
        return Outcome.ILLEGAL;
      }
      if (!hasMove(node)) {
        forgetIfCheap(node);
        current = node.parent;
        continue;
      }
      if (moves++ == maxMoves || budget.isExhausted()) {
        return Outcome.UNDECIDED;
      }
      SearchNode<S> child = tryMove(node, node.nextMove++);
      if (child != null && visit(child)) {
        descend(node, child);
      }
    }
    return Outcome.LEGAL;
  }

  void releaseMemory() {
    visited.clear();
    budget.refund(chargedBytes);
    chargedBytes = 0;
  }

  /**
   * Finds the first impossible return, after {@link #advance} has proved that there is one. The
   * search may have stopped earlier, at an innocent read that saw a write whose own output is
   * wrong. This second search therefore lets such a write take effect, and fails only at its
   * return. If it exceeds the budget, the first search's dead end is shown.
   */
  DeadEnd<S, I, O> findDeadEnd() {
    releaseMemory();
    if (lastRejectedWrite > best.explained()) {
      SearchNode<S> fallback = best;
      defersMismatches = true;
      current = root();
      if (advance(Long.MAX_VALUE, Operation.NEVER) == Outcome.UNDECIDED) {
        best = fallback;
      }
    }
    int culprit = best.explained();
    SearchNode<S> end = best;
    while (end.firstMismatch == culprit && end.parent != null) {
      end = end.parent;
    }
    List<Integer> order = new ArrayList<>();
    for (SearchNode<S> node = end; node.parent != null; node = node.parent) {
      order.add(node.operation);
    }
    return new DeadEnd<>(partition, order.reversed(), end.state, culprit);
  }

  private SearchNode<S> root() {
    int[] candidates = partition.firstCandidates();
    return new SearchNode<>(
        null, Partition.NONE, model.initial(), candidates, new BitSet(0), partition.completed);
  }

  /** A node's moves are its candidates, followed by the pending operations called so far. */
  private boolean hasMove(SearchNode<S> node) {
    if (node.firstMismatch <= best.explained()) {
      return false;
    }
    int pending = node.nextMove - node.candidates.length;
    return pending < 0
        || (pending < partition.pending()
            && partition.mayPrecede(partition.completed + pending, node.candidates[0]));
  }

  private @Nullable SearchNode<S> tryMove(SearchNode<S> node, int move) {
    if (move >= node.candidates.length) {
      return tryPending(node, move - node.candidates.length);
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
    return new SearchNode<>(node, index, step.state(), candidates, node.usedPending, firstMismatch);
  }

  private @Nullable SearchNode<S> tryPending(SearchNode<S> node, int pending) {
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
    return new SearchNode<>(node, index, state, node.candidates, used, node.firstMismatch);
  }

  /**
   * Remembers a node, unless an equivalent one had used only a subset of its pending operations.
   */
  private boolean visit(SearchNode<S> node) {
    budget.chargeComparisons(node.candidates.length);
    SearchNode<S> latest = visited.putIfAbsent(node.hash, node);
    if (latest == null) {
      return true;
    }
    BitSet unused = (BitSet) node.usedPending.clone();
    unused.flip(0, partition.pending());
    for (SearchNode<S> seen = latest; seen != null; seen = seen.nextWithSameHash) {
      budget.chargeComparisons(1 + partition.pending() / Long.SIZE);
      if (!seen.usedPending.intersects(unused)) {
        if (seen.isEquivalentTo(node)) {
          revisits++;
          return false;
        }
        budget.chargeStep(); // comparing states costs about as much
      }
    }
    node.nextWithSameHash = latest;
    visited.put(node.hash, node);
    return true;
  }

  @SuppressWarnings("ReferenceEquality") // only a new object takes up memory
  private void descend(SearchNode<S> parent, SearchNode<S> child) {
    long stateBytes = child.state == parent.state ? 0 : budget.estimateBytes(child.state);
    int arrayBytes = child.candidates.length * Integer.BYTES + child.usedPending.size() / Byte.SIZE;
    child.bytes = budget.chargeNode(stateBytes + arrayBytes);
    chargedBytes += child.bytes;
    child.number = ++nodes;
    current = child;
    if (child.explained() > best.explained()) {
      best = child;
    }
  }

  /**
   * If different orders rarely lead to the same state, as with appends, most memory would go to
   * small dead ends that are never seen again.
   */
  private void forgetIfCheap(SearchNode<S> node) {
    if (nodes - node.number < SMALL_SUBTREE
        && revisits < visited.size() / 2
        && node.nextWithSameHash == null
        && visited.remove(node.hash, node)) {
      budget.refund(node.bytes);
      chargedBytes -= node.bytes;
    }
  }
}
