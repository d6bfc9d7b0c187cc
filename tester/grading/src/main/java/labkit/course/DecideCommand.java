package labkit.course;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.UsageException;
import labkit.course.results.StoredGrades;
import labkit.course.results.StoredGrades.Undecided;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.DecisionFile;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.SubmissionResult;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Records a grade that the instructor has chosen, and updates the tables and pages. */
@Command(
    name = "decide",
    description = {
      "Sets a submission's grade, for example after a review.",
      "If the student resubmits or earns other points, the row needs review again."
    },
    footer = {
      "  build/grade decide grading/marks ada 40 \"The clerks share a static map.\"",
      "  build/grade decide grading/marks ada --remove"
    },
    exitCodeList = {GraderCommand.HELP_EXIT_OK, GraderCommand.HELP_EXIT_USAGE})
final class DecideCommand extends GraderCommand.Subcommand {

  @Parameters(index = "0", paramLabel = "OUT", description = GraderCommand.HELP_OUT)
  private String out = "";

  @Parameters(index = "1", paramLabel = "ID", description = "The submission's ID in grades.csv.")
  private String id = "";

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "POINTS",
      description = "The grade, from 0 to the plan's total.")
  private String points = "";

  @Parameters(index = "3..*", paramLabel = "REASON", description = "Shown to the student.")
  private List<String> reasonWords = new ArrayList<>();

  @Option(
      names = "--remove",
      description = "Withdraws the decision, so that the tests count again.")
  private boolean isRemoval;

  @Override
  public Integer call() throws IOException {
    return OpenAssignment.call(out, project(), this::decide);
  }

  private int decide(OpenAssignment open) throws IOException {
    open.requireRow(id);
    ResultsFolder results = open.results();
    StoredGrades grades = open.grades();
    Undecided earned = grades.undecided(id);
    Optional<DecisionFile> decision = parseDecision(earned.intake(), earned.result());
    List<DecisionFile> earlier = grades.decisions(id);
    if (isRemoval
        && earlier.isEmpty()
        && Files.notExists(results.submissionFolder(id).resolve(DecisionFile.NAME))) {
      throw new UsageException(id + " has no decision to remove");
    }
    new EditGuard(results).checkReportsAnd(List.of(id));
    for (DecisionFile each : earlier) {
      results.announce(id + ": withdrawing the decision in which " + each.describe());
    }
    grades.decide(id, decision);
    for (SubmissionResult result : open.showNewFacts().results()) {
      if (result.id().equals(id)) {
        results.log(GradingSummary.lineFor(result));
        System.out.println(GradingSummary.lineFor(result));
      }
    }
    return GraderCommand.EXIT_OK;
  }

  /** Empty for a removal. */
  private Optional<DecisionFile> parseDecision(IntakeFile intake, SubmissionResult result) {
    for (String word : reasonWords) {
      if (word.matches("--?[a-z]\\S*")) {
        throw new UsageException("unknown option " + word + "; see build/grade help decide");
      }
    }
    String reason = String.join(" ", reasonWords).strip();
    if (isRemoval ? !points.isEmpty() : reason.isEmpty()) {
      throw new UsageException(
          "give either POINTS and REASON, or --remove; see build/grade help decide");
    }
    if (isRemoval) {
      return Optional.empty();
    }
    if (!result.missingPoints().isEmpty()) {
      throw new UsageException(
          "%s: %s, and a decision sets the total; run build/grade points first"
              .formatted(id, result.missingPoints().getFirst()));
    }
    if (!points.matches("\\d*\\.?\\d+") || Double.parseDouble(points) > result.maxPoints()) {
      throw new UsageException(
          "POINTS must be a number such as 0.5, from 0 to %s, not %s"
              .formatted(PlainText.formatNumber(result.maxPoints(), 4), points));
    }
    if (reason.length() > DecisionFile.MAX_REASON_LENGTH) {
      throw new UsageException(
          "REASON must be at most %d characters long".formatted(DecisionFile.MAX_REASON_LENGTH));
    }
    return Optional.of(DecisionFile.overriding(result, intake, Double.parseDouble(points), reason));
  }
}
