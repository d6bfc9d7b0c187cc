package labkit.grader.grades;

import com.google.gson.annotations.SerializedName;
import java.io.IOException;
import java.nio.file.Files;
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
 * @param earned the points that the tests gave then; null if they had not finished, or if that kit
 *     did not record them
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

  /** Applies the folder's decision, if it has one. One that no longer holds calls for a review. */
  public static SubmissionResult apply(Path folder, IntakeFile current, SubmissionResult result)
      throws IOException {
    if (Files.notExists(folder.resolve(NAME))) {
      return result;
    }
    Optional<DecisionFile> stored = read(folder);
    if (stored.isEmpty()) {
      return forReview(result, "the course staff set this grade, but " + NAME + " is damaged");
    }
    DecisionFile decision = stored.get();
    if (!decision.isFor(current)) {
      return forReview(
          result, "the upload or the code to grade has changed since " + decision.describe());
    }
    if (!decision.plan.equals(result.plan().name()) || decision.maxPoints != result.maxPoints()) {
      return forReview(result, "the plan's name or total has changed since " + decision.describe());
    }
    Double earned = decision.earned;
    if (earned != null
        && (result.status() == Status.INCOMPLETE || earned != result.pointsOfParts())) {
      return forReview(
          result,
          "the tests now give %s points, but gave %s when %s"
              .formatted(
                  PlainText.formatNumber(result.pointsOfParts(), 2),
                  PlainText.formatNumber(earned, 2),
                  decision.describe()));
    }
    return result.withDecision(decision);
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

  private static SubmissionResult forReview(SubmissionResult result, String sentence) {
    if (result.status() == Status.INCOMPLETE) {
      return result; // the runs come first
    }
    SubmissionResult flagged = result.withoutGrade(Status.REVIEW, sentence, result.audit());
    for (String reason : result.why()) {
      flagged = flagged.withNote(reason);
    }
    return flagged;
  }
}
