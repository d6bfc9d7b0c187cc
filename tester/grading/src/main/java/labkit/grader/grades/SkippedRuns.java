package labkit.grader.grades;

import org.apache.commons.lang3.Validate;

/**
 * Runs of one test that were skipped for the same reason: the solution never reached the state that
 * the test checks.
 *
 * @param part the test's lab part, such as 3B
 * @param reason the first run's message
 * @param run which of the test's seeds the first run used, counting from 1
 */
public record SkippedRuns(String test, String part, String reason, int count, int run) {

  public SkippedRuns {
    Validate.isTrue(count > 0, "count is %s", count);
  }
}
