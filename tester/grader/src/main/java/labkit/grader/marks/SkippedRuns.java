package labkit.grader.marks;

import org.apache.commons.lang3.Validate;

/**
 * Runs of one test that did not apply to a submission for the same reason.
 *
 * @param reason the reason that the first of these runs gave
 * @param run the number of that run's seed, not the seed itself
 */
public record SkippedRuns(String test, String part, String reason, int count, int run) {

  public SkippedRuns {
    Validate.isTrue(count > 0, "count is %s", count);
  }
}
