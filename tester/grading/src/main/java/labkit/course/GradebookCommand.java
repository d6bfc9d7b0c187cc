package labkit.course;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.course.gradebook.GradebookExport;
import labkit.course.gradebook.GradebookFindings;
import labkit.course.gradebook.GradebookOptions;
import labkit.course.results.ClassResults;
import labkit.course.results.Grades;
import labkit.course.results.StoredGrades;
import labkit.grader.Assignment;
import labkit.grader.Assignments;
import labkit.grader.grades.KitRecord;
import labkit.grader.grades.Plan;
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

  @Option(names = "--id-column", paramLabel = "HEADING", description = GraderCommand.HELP_ID_COLUMN)
  private @Nullable String idColumn;

  @Option(
      names = "--points",
      paramLabel = "N",
      description = "The grade for full credit. Default: the assignment's or the plan's points.")
  private @Nullable String points;

  @Override
  public Integer call() throws IOException {
    return OpenAssignment.call(out, project(), this::fillIn);
  }

  private int fillIn(OpenAssignment open) throws IOException {
    StoredGrades grades = open.grades();
    ClassOutputs outputs = new ClassOutputs(open.results());
    ClassResults all = outputs.refresh(grades);
    GradebookOptions options = new GradebookOptions(column, idColumn, points);
    GradebookFindings findings =
        GradebookExport.write(all, grades.plan(), grades.testList(), file, options);
    System.out.print(findings.text());
    ClassOutputs.printAuditWarnings(all, grades.testList());
    // A waiver under a mistyped ID leaves its student with the wrong grade.
    List<String> notes = new ArrayList<>(outputs.unknownIdNotes(grades.plan(), List.of()));
    if (grades instanceof Grades computed) {
      findChangedTests(open.assignment(), computed).ifPresent(notes::add);
    }
    notes.forEach(System.err::println);
    return findings.isComplete() && notes.isEmpty() && open.doubt().isEmpty()
        ? GraderCommand.EXIT_OK
        : GraderCommand.EXIT_PARTIALLY_GRADED;
  }

  /** Someone may have fixed a test, and forgotten to grade again. */
  private Optional<String> findChangedTests(Assignment assignment, Grades grades)
      throws IOException {
    KitRecord used = grades.calculator().kit();
    Plan plan = grades.plan();
    KitRecord now =
        machine()
            .openKit(project())
            .supplyingRaft(Assignments.raftBeside(assignment.planFile()))
            .describe(plan, used.keyHash());
    return Optional.of(
            "note: the tests, the kit or the JDK have changed since the class was graded; to use them, run the grader again")
        .filter(_ ->
            !now.buildHash(plan, grades.testList())
                .equals(used.buildHash(plan, grades.testList())));
  }
}
