package labkit.hints;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.events.Violation;

/**
 * The hints that one run has produced. They are kept apart from the monitors' violations, which aim
 * faults, so that a new hint can never change a verdict.
 */
final class HintLog {

  private final List<Violation> violations = new ArrayList<>();
  private Optional<String> divergence = Optional.empty();

  /** Keeps only the first violation of each kind. */
  void add(Violation violation) {
    if (violations.stream().noneMatch(it -> it.kind() == violation.kind())) {
      violations.add(violation);
    }
  }

  List<Violation> violations() {
    return List.copyOf(violations);
  }

  Optional<String> divergence() {
    return divergence;
  }

  void setDivergence(String description) {
    divergence = Optional.of(description);
  }
}
