package labkit.grader.student;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleSupplier;
import java.util.function.ToDoubleFunction;
import labkit.TestName;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.PartProgress.TestProgress;
import labkit.grader.grades.Plan.PlannedTest;

/**
 * Estimates how much of a grade's work is done. Counting runs would mislead, because an exploration
 * is one run but takes as long as dozens of others. Thread-safe.
 */
final class WorkShare {

  private final ToDoubleFunction<PlannedTest> expectedSeconds;

  /** For each exploration that has started, how far it has got, from 0 to 1. */
  private final Map<String, DoubleSupplier> explorations = new ConcurrentHashMap<>();

  WorkShare(ToDoubleFunction<PlannedTest> expectedSeconds) {
    this.expectedSeconds = expectedSeconds;
  }

  /** Counts a test's run in part, until {@link #onRunEnded}. Only an exploration can tell. */
  void onRunStarted(String test, DoubleSupplier shareDone) {
    if (TestName.of(test).isExploration()) {
      explorations.put(test, shareDone);
    }
  }

  /** Keeps the run's last share, because the caller's progress includes it only a moment later. */
  void onRunEnded(String test) {
    explorations.computeIfPresent(
        test,
        (_, running) -> {
          double last = running.getAsDouble();
          return () -> last;
        });
  }

  /**
   * Such as {@code 40% done}. It never says 100%, because the audit may follow.
   *
   * @param unfinished the selected parts that need more runs
   */
  String describe(List<PartProgress> selected, List<PartProgress> unfinished) {
    double shareDone = 1 - sum(unfinished, this::shareLeft) / sum(selected, _ -> 1);
    return Math.clamp(Math.round(100 * shareDone), 0, 99) + "% done";
  }

  private double sum(List<PartProgress> parts, ToDoubleFunction<TestProgress> share) {
    return parts.stream()
        .flatMap(part -> part.tests().stream())
        .mapToDouble(it -> share.applyAsDouble(it) * expectedSeconds.applyAsDouble(it.test()))
        .sum();
  }

  private double shareLeft(TestProgress test) {
    if (test.isFinished()) {
      return 0;
    }
    int seeds = test.test().seeds();
    double running = explorations.getOrDefault(test.name(), () -> 0).getAsDouble();
    return (Math.max(1, seeds - test.runs().size()) - running) / seeds;
  }
}
