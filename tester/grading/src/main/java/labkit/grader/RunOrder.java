package labkit.grader;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import labkit.TestName;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.PartProgress.TestProgress;
import labkit.grader.grades.StoredRun;

/**
 * Decides which of a submission's tests runs next, when grading may end before all of them have
 * run. The order never changes the result of a complete grading.
 */
@FunctionalInterface
public interface RunOrder {

  /**
   * Ranks the tests by name. The lowest rank runs first, and a test without one does not run. A
   * negative rank marks a first look for a failure.
   */
  Map<String, Integer> rank(List<PartProgress> parts);

  /** Whether grading will probably end with the first look, which nothing should then delay. */
  default boolean expectsFailure() {
    return true;
  }

  /** Within a rank, the lowest position goes first, unless a worker would have to switch labs. */
  default int position(String test) {
    return 0;
  }

  /** The seed to try before the test's others, which go in order. */
  default OptionalInt firstSeedNumber(String test) {
    return OptionalInt.empty();
  }

  /** What a test's next run is good for, from the most to the least useful per second. */
  enum Stage {
    /** Most bugs fail some test on any seed. */
    FIRST_SEED,
    MORE_SEEDS,
    /** One exploration takes as long as hundreds of other runs. */
    EXPLORATION,
    /** It will probably fail as slowly as the other tests in its part. */
    SUSPECT,
    /** Its failure is known, so further runs can only measure the pass rate. */
    FAILING;

    public static Stage of(TestProgress test) {
      if (TestName.of(test.test().name()).isExploration()) {
        return EXPLORATION;
      }
      return test.runs().isEmpty() ? FIRST_SEED : MORE_SEEDS;
    }

    static Stage amongSlowFailures(TestProgress test) {
      if (test.runs().stream().anyMatch(StoredRun::hasFailed)) {
        return FAILING;
      }
      return test.runs().isEmpty() ? SUSPECT : MORE_SEEDS;
    }
  }

  /**
   * For a time limit: one seed of every test, then the other seeds. A part with slow failures, such
   * as an endless loop, gets only the time that the other parts leave.
   */
  static Map<String, Integer> mostInformativeFirst(List<PartProgress> parts) {
    Map<String, Integer> ranks = new HashMap<>();
    for (int i = 0; i < parts.size(); i++) {
      boolean isSlow = parts.get(i).hasSlowFailures();
      for (TestProgress test : parts.get(i).tests()) {
        Stage stage = isSlow ? Stage.amongSlowFailures(test) : Stage.of(test);
        ranks.put(test.test().name(), stage.ordinal() * parts.size() + i);
      }
    }
    return ranks;
  }
}
