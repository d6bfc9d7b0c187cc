package labkit.grader.grades;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A test's result, and its skipped runs, in which the solution never reached the state that the
 * test checks.
 *
 * @param isFinished false if grading ended before the test had all its runs
 */
record ScoredTest(
    TestResult result, List<SkippedRuns> skipped, List<NotedRuns> notes, boolean isFinished) {

  /** The most frequent reason for skipping if no run counted; otherwise empty. */
  Optional<String> skipReason() {
    return skipped.stream()
        .filter(_ -> !result.applies())
        .max(Comparator.comparingInt(SkippedRuns::count))
        .map(SkippedRuns::reason);
  }
}
