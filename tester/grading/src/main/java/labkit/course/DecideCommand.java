package labkit.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.UsageException;
import labkit.grader.ResultsFolder;
import labkit.grader.StoredGrades;
import labkit.grader.grades.DecisionFile;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestList;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Records a grade that the instructor has chosen, and updates the tables and pages. */
@Command(
    name = "decide",
    description = {
      "Sets a submission's grade, for example after a review.",
      "If the student resubmits or the tests give other points, the row needs review again."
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
    ResultsFolder results = GraderCommand.openResults(out);
    return results.locks().call(() -> decide(results));
  }

  private int decide(ResultsFolder results) throws IOException {
    if (!results.ids().contains(id)) {
      throw new UsageException(
          "submission %s not found in %s; check its ID in grades.csv, or grade it first"
              .formatted(id, results.path()));
    }
    Path folder = results.submissionFolder(id);
    IntakeFile intake =
        IntakeFile.read(folder)
            .orElseThrow(() ->
                new UsageException(
                    id + " has no readable intake.json; finish grading this submission first"));
    TestList testList = TestList.read(project());
    StoredGrades grades = StoredGrades.open(results, testList);
    SubmissionResult earned = grades.earned(intake);
    Optional<DecisionFile> decision = parseDecision(intake, earned);
    if (isRemoval && Files.notExists(folder.resolve(DecisionFile.NAME))) {
      throw new UsageException(id + " has no decision to remove");
    }
    new EditGuard(results).checkReportsAnd(List.of(id));

    Optional<DecisionFile> earlier = DecisionFile.read(folder);
    if (earlier.isPresent()) {
      results.announce(id + ": withdrawing the decision in which " + earlier.get().describe());
    }
    if (decision.isPresent()) {
      decision.get().write(folder);
    } else {
      Files.delete(folder.resolve(DecisionFile.NAME));
    }
    SubmissionResult result = DecisionFile.apply(folder, intake, earned);
    grades.write(result);
    results.log(GradingSummary.lineFor(result));
    new ClassOutputs(results).writeReports(testList);
    System.out.println(GradingSummary.lineFor(result));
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
