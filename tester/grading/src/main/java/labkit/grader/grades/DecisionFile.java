package labkit.grader.grades;

import com.google.gson.annotations.SerializedName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import labkit.grader.grades.SubmissionResult.Status;
import org.jspecify.annotations.Nullable;

/**
 * {@code decision.json} in a submission's result folder: a grade that the instructor has set. It
 * holds only for the submission, the assignment and the points that the instructor looked at.
 *
 * @param intake the submission as it was then
 * @param plan the plan's name
 * @param earned the points that it overrode; null if the tests had not finished, or if that kit did
 *     not record them
 */
public record DecisionFile(
    double points,
    @SerializedName("of") double maxPoints,
    String reason,
    String plan,
    IntakeFile intake,
    @Nullable Double earned) {

  public static final String NAME = "decision.json";
  public static final int MAX_REASON_LENGTH = 1_000;

  public DecisionFile {
    TestResult.requireValidPoints(points, maxPoints);
    reason = PlainText.sanitizeLine(reason, MAX_REASON_LENGTH);
  }

  /** A decision that overrides this result. */
  public static DecisionFile overriding(
      SubmissionResult result, IntakeFile intake, double points, String reason) {
    Double earned = result.status() == Status.INCOMPLETE ? null : result.pointsOfParts();
    return new DecisionFile(
        points, result.maxPoints(), reason, result.plan().name(), intake, earned);
  }

  /** Empty if the file is missing or corrupt. */
  public static Optional<DecisionFile> read(Path folder) throws IOException {
    return JsonFile.tryRead(folder.resolve(NAME), DecisionFile.class);
  }

  public void write(Path folder) throws IOException {
    JsonFile.writeCompact(folder.resolve(NAME), this);
  }

  /** The text that {@link #write} stores. */
  public String text() {
    return JsonFile.toCompactJson(this);
  }

  /** A decision that no longer holds calls for a review. */
  public SubmissionResult applyTo(IntakeFile current, SubmissionResult result) {
    if (!isFor(current)) {
      return result.forReview("the upload or the code to grade has changed since " + describe());
    }
    if (!plan.equals(result.plan().name()) || maxPoints != result.maxPoints()) {
      return result.forReview("the plan's name or total has changed since " + describe());
    }
    if (earned != null
        && (result.status() == Status.INCOMPLETE || earned != result.pointsOfParts())) {
      return result.forReview(
          "the submission now earns %s points, but earned %s when %s"
              .formatted(
                  PlainText.formatNumber(result.pointsOfParts(), 2),
                  PlainText.formatNumber(earned, 2),
                  describe()));
    }
    return result.withDecision(this);
  }

  public String describe() {
    return "the course staff set the grade to %s: %s"
        .formatted(PlainText.formatScore(points, maxPoints), reason);
  }

  private boolean isFor(IntakeFile current) {
    if (!intake.submissionHash().equals(current.submissionHash())) {
      return false;
    }
    if (intake.upload() != null && current.upload() != null) {
      return intake.upload().equals(current.upload());
    }
    // Earlier kits recorded no hash for an upload that they refused, only the reasons.
    return !intake.submissionHash().isEmpty() || intake.why().equals(current.why());
  }
}
