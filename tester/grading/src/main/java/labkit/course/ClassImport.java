package labkit.course;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.course.intake.BatchReader;
import labkit.course.intake.Roster.Batch;
import labkit.events.Plurals;
import labkit.files.FileTree;
import labkit.grader.Assignment;
import labkit.grader.GradingSettings;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.Plan;
import labkit.grader.submissions.Submission;

/**
 * Brings a batch of uploads into a results folder, as one step that no other command can interleave
 * with. Afterward each of its rows has the batch's upload, and a truthful result.
 *
 * @param only the IDs that the user has chosen; empty for the whole batch
 * @param writesReports false for a job that leaves the tables and pages to a later command
 */
record ClassImport(
    Assignment assignment,
    RunOptions options,
    SubmissionsOption source,
    List<String> only,
    boolean writesReports) {
  private static final int MAX_LISTED_IDS = 10;
  private static final int MIN_SUSPICIOUS_RESUBMISSIONS = 3;

  /**
   * @param settings with the plan and the seeds that apply in the folder
   * @param batchIds everyone in the batch, whether chosen or not
   * @param unfinished the chosen IDs that have work left
   * @param outdated the IDs outside the batch that have work left
   */
  record Imported(
      GradingSettings settings,
      List<String> batchIds,
      List<Submission> submissions,
      List<String> unfinished,
      List<String> outdated) {}

  Imported run(ProjectLayout project, GradingSettings requested) throws IOException {
    ResultsFolder results = assignment.results();
    if (!FileTree.entries(results.path()).isEmpty() && !results.locks().haveBeenUsed()) {
      // Refuse someone's own folder before locking adds anything to it.
      new EditGuard(results).requireUsable(source.assignRows(project, results).rows());
    }
    MakeVariables.assignments().hideFromGit(results.path());
    return results.locks().call(() -> runWithLock(project, requested));
  }

  private Imported runWithLock(ProjectLayout project, GradingSettings requested)
      throws IOException {
    ResultsFolder results = assignment.results();
    // Another command may have begun to use the folder since the settings were read.
    EarlierGrading.requireSameAssignment(assignment, requested.plan(), requested.testList());
    assignment.openKey();
    Batch batch = source.assignRows(project, results);
    List<String> ids = selectedIds(batch.rows());
    // Only the selected submissions' journals, because a batch system runs many graders at once.
    for (String id : ids) {
      results.requireSupportedRuns(id);
    }
    if (writesReports) {
      new EditGuard(results).checkReportsAnd(ids);
    } else {
      new EditGuard(results).checkRows(ids);
    }

    if (only.isEmpty()) {
      requireMostUploadsKept(project, batch, requested);
    }
    EarlierGrading earlier =
        only.isEmpty()
            ? EarlierGrading.forAll(results, batch)
            : EarlierGrading.forSome(results, batch, ids);
    Plan plan = earlier.resume(requested, assignment.planFile());
    GradingSettings settings =
        options.withPlanAndKey(plan, assignment.attach(MakeVariables.assignments()), requested);
    List<Submission> chosen = source.read(batch, ids, settings);
    List<String> unfinished = new PendingGrades(settings).record(chosen);
    List<String> outdated =
        earlier.isWholeClass() ? new PendingGrades(settings).update(earlier.otherIds()) : List.of();
    if (only.isEmpty() && !earlier.otherIds().isEmpty()) {
      System.err.printf(
          "%s has nothing from %s, whose earlier uploads still count; to drop a student, delete their folder in %s%n",
          source.folder, abbreviate(earlier.otherIds()), results.path());
    }
    return new Imported(settings, batch.rows(), chosen, unfinished, outdated);
  }

  /** The likeliest cause is the next assignment's export, with the last one's plan. */
  private void requireMostUploadsKept(ProjectLayout project, Batch batch, GradingSettings settings)
      throws IOException {
    ResultsFolder results = assignment.results();
    List<String> rows = results.ids();
    List<String> inBatch = rows.stream().filter(Set.copyOf(batch.rows())::contains).toList();
    int tooMany = Math.max(MIN_SUSPICIOUS_RESUBMISSIONS, rows.size() / 2 + 1);
    if (inBatch.size() >= tooMany
        && new BatchReader(source.folder, results.path(), settings.plan(), settings.labs())
            .hasNewUploads(project, batch, inBatch, tooMany)) {
      throw new UsageException(
          "%s would replace most of the uploads in %s, so it looks like another assignment; create one with build/grade plan NAME, or list the students who have resubmitted with --only"
              .formatted(source.folder, results.path()));
    }
  }

  static String abbreviate(List<String> ids) {
    int more = ids.size() - MAX_LISTED_IDS;
    return String.join(", ", ids.subList(0, Math.min(ids.size(), MAX_LISTED_IDS)))
        + (more > 0 ? " and " + Plurals.of(more, "other", "others") : "");
  }

  private List<String> selectedIds(List<String> allIds) {
    if (only.isEmpty()) {
      return allIds;
    }
    List<String> chosen =
        only.stream().flatMap(argument -> splitIds(argument, allIds)).distinct().toList();
    for (String id : chosen) {
      if (!allIds.contains(id)) {
        throw new UsageException("submission %s not found in %s".formatted(id, source.folder));
      }
    }
    return chosen;
  }

  /** Splits at commas, unless the whole argument is an id that contains a comma. */
  private static Stream<String> splitIds(String argument, List<String> allIds) {
    return allIds.contains(argument) ? Stream.of(argument) : Arrays.stream(argument.split(","));
  }
}
