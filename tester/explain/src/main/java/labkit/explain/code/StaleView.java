package labkit.explain.code;

import java.lang.classfile.instruction.InvokeInstruction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cause of a ConcurrentModificationException.
 *
 * @param taken the step that took a view or an iterator
 * @param method how it did, such as {@code subList}
 * @param change a later change to the collection
 */
record StaleView(Step taken, String method, Cell.Write change) {

  private static final int MAX_STEPS_SEARCHED = 200;

  /**
   * Follows the thrower's inputs back to the nearest such view. Call this before the run goes on,
   * because a cell remembers only each line's last change.
   */
  static Optional<StaleView> behind(Step thrower) {
    List<Step> reached = new ArrayList<>(List.of(thrower));
    for (int i = 0; i < Math.min(reached.size(), MAX_STEPS_SEARCHED); i++) {
      Step step = reached.get(i);
      Optional<StaleView> found = takenBy(step);
      if (found.isPresent()) {
        return found;
      }
      step.allInputs().stream()
          .flatMap(it -> Stream.ofNullable(it.source()))
          .filter(it -> !reached.contains(it))
          .forEach(reached::add);
    }
    return Optional.empty();
  }

  private static Optional<StaleView> takenBy(Step step) {
    return step.site.code.stream()
        .flatMap(it ->
            it instanceof InvokeInstruction call
                ? Stream.of(call.name().stringValue())
                : Stream.empty())
        .filter(ForeignCall::isView)
        .findFirst()
        .flatMap(method ->
            step.cellsRead()
                .flatMap(cell -> cell.firstChangeAfter(step).stream())
                .filter(it -> !it.method().isEmpty() && !it.isSignal())
                .findFirst()
                .map(change -> new StaleView(step, method, change)));
  }
}
