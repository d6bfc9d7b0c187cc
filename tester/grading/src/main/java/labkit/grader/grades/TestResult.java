package labkit.grader.grades;

import com.google.gson.annotations.SerializedName;
import java.util.Comparator;
import java.util.List;
import org.apache.commons.lang3.Validate;
import org.jspecify.annotations.Nullable;

/**
 * The result of one test, in a lab part such as 3B, across all its seeds.
 *
 * @param seeds the planned seeds minus the skipped runs; includes seeds that never ran because the
 *     test was stopped after too many failures, or because time ran out
 * @param low with {@code high}, the 95% confidence interval for the pass rate
 * @param credit the fraction of its points that the test earns, from 0 to 1
 * @param failures most frequent first
 */
public record TestResult(
    String name,
    String part,
    int passed,
    int seeds,
    double low,
    double high,
    double credit,
    double points,
    @SerializedName("of") double maxPoints,
    List<FailureGroup> failures) {

  // A total order, so that the file does not depend on the order in which runs were stored.
  private static final Comparator<FailureGroup> BY_DESCENDING_COUNT =
      Comparator.comparingInt(FailureGroup::count)
          .reversed()
          .thenComparingInt(FailureGroup::run)
          .thenComparing(FailureGroup::kind)
          .thenComparing(FailureGroup::firstWrong)
          .thenComparing(FailureGroup::reason)
          .thenComparing(FailureGroup::hash);

  public TestResult {
    Validate.isTrue(
        0 <= passed && passed <= seeds, "'passed' is %s, but the test has %s seeds", passed, seeds);
    Validate.isTrue(
        0 <= low && low <= high && high <= 1,
        "'low' is %s and 'high' is %s; they must be in order and between 0 and 1",
        low,
        high);
    Validate.isTrue(
        0 <= credit && credit <= 1, "'credit' is %s; it must be between 0 and 1", credit);
    requireValidPoints(points, maxPoints);
    failures = failures.stream().sorted(BY_DESCENDING_COUNT).toList();
    long failed = failures.stream().mapToLong(FailureGroup::count).sum();
    Validate.isTrue(
        failed <= seeds - passed,
        "%s failures are listed, but only %s of the seeds failed",
        failed,
        seeds - passed);
  }

  static void requireValidPoints(double points, double maxPoints) {
    Validate.isTrue(
        0 <= points && points <= maxPoints && Double.isFinite(maxPoints),
        "'points' is %s; it must be between 0 and %s",
        points,
        maxPoints);
  }

  /**
   * Runs of one test that failed in the same way.
   *
   * @param kind the kind of failure, such as a failed check, a timeout or a crash
   * @param reason the failure message of one example run
   * @param firstWrong the first invariant violation in that run; empty if unknown
   * @param violationKind the name of its {@code ViolationKind}; null if none was recorded
   * @param run which of the test's seeds the example used, counting from 1
   * @param hash the hash of the example's events
   */
  public record FailureGroup(
      String kind,
      String reason,
      String firstWrong,
      @Nullable String violationKind,
      int count,
      int run,
      String hash) {

    public FailureGroup {
      Validate.isTrue(count > 0 && run >= 0, "count is %s, run is %s", count, run);
    }

    /** What these runs have in common: their {@link StoredRun#groupingKey()}. */
    public String groupingKey() {
      return StoredRun.groupingKey(kind, firstWrong, reason);
    }
  }

  public boolean hasPassed() {
    return seeds > 0 && passed == seeds;
  }

  /** Whether the test counts, because it has runs that were not skipped. */
  boolean applies() {
    return seeds > 0;
  }

  /** Whether no run passed, and every failure was a missing class. */
  boolean failedForMissingClasses() {
    return passed == 0
        && !failures.isEmpty()
        && failures.stream().allMatch(group -> group.reason().contains("NoClassDefFoundError"));
  }

  public int failed() {
    return failures.stream().mapToInt(FailureGroup::count).sum();
  }

  public int notRun() {
    return seeds - passed - failed();
  }

  /** The fraction of seeds that passed; 0 if there were none. */
  public double rate() {
    return seeds == 0 ? 0 : (double) passed / seeds;
  }
}
