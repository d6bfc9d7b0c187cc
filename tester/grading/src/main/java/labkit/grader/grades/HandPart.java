package labkit.grader.grades;

import java.util.Optional;
import labkit.grader.grades.SubmissionResult.ByHand;
import labkit.grader.grades.SubmissionResult.PartResult;
import org.apache.commons.lang3.StringUtils;

/** A part of a plan that staff grade by hand, such as a design document or a check-off. */
public record HandPart(String name, double maxPoints) {

  private static final String OUT_OF = " of ";

  /** The field of the {@link Entries} that holds {@link #entryFor} the student's points. */
  public String pointsField() {
    return "points for " + name;
  }

  public String commentField() {
    return "comment on " + name;
  }

  /** Includes the maximum, because points mean something else once the plan has another. */
  public String entryFor(double points) {
    return PlainText.formatNumber(points, 4) + OUT_OF + PlainText.formatNumber(maxPoints, 4);
  }

  public PartResult score(Entries entries) {
    String entry = entries.value(pointsField());
    Optional<String> conflict = entries.findConflict(pointsField());
    if (conflict.isPresent() || entry.isEmpty()) {
      return pending(conflict.orElse(name + " has not been graded yet"));
    }
    double points = Double.parseDouble(StringUtils.substringBefore(entry, OUT_OF));
    if (!entry.equals(entryFor(points))) {
      return pending(
          "%s got %s points, but is now worth %s"
              .formatted(name, entry, PlainText.formatNumber(maxPoints, 4)));
    }
    String comments = String.join(" ", entries.values(commentField())).strip();
    return new PartResult(name, points, Scorer.rounded(maxPoints), comments, ByHand.GRADED);
  }

  private PartResult pending(String why) {
    return new PartResult(name, 0, Scorer.rounded(maxPoints), why, ByHand.PENDING);
  }
}
