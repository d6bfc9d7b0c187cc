package labkit.explain.code;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cause of a ConcurrentModificationException.
 *
 * @param taken the step that took a view or an iterator
 * @param method how it did, such as {@code subList}
 * @param change a later change to the collection
 */
record StaleView(Step taken, String method, Value change) {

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
      Stream.concat(
              step.inputs.stream(),
              step.values().stream().flatMap(it -> Stream.ofNullable(it.from)).map(it -> it.step))
          .filter(it -> !reached.contains(it))
          .forEach(reached::add);
    }
    return Optional.empty();
  }

  private static Optional<StaleView> takenBy(Step step) {
    return step.reads()
        .filter(it ->
            it.expression.kind == Expression.Kind.CALL && ForeignCall.isView(it.expression.name))
        .flatMap(view ->
            Objects.requireNonNull(view.cell)
                .firstChangeAfter(step)
                .map(it -> new StaleView(step, view.expression.name, it))
                .stream())
        .findFirst();
  }
}
