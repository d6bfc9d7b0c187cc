package labkit.explain.code;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What code reads or changes as a unit: a field, an element, a map's entry, or a collection. */
final class Cell {
  /** The last change by each line, oldest first. */
  private final List<Value> changes = new ArrayList<>(1);

  void add(Value change) {
    changes.removeIf(it -> it.step.site.equals(change.step.site));
    changes.add(change);
  }

  Optional<Value> lastChange() {
    return changes.reversed().stream().findFirst();
  }

  /** Of each line's last change, the earliest one that follows the step. */
  Optional<Value> firstChangeAfter(Step step) {
    return changes.stream().filter(it -> it.step.number > step.number).findFirst();
  }
}
