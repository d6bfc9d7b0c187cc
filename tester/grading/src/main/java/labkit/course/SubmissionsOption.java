package labkit.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.course.intake.BatchReader;
import labkit.course.intake.Roster.Batch;
import labkit.grader.GradingSettings;
import labkit.grader.ResultsFolder;
import labkit.grader.compilation.KitClasses;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.submissions.Submission;
import picocli.CommandLine.Option;

/** The {@code --submissions} option, shared by the commands that grade all students' work. */
final class SubmissionsOption {

  /** Importing this many takes long enough to be worth a line, even in a log. */
  private static final int LARGE_CLASS = 50;

  @Option(
      names = "--submissions",
      paramLabel = "FOLDER",
      required = true,
      description =
          "An LMS export, or a folder with one folder, zip or tar per student (make: SUBMISSIONS).")
  Path folder = Path.of("");

  /** Throws if a path cannot work. Call it before creating any file. */
  void requireUsable(ResultsFolder results) {
    KitClasses.requireUsableOnClassPath(results.path());
    if (!Files.exists(folder)) {
      throw new UsageException("submissions folder not found: " + folder);
    }
  }

  /** Finds each student's row in the results; throws if there are no submissions. */
  Batch assignRows(ProjectLayout project, ResultsFolder results) throws IOException {
    Batch batch;
    try {
      batch = new Enrollment(results).roster().assign(project, folder);
    } catch (NotDirectoryException _) {
      throw new UsageException(folder + " is neither a folder nor a zip");
    }
    if (batch.rows().isEmpty()) {
      throw new UsageException("no submissions found in " + folder);
    }
    return batch;
  }

  /**
   * Reads these submissions, keeping the packages that the plan's labs need and adding the given
   * packages: those that students got precompiled.
   */
  List<Submission> read(Batch batch, List<String> ids, GradingSettings settings)
      throws IOException {
    KitClasses kit = settings.kit();
    ResultsFolder results = settings.resultsFolder();
    BatchReader reader = new BatchReader(folder, results.path(), settings.plan(), settings.labs());
    if (ids.size() >= LARGE_CLASS) {
      System.err.printf("reading %d submissions from %s%n", ids.size(), folder);
    }
    List<Submission> all;
    try (GradingProgress progress = new GradingProgress("submissions read", ids.size(), 0)) {
      reader.onRowRead(progress::countFinished);
      all = reader.read(kit.project(), new Enrollment(results).roster(), batch, ids);
    }
    for (String message : reader.messages()) {
      results.announce(message);
    }
    for (Submission submission : all) {
      if (submission.notes().contains(Submission.STARTER_CODE_NOTE)) {
        results.announce(submission.id() + ": " + Submission.STARTER_CODE_NOTE);
      }
    }
    return all.stream()
        .map(submission -> noteUnusedRaft(submission, settings))
        .map(submission -> kit.addGivenPackages(submission, settings.plan().givenPackages()))
        .toList();
  }

  /** A student whose handout lacks the kit's Raft can replay a failure only on their own. */
  private static Submission noteUnusedRaft(Submission submission, GradingSettings settings) {
    return submission.hasPackage("raft")
            && !settings.rafts().contains(RaftImplementation.OWN)
            && !settings.plan().givenPackages().contains("raft")
        ? submission.withNote(
            "the tests ran on the kit's Raft, so a replay on your own Raft may end differently")
        : submission;
  }
}
