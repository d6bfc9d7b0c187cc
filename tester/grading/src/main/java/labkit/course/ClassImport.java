package labkit.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import labkit.UsageException;
import labkit.course.intake.Batch;
import labkit.course.intake.BatchReader;
import labkit.events.Plurals;
import labkit.files.FileTree;
import labkit.grader.Assignment;
import labkit.grader.GradingSettings;
import labkit.grader.ResultsFolder;
import labkit.grader.compilation.KitClasses;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.submissions.Submission;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Brings a batch of uploads into a results folder, as one step that no other command can interleave
 * with. Afterward each of its rows has the batch's upload, and a truthful result. The commands that
 * grade a class share its options.
 */
final class ClassImport {
  private static final int MAX_LISTED_IDS = 10;

  /** Importing this many takes long enough to be worth a line, even in a log. */
  private static final int LARGE_CLASS = 50;

  @Mixin RunOptions options = new RunOptions();

  @Option(
      names = "--submissions",
      paramLabel = "FOLDER",
      required = true,
      description =
          "An LMS export, or a folder with one folder, zip or tar per student (make: SUBMISSIONS).")
  Path source = Path.of("");

  @Option(
      names = "--out",
      paramLabel = "FOLDER",
      description = "The results folder; default: marks, beside the plan (make: OUT).")
  private @Nullable Path out;

  /**
   * @param settings with the plan and the seeds that apply in the folder
   * @param batchIds everyone in the batch, whether chosen or not
   * @param unfinished the chosen IDs that have work left
   * @param outdated the IDs outside the batch that have work left
   * @param hasRejectedUploads whether a row ignored an upload that is not for this assignment
   */
  record Imported(
      GradingSettings settings,
      List<String> batchIds,
      List<Submission> submissions,
      List<String> unfinished,
      List<String> outdated,
      boolean hasRejectedUploads) {}

  /** Throws if a path cannot work, without creating any file. */
  Assignment findAssignment() throws IOException {
    Assignment assignment = options.assignment.find(out);
    KitClasses.requireUsableOnClassPath(assignment.results().path());
    if (!Files.exists(source)) {
      throw new UsageException("submissions folder not found: " + source);
    }
    assignment.results().requireSupportedFormats();
    return assignment;
  }

  /**
   * @param only the IDs that the user has chosen; empty for the whole batch
   * @param writesReports false for a job that leaves the tables and pages to a later command
   */
  Imported run(
      Assignment assignment, GradingSettings requested, List<String> only, boolean writesReports)
      throws IOException {
    ResultsFolder results = assignment.results();
    if (!FileTree.entries(results.path()).isEmpty() && !results.locks().haveBeenUsed()) {
      // Refuse someone's own folder before locking adds anything to it.
      try (Batch batch = open(requested)) {
        new EditGuard(results).requireUsable(new BatchReader(batch, results).rows());
      }
    }
    MakeVariables.assignments().hideFromGit(results.path());
    return results
        .locks()
        .call(() -> {
          try (Batch batch = open(requested)) {
            return runWithLock(
                new BatchReader(batch, results), assignment, requested, only, writesReports);
          }
        });
  }

  private Imported runWithLock(
      BatchReader batch,
      Assignment assignment,
      GradingSettings requested,
      List<String> only,
      boolean writesReports)
      throws IOException {
    ResultsFolder results = assignment.results();
    // Another command may have begun to use the folder since the settings were read.
    EarlierGrading.requireSameAssignment(assignment, requested.plan(), requested.testList());
    assignment.openKey();
    List<String> ids = selectedIds(only, batch.rows());
    // Only the selected submissions' journals, because a batch system runs many graders at once.
    for (String id : ids) {
      results.requireSupportedRuns(id);
    }
    if (writesReports) {
      new EditGuard(results).checkReportsAnd(ids);
    } else {
      new EditGuard(results).checkRows(ids);
    }

    EarlierGrading earlier =
        only.isEmpty()
            ? EarlierGrading.forAll(results, batch.owners())
            : EarlierGrading.forSome(results, batch.owners(), ids);
    Plan plan = earlier.resume(requested, assignment.planFile());
    GradingSettings settings =
        options.withPlanAndKey(plan, assignment.attach(MakeVariables.assignments()), requested);
    List<Submission> chosen = read(batch, ids, settings);
    List<String> unfinished = new PendingGrades(settings).record(chosen);
    List<String> outdated =
        earlier.isWholeClass() ? new PendingGrades(settings).update(earlier.otherIds()) : List.of();
    if (only.isEmpty() && !earlier.otherIds().isEmpty()) {
      System.err.printf(
          "%s has nothing from %s, whose earlier uploads still count; to drop a student, delete their folder in %s%n",
          source, abbreviate(earlier.otherIds()), results.path());
    }
    return new Imported(
        settings, batch.rows(), chosen, unfinished, outdated, batch.hasRejectedUploads());
  }

  static String abbreviate(List<String> ids) {
    return Plurals.abbreviate(ids, MAX_LISTED_IDS);
  }

  private List<String> selectedIds(List<String> only, List<String> allIds) {
    if (only.isEmpty()) {
      return allIds;
    }
    List<String> chosen =
        only.stream().flatMap(argument -> splitIds(argument, allIds)).distinct().toList();
    for (String id : chosen) {
      if (!allIds.contains(id)) {
        throw new UsageException("submission %s not found in %s".formatted(id, source));
      }
    }
    return chosen;
  }

  /** Splits at commas, unless the whole argument is an id that contains a comma. */
  private static Stream<String> splitIds(String argument, List<String> allIds) {
    return allIds.contains(argument) ? Stream.of(argument) : Arrays.stream(argument.split(","));
  }

  // ---- Reading the batch

  private Batch open(GradingSettings settings) throws IOException {
    try {
      return new Batch(settings.kit().project(), source);
    } catch (NotDirectoryException _) {
      throw new UsageException(source + " is neither a folder nor a zip");
    }
  }

  /**
   * Reads these submissions, keeping the packages that the plan's labs need and adding the given
   * packages: those that students got precompiled.
   */
  private List<Submission> read(BatchReader reader, List<String> ids, GradingSettings settings)
      throws IOException {
    KitClasses kit = settings.kit();
    ResultsFolder results = settings.resultsFolder();
    if (ids.size() >= LARGE_CLASS) {
      System.err.printf("reading %d submissions from %s%n", ids.size(), source);
    }
    List<Submission> all;
    try (GradingProgress progress = new GradingProgress("submissions read", ids.size(), 0)) {
      all = reader.read(ids, settings.plan(), settings.testList(), progress::countFinished);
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
