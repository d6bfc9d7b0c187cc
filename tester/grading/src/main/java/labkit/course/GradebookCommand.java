package labkit.course;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.UsageException;
import labkit.course.gradebook.GradebookExport;
import labkit.course.gradebook.GradebookFindings;
import labkit.course.gradebook.GradebookOptions;
import labkit.grader.Assignment;
import labkit.grader.Assignment.PlanConflict;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.TestList;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes the results back to the instructor's gradebook; see docs/instructors/lms.md. */
@Command(
    name = "gradebook",
    description = {
      "Writes the grades to import into your gradebook, and zips the feedback.",
      "Both are written beside FILE. See docs/instructors/lms.md."
    },
    footer = "  build/grade gradebook grading/marks canvas.csv --column \"Lab 4\"",
    exitCodeList = {
      "0:every student has a grade and feedback",
      "1:the files were written, but something that it lists needs your attention",
      "2:nothing was written: an input is invalid or out of date, or an output was edited"
    })
final class GradebookCommand extends GraderCommand.Subcommand {

  @Parameters(index = "0", paramLabel = "OUT", description = GraderCommand.HELP_OUT)
  private String out = "";

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = "Your LMS's gradebook, a Moodle grading worksheet or a roster, as CSV.")
  private Path file = Path.of("");

  @Option(
      names = "--column",
      paramLabel = "HEADING",
      description = "The column to fill in. Default: Grade, or the one named after the plan.")
  private @Nullable String column;

  @Option(
      names = "--id-column",
      paramLabel = "HEADING",
      description = "The column with the students' IDs, if it is not recognized.")
  private @Nullable String idColumn;

  @Option(
      names = "--points",
      paramLabel = "N",
      description = "The grade for full credit. Default: the assignment's or the plan's points.")
  private @Nullable String points;

  @Override
  public Integer call() throws IOException {
    Assignment assignment = MakeVariables.assignments().findGraded(out, null);
    Optional<PlanConflict> conflict = assignment.findPlanConflict();
    if (conflict.filter(PlanConflict::isResolvable).isPresent()) {
      throw new UsageException(conflict.get().message());
    }
    ResultsFolder results = assignment.results();
    TestList testList = TestList.read(project());
    GradebookOptions options = new GradebookOptions(column, idColumn, points);
    GradebookFindings findings =
        results.locks().call(() -> GradebookExport.write(results.path(), file, options, testList));
    System.out.print(findings.text());
    ClassOutputs outputs = new ClassOutputs(results);
    outputs.printAuditWarnings(testList);
    // A waiver under a mistyped ID leaves its student with the wrong grade.
    List<String> doubts =
        new ArrayList<>(
            outputs.unknownIdNotes(PlanFile.readUnchecked(results.planFile()), List.of()));
    conflict.ifPresent(it -> doubts.add("note: " + it.message()));
    doubts.forEach(System.err::println);
    return findings.isComplete() && doubts.isEmpty()
        ? GraderCommand.EXIT_OK
        : GraderCommand.EXIT_PARTIALLY_GRADED;
  }
}
