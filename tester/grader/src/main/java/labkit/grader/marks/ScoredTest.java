package labkit.grader.marks;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A test's result, and the runs left out of it because the test could not set up its situation. */
record ScoredTest(TestResult result, List<SkippedRuns> skipped) {

  /** The most frequent reason if no run applied; empty if the test counts. */
  Optional<String> whyItDoesNotApply() {
    return result.seeds() == 0
        ? skipped.stream().max(Comparator.comparingInt(SkippedRuns::count)).map(SkippedRuns::reason)
        : result.format1SkipReason();
  }
}
