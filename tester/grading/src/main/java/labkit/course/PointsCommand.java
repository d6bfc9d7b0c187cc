package labkit.course;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import labkit.UsageException;
import labkit.course.gradebook.PointsSheet;
import labkit.course.results.ClassResults;
import labkit.course.results.Grades;
import labkit.events.Plurals;
import labkit.grader.grades.Entries;
import labkit.grader.grades.Entries.Outcome;
import labkit.grader.grades.HandPart;
import labkit.grader.grades.Plan;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.ByHand;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Records the points for the parts that staff grade by hand, and updates the tables and pages. */
@Command(
    name = "points",
    description = {
      "Reads the points and comments for the parts that you grade by hand.",
      "The plan lists those parts under \"byHand\". A blank cell changes nothing."
    },
    footer = "  build/grade points lab4 check-offs.csv",
    exitCodeList = {
      "0:everything in the file was recorded",
      "1:something that it lists was not",
      "2:nothing was recorded, because an input is invalid"
    })
final class PointsCommand extends GraderCommand.Subcommand {

  @Parameters(index = "0", paramLabel = "OUT", description = GraderCommand.HELP_OUT)
  private String out = "";

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = {
        "A CSV file with the students' IDs, and a column named after each part that it grades.",
        "Comments go in a column such as \"Design comment\"."
      })
  private Path file = Path.of("");

  @Option(names = "--id-column", paramLabel = "HEADING", description = GraderCommand.HELP_ID_COLUMN)
  private @Nullable String idColumn;

  @Option(names = "--replace", description = GraderCommand.HELP_GO_BACK)
  private boolean mayGoBack;

  @Override
  public Integer call() throws IOException {
    return OpenAssignment.call(out, project(), this::enter);
  }

  private int enter(OpenAssignment open) throws IOException {
    Grades grades = open.grades().requireComputable();
    Plan plan = grades.plan();
    if (plan.handParts().isEmpty()) {
      throw new UsageException(
          "%s has no part that is graded by hand; add one, as in \"byHand\": {\"Design\": 10}"
              .formatted(open.assignment().planFile()));
    }

    PointsSheet sheet = new PointsSheet(file, idColumn, grades.current(), plan);
    new EditGuard(open.results()).checkReportsAnd(sheet.entries().keySet());
    sheet.problems().forEach(System.out::println);
    boolean isComplete = sheet.problems().isEmpty();
    for (Map.Entry<String, Map<String, String>> row : sheet.entries().entrySet()) {
      Entries entries = new Entries(open.results().submissionFolder(row.getKey()), plan);
      for (Map.Entry<String, String> entry : row.getValue().entrySet()) {
        Outcome outcome = entries.enter(entry.getKey(), entry.getValue(), mayGoBack);
        isComplete &= !outcome.wasRefused();
        if (!outcome.message().isEmpty()) {
          open.results().announce(row.getKey() + ": " + outcome.message());
        }
      }
    }
    ClassResults all = open.showNewFacts();
    System.out.printf(
        "read the points for %s%n",
        Plurals.of(sheet.entries().size(), "submission", "submissions"));
    plan.handParts().forEach(part -> listMissing(part, all));
    for (SubmissionResult result : all.results()) {
      if (!result.isDecided() && !grades.decisions(result.id()).isEmpty()) {
        System.out.println(GradingSummary.lineFor(result));
      }
    }
    return isComplete ? GraderCommand.EXIT_OK : GraderCommand.EXIT_PARTIALLY_GRADED;
  }

  private static void listMissing(HandPart part, ClassResults all) {
    List<String> ids =
        all.results().stream()
            .filter(result ->
                result.parts().stream()
                    .anyMatch(it -> it.name().equals(part.name()) && it.byHand() == ByHand.PENDING))
            .map(SubmissionResult::id)
            .toList();
    if (!ids.isEmpty()) {
      System.out.printf(
          "%s still has no points for %s%n", part.name(), ClassImport.abbreviate(ids));
    }
  }
}
