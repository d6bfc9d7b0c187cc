package labkit.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.course.intake.HistoryFiles;
import labkit.files.FileTree;
import labkit.grader.GradingSettings;
import labkit.grader.ResultCalculator;
import labkit.grader.ResultsFolder;
import labkit.grader.RowAccess;
import labkit.grader.SubmissionBuild;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.IntakeFile;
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

  /** In a row's folder: its earlier grades, numbered from the oldest. */
  private static final String REPLACED_FOLDER = "replaced";

  /**
   * Brings these submissions' results up to date, and returns the IDs that have work left. Call it
   * with the folder's lock.
   */
  List<String> record(List<Submission> submissions) throws IOException {
    ResultsFolder results = settings.resultsFolder();
    for (Submission submission : submissions) {
      requireUneditedSources(submission);
    }
    ResultCalculator calculator = settings.calculator();
    List<String> unfinished = new ArrayList<>();
    boolean hasReplacedGrades = false;
    for (Submission submission : submissions) {
      Optional<String> note =
          new IdentityNotes(results)
              .replacedGrade(submission, settings.plan(), settings.kit().hash());
      Optional<Path> copy = keepReplacedGrade(submission.id(), submission.hash());
      if (note.isPresent()) {
        results.announce(note.get() + copy.map(it -> "; it is kept in " + it).orElse(""));
        hasReplacedGrades = true;
      }
      if (rescore(currentIntake(submission), calculator) == Status.INCOMPLETE) {
        unfinished.add(submission.id());
      }
    }
    if (hasReplacedGrades) {
      System.err.printf(
          "to undo a replacement, delete %s and grade the earlier batch again%n",
          new HistoryFiles(results, "ID").original());
    }
    return unfinished;
  }

  /**
   * Rescores rows that are not being graded, since the plan or the kit may have changed. Returns
   * the IDs that need more runs.
   */
  List<String> update(List<String> ids) throws IOException {
    ResultCalculator calculator = settings.calculator();
    List<String> unfinished = new ArrayList<>();
    for (String id : ids) {
      Optional<IntakeFile> intake = IntakeFile.read(settings.resultsFolder().submissionFolder(id));
      if (intake.isPresent() && intake.get().isRunnable()) {
        keepReplacedGrade(id, intake.get().submissionHash());
      }
      if (intake.isEmpty() || rescore(intake.get(), calculator) == Status.INCOMPLETE) {
        unfinished.add(id);
      }
    }
    return unfinished;
  }

  private static Status rescore(IntakeFile intake, ResultCalculator calculator) throws IOException {
    calculator.adoptPlan(List.of(intake.id()));
    SubmissionResult result = calculator.compute(intake);
    calculator.write(result);
    return result.status();
  }

  /** A row that is in use may be half written. Compiling checks it again. */
  private void requireUneditedSources(Submission submission) throws IOException {
    RowAccess row = new RowAccess(settings, submission);
    if (row.tryClaim()) {
      try {
        new SubmissionBuild(settings, submission).requireUnedited();
      } finally {
        row.release();
      }
    }
  }

  /** Saves a finished grade that other code or another kit will replace, with its evidence. */
  private Optional<Path> keepReplacedGrade(String id, String submissionHash) throws IOException {
    Path row = settings.resultsFolder().submissionFolder(id);
    if (SubmissionResult.tryRead(row).filter(it -> isReplaced(it, submissionHash)).isEmpty()) {
      return Optional.empty();
    }
    Path parent = row.resolve(REPLACED_FOLDER);
    Path copy = parent.resolve("1");
    for (int number = 2; Files.exists(copy); number++) {
      copy = parent.resolve(Integer.toString(number));
    }
    for (String name : List.of(SubmissionResult.NAME, "src", "feedback")) {
      if (Files.exists(row.resolve(name))) {
        FileTree.copy(row.resolve(name), FileTree.withParents(copy.resolve(name)));
      }
    }
    return Optional.of(copy);
  }

  private boolean isReplaced(SubmissionResult stored, String submissionHash) {
    return stored.status() != Status.INCOMPLETE
        && !(stored.submissionHash().equals(submissionHash)
            && stored.kitHash().equals(settings.kit().hash()));
  }

  /** Keeps the stored intake if it still holds, and otherwise replaces it with a pending one. */
  private IntakeFile currentIntake(Submission submission) throws IOException {
    Path row = Files.createDirectories(settings.resultsFolder().submissionFolder(submission.id()));
    RowAccess access = new RowAccess(settings, submission);
    // Another grader may have written the intake since.
    Optional<IntakeFile> stored =
        IntakeFile.read(row)
            .filter(it -> it.submissionHash().equals(submission.hash()))
            .filter(it -> it.kitHash().equals(settings.kit().hash()));
    if (stored.isPresent() && access.isRecorded()) {
      return stored.get();
    }
    IntakeFile pending =
        submission.intake(settings.kit().hash(), Status.INCOMPLETE, List.of(NOT_STARTED));
    pending.write(row);
    new StudentsFile(submission.students()).write(row);
    List<String> allowed = settings.plan().allowedCode(submission.id());
    new AboutFile(submission.id(), submission.name(), allowed, submission.notes()).write(row);
    access.record(); // last, so that a crash cannot vouch for an old intake
    return pending;
  }
}
