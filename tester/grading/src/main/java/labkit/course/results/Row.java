package labkit.course.results;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.course.intake.Reading;
import labkit.grader.ResultCalculator;
import labkit.grader.ResultCalculator.Earned;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.AuditFile;
import labkit.grader.grades.BuildRecord;
import labkit.grader.grades.DecisionFile;
import labkit.grader.grades.DecisionRecord;
import labkit.grader.grades.Entries;
import labkit.grader.grades.GradedCommit;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.Plan;
import labkit.grader.grades.StudentsFile;
import labkit.grader.grades.StudentsFile.Student;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.submissions.Submission;
import org.jspecify.annotations.Nullable;

/**
 * Everything that follows from the plan and one student's facts.
 *
 * @param earned the result before any decision
 * @param decision the newest one that stands, whether or not it still applies
 * @param problems about runs that could not be read
 */
record Row(
    IntakeFile intake,
    AboutFile about,
    StudentsFile students,
    AuditFile audit,
    SubmissionResult earned,
    Optional<DecisionFile> decision,
    SubmissionResult result,
    List<String> problems) {

  /**
   * What a grade needs to know of a {@link Reading}.
   *
   * @param intake as it is before compiling, and without the kit's hash
   */
  record Upload(
      IntakeFile intake,
      String name,
      List<String> notes,
      List<Student> students,
      @Nullable GradedCommit commit) {

    static Upload of(Reading reading) {
      Submission submission = reading.submission();
      return new Upload(
          submission.intake(/* kitHash= */ ""),
          submission.name(),
          submission.notes(),
          submission.students(),
          reading.commit().orElse(null));
    }
  }

  /** The grade function. It changes nothing. */
  static Row compute(Upload upload, ResultCalculator tests) throws IOException {
    String id = upload.intake.id();
    Path folder = tests.resultsFolder().submissionFolder(id);
    Plan plan = tests.plan();

    Optional<BuildRecord> build = tests.findBuild(id, upload.intake.submissionHash());
    IntakeFile intake =
        ResultCalculator.afterBuild(upload.intake.forKit(tests.kit().kitHash()), build);
    Earned byTests = tests.earned(intake);

    Entries entries = new Entries(folder, plan);
    SubmissionResult earned =
        byTests.result().plus(plan.handParts().stream().map(part -> part.score(entries)).toList());

    List<DecisionRecord> decisions = DecisionRecord.standing(folder);
    List<String> notes = new ArrayList<>(upload.notes);
    build.ifPresent(it -> notes.addAll(it.notes()));
    List<String> allowed = new ArrayList<>(plan.allowedCode(id));
    allowed.addAll(plan.waivedTests(id));
    return new Row(
        intake,
        new AboutFile(id, upload.name, allowed, notes, upload.commit),
        new StudentsFile(upload.students),
        byTests.audits().file(),
        earned,
        DecisionRecord.decisionsIn(decisions).reversed().stream().findFirst(),
        DecisionRecord.apply(decisions, intake, earned),
        byTests.problems());
  }
}
