package labkit.grader.marks;

import org.apache.commons.lang3.Validate;

/**
 * Runs of one test that were skipped, all for the same reason, because the solution never reached
 * the state that the test checks.
 *
 * @param part the test's lab part, such as 3B
 * @param reason as given by the first of these runs
 * @param run which of the test's seeds the first of these runs used, counting from 1
 */
public record SkippedRuns(String test, String part, String reason, int count, int run) {

  public SkippedRuns {
    Validate.isTrue(count > 0, "count is %s", count);
  }
}
