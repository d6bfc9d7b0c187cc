package labkit.grader.grades;

import java.util.Objects;
import java.util.stream.Stream;
import labkit.events.Violation.Certainty;
import labkit.execution.Failure;
import org.apache.commons.lang3.Strings;

/**
 * A run's first invariant violation, as the grader's files store it under {@code firstWrong} and
 * {@code first_wrong}: a tag for its certainty, then its headline. Other programs read the tags, so
 * they stay the same when the labels that students see are reworded.
 *
 * @param headline empty if no violation is known
 */
public record StoredViolation(Certainty certainty, String headline) {

  public static StoredViolation of(Failure failure) {
    return new StoredViolation(
        Objects.requireNonNullElse(failure.certainty(), Certainty.SURE), failure.firstViolation());
  }

  /** The earliest files have no tags, and only certain violations. */
  public static StoredViolation decode(String stored) {
    Certainty certainty =
        Stream.of(Certainty.values())
            .filter(it -> stored.startsWith(tagOf(it)))
            .findFirst()
            .orElse(Certainty.SURE);
    return new StoredViolation(certainty, Strings.CS.removeStart(stored, tagOf(certainty)));
  }

  public String encode() {
    return headline.isEmpty() ? "" : tagOf(certainty) + headline;
  }

  /** The headline with the label that a student sees. */
  public String title() {
    return certainty.prefix + headline;
  }

  private static String tagOf(Certainty certainty) {
    return switch (certainty) {
      case SURE -> "first wrong: ";
      case SUSPECTED -> "suspicious: ";
      case OBSERVED -> "observed: ";
    };
  }
}
