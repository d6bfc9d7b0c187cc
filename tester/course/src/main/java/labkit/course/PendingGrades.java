package labkit.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.KitJar;
import labkit.Lab;
import labkit.grader.GradingSettings;
import labkit.grader.ResultCalculator;
import labkit.grader.ResultsFolder;
import labkit.grader.SubmissionBuild;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.JsonFile;
import labkit.grader.grades.ShortHash;
import labkit.grader.grades.StudentsFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.submissions.Submission;

/**
 * Gives every submission a truthful row before any work starts. A grade belongs to one version of
 * one upload, so a new upload's row is INCOMPLETE from here on. It does not matter then whether the
 * work is interrupted, fails or never starts.
 */
record PendingGrades(GradingSettings settings) {

  private static final String NOT_STARTED = "this upload has not been graded yet";

  /** Brings these submissions' results up to date, and returns the IDs that have work left. */
  List<String> record(List<Submission> submissions) throws IOException {
    ResultsFolder results = settings.resultsFolder();
    for (Submission submission : submissions) {
      new SubmissionBuild(settings, submission).requireUnedited();
    }
    ResultCalculator calculator = settings.calculator();
    List<String> unfinished = new ArrayList<>();
    for (Submission submission : submissions) {
      Optional<String> note =
          new IdentityNotes(results)
              .replacedGrade(submission, settings.plan(), settings.kit().hash());
      if (note.isPresent()) {
        results.announce(note.get());
      }
      calculator.adoptPlan(List.of(submission.id()));
      SubmissionResult result = calculator.compute(currentIntake(submission));
      calculator.write(result);
      if (result.status() == Status.INCOMPLETE) {
        unfinished.add(submission.id());
      }
    }
    return unfinished;
  }

  /** Keeps the stored intake if it still holds, and otherwise replaces it with a pending one. */
  private IntakeFile currentIntake(Submission submission) throws IOException {
    Path row = Files.createDirectories(settings.resultsFolder().submissionFolder(submission.id()));
    Path inputsFile = row.resolve(ResultsFolder.INPUTS);
    String inputs = hashInputs(submission) + "\n";
    // Another grader may have written the intake since.
    Optional<IntakeFile> stored =
        IntakeFile.read(row)
            .filter(it -> it.submissionHash().equals(submission.hash()))
            .filter(it -> it.kitHash().equals(settings.kit().hash()));
    if (stored.isPresent()
        && Files.exists(inputsFile)
        && inputs.equals(Files.readString(inputsFile))) {
      return stored.get();
    }
    IntakeFile pending =
        submission.intake(settings.kit().hash(), Status.INCOMPLETE, List.of(NOT_STARTED));
    pending.write(row);
    new StudentsFile(submission.students()).write(row);
    new AboutFile(submission.id(), submission.name(), allowedCode(submission), submission.notes())
        .write(row);
    JsonFile.writeText(inputsFile, inputs); // last, so that a crash cannot vouch for an old intake
    return pending;
  }

  private String hashInputs(Submission submission) throws IOException {
    ShortHash hash = new ShortHash().add(Files.readAllBytes(KitJar.HOME.buildFile("allowed")));
    List<Object> inputs =
        List.of(
            submission.hash(),
            submission.uploadHash(),
            submission.name(),
            submission.refusals(),
            submission.notes(),
            allowedCode(submission),
            settings.kit().hash(),
            settings.labs().stream().map(Lab::name).sorted().toList(),
            settings.rafts().stream().sorted().toList());
    inputs.forEach(input -> hash.add(input.toString()));
    return hash.toString();
  }

  private List<String> allowedCode(Submission submission) {
    return settings.plan().allowedCode(submission.id());
  }
}
