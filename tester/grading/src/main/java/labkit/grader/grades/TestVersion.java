package labkit.grader.grades;

import java.util.Map;
import labkit.KitVersion;
import org.jspecify.annotations.Nullable;

/**
 * The version of the tests that a plan was written for, or that a grade comes from. A kit has only
 * its own tests, so whatever needs another version's has to be done in a checkout of that version.
 *
 * @param number null for the earliest versions, which did not record it
 */
public record TestVersion(@Nullable String number) {

  /** The commit that best runs each earlier series of tests; CHANGELOG.md lists the same ones. */
  static final Map<String, String> COMMITS = Map.of("1", "9fb1d86fe", "2.0.0", "b0ea7c036");

  public static final TestVersion CURRENT = new TestVersion(KitVersion.ofTests());

  private static final int MAX_NUMBER_LENGTH = 40;

  public boolean isCurrent() {
    return isSameAs(CURRENT);
  }

  public boolean isSameAs(TestVersion other) {
    return series().equals(other.series());
  }

  /** Versions before 2.0.0 count as one, because the last of them has the tests of all. */
  private String series() {
    return number == null || number.startsWith("1.") ? "1" : KitVersion.testsOf(number);
  }

  /** The advice for getting these tests, such as {@code check out commit 9fb1d86fe}. */
  public String howToGet() {
    String commit = COMMITS.get(series());
    return commit == null ? "check out " + this + " of the kit" : "check out commit " + commit;
  }

  /** Such as {@code version 1.7.0}. */
  @Override
  public String toString() {
    return number == null
        ? "an earlier version"
        : "version " + PlainText.sanitizeLine(number, MAX_NUMBER_LENGTH);
  }
}
