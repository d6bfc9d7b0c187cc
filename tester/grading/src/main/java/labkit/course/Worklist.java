package labkit.course;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.course.intake.Reading;
import labkit.course.results.Grades;
import labkit.grader.GradingSettings;
import labkit.grader.SubmissionBuild;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.submissions.Spool;
import labkit.grader.submissions.Submission;

/**
 * Gathers the submissions that a command is about to grade, and brings their rows up to date. Use
 * it with the folder's lock.
 */
final class Worklist {

  private final GradingSettings settings;
  private final Grades grades;
  private final Spool spool = new Spool();
  private final List<Submission> submissions = new ArrayList<>();
  private final List<String> unfinished = new ArrayList<>();

  Worklist(GradingSettings settings) throws IOException {
    this.settings = settings;
    grades =
        new Grades(
            settings.resultsFolder(),
            settings.plan(),
            settings.testList(),
            settings.calculator().kit());
  }

  /** With the given packages: those that students got precompiled. */
  List<Submission> submissions() {
    return List.copyOf(submissions);
  }

  /** The IDs of the submissions that have work left. */
  List<String> unfinished() {
    return List.copyOf(unfinished);
  }

  /** Empty if the row's facts are missing or damaged, which the tables report. */
  Optional<Reading> add(String id) throws IOException {
    Optional<Reading> reading = grades.read(id);
    Optional<SubmissionResult> result = grades.update(id, reading);
    if (reading.isEmpty() || result.isEmpty()) {
      return Optional.empty();
    }
    Submission submission =
        settings
            .kit()
            .addGivenPackages(reading.get().submission(), settings.plan().givenPackages());
    requireUneditedSources(submission);
    submissions.add(submission.spooledTo(spool));
    if (result.get().status() == Status.INCOMPLETE) {
      unfinished.add(id);
    }
    return reading;
  }

  /** Adds those that have work left, unless another command is already grading them. */
  void addUnfinished(List<String> ids) throws IOException {
    List<String> incomplete = new ArrayList<>();
    for (String id : ids) {
      if (grades.update(id).filter(it -> it.status() == Status.INCOMPLETE).isPresent()) {
        if (settings.resultsFolder().locks().isInUse(id)) {
          return;
        }
        incomplete.add(id);
      }
    }
    for (String id : incomplete) {
      add(id);
    }
  }

  /** A row that is in use may be half written. Compiling checks it again. */
  private void requireUneditedSources(Submission submission) throws IOException {
    try (Closeable lock =
        settings.resultsFolder().locks().tryLockRow(submission.id()).orElse(null)) {
      if (lock != null) {
        new SubmissionBuild(settings, submission).requireUnedited();
      }
    }
  }
}
