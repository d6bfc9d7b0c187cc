package labkit.course;

import static java.util.function.Predicate.not;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import labkit.UsageException;
import labkit.course.intake.Batch;
import labkit.course.intake.BatchReader;
import labkit.course.intake.Reading;
import labkit.events.Plurals;
import labkit.grader.Assignment;
import labkit.grader.GradingSettings;
import labkit.grader.ResultsFolder;
import labkit.grader.compilation.KitClasses;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.RosterFile.Owner;
import labkit.grader.submissions.Submission;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Adds a batch of uploads to a results folder, as one step that no other command can interleave
 * with, and finds the code to grade. The commands that grade a class share its options.
 */
final class ClassImport {

  private static final int MAX_LISTED_IDS = 10;
  private static final int MAX_MESSAGE_LENGTH = 600;

  /** Importing this many takes long enough to be worth a line, even in a log. */
  private static final int LARGE_CLASS = 50;

  private static final String MAKE_GRADE_HINT =
      "; to grade a class, run make grade SUBMISSIONS=FOLDER. Students run make grade in a handout, which make handout writes";

  @Mixin RunOptions options = new RunOptions();

  @Option(
      names = "--submissions",
      paramLabel = "FOLDER",
      description = {
        "An LMS export, or a folder with one folder, zip or tar per student (make: SUBMISSIONS).",
        "Leave it out to grade the work that the results already have."
      })
  @Nullable Path source;

  @Option(
      names = "--out",
      paramLabel = "FOLDER",
      description = "The results folder; default: marks, beside the plan (make: OUT).")
  private @Nullable Path out;

  /**
   * What a command asks for.
   *
   * @param only the IDs that the user has chosen; empty for everyone
   * @param replacesEarlier whether those students' other uploads no longer count
   * @param writesReports false for a job that leaves the tables and pages to a later command
   */
  record Request(List<String> only, boolean replacesEarlier, boolean writesReports) {}

  /**
   * The work to do.
   *
   * @param settings with the seeds that apply in the folder
   * @param batchIds everyone in the batch, whether chosen or not
   * @param submissions the chosen ones, followed by any others that have work left
   * @param unfinished the IDs of those that have work left
   * @param unreadable how many chosen rows have facts that are missing or damaged
   * @param hasRejectedUploads whether a row ignored an upload that is not for this assignment
   */
  record Imported(
      GradingSettings settings,
      List<String> batchIds,
      List<Submission> submissions,
      List<String> unfinished,
      int unreadable,
      boolean hasRejectedUploads) {}

  /** Throws if a path cannot work, without creating any file. */
  Assignment findAssignment() throws IOException {
    Assignment assignment = options.assignment.find(out);
    KitClasses.requireUsableOnClassPath(assignment.results().path());
    if (source == null && !assignment.results().hasRows()) {
      throw new UsageException(
          "--submissions is required"
              + (MakeVariables.invokedByMake() ? MAKE_GRADE_HINT : ", unless you collect first"));
    } else if (source != null && !Files.exists(source)) {
      throw new UsageException("submissions folder not found: " + source);
    }
    assignment.results().requireSupportedFormats();
    return assignment;
  }

  Imported run(Assignment assignment, GradingSettings requested, Request request)
      throws IOException {
    Enrollment enrollment = new Enrollment(assignment, requested);
    ResultsFolder results = assignment.results();
    Path path = source;
    if (path == null) {
      return enrollment.withLock(
          results::ids,
          () -> {
            List<String> ids = selectedIds(request.only, results.ids(), results.path());
            GradingSettings settings = enrollment.enroll(Map.of(), ids, request.writesReports);
            return read(settings, ids, Optional.empty(), request);
          });
    }
    try (Batch batch = open(requested, path)) {
      return enrollment.withLock(
          () -> new BatchReader(batch, results).rows(),
          () -> {
            BatchReader reader = new BatchReader(batch, results);
            List<String> ids = selectedIds(request.only, reader.rows(), path);
            Map<String, Owner> owners = new TreeMap<>(reader.owners());
            owners.keySet().retainAll(Set.copyOf(ids));
            GradingSettings settings = enrollment.enroll(owners, ids, request.writesReports);
            return read(settings, ids, Optional.of(reader), request);
          });
    }
  }

  private static Batch open(GradingSettings settings, Path path) throws IOException {
    try {
      return new Batch(settings.kit().project(), path);
    } catch (NotDirectoryException _) {
      throw new UsageException(path + " is neither a folder nor a zip");
    }
  }

  static String abbreviate(List<String> ids) {
    return Plurals.abbreviate(ids, MAX_LISTED_IDS);
  }

  private static List<String> selectedIds(List<String> only, List<String> allIds, Path place) {
    if (only.isEmpty()) {
      return allIds;
    }
    List<String> chosen =
        only.stream().flatMap(argument -> splitIds(argument, allIds)).distinct().toList();
    for (String id : chosen) {
      if (!allIds.contains(id)) {
        throw new UsageException("submission %s not found in %s".formatted(id, place));
      }
    }
    return chosen;
  }

  /** Splits at commas, unless the whole argument is an id that contains a comma. */
  private static Stream<String> splitIds(String argument, List<String> allIds) {
    return allIds.contains(argument) ? Stream.of(argument) : Arrays.stream(argument.split(","));
  }

  // ---- Reading the rows

  private Imported read(
      GradingSettings settings, List<String> ids, Optional<BatchReader> batch, Request request)
      throws IOException {
    ResultsFolder results = settings.resultsFolder();
    if (ids.size() >= LARGE_CLASS) {
      System.err.printf("reading %d submissions%n", ids.size());
    }
    try (GradingProgress progress = new GradingProgress("submissions read", ids.size(), 0)) {
      if (batch.isPresent()) {
        for (String id : ids) {
          batch.get().deliver(id, settings.plan(), settings.testList(), request.replacesEarlier);
          progress.countFinished();
        }
      }
    }
    Worklist work = new Worklist(settings);
    boolean hasRejectedUploads = false;
    for (String id : ids) {
      Optional<Reading> reading = work.add(id);
      if (reading.isPresent() && batch.isPresent()) {
        announce(reading.get(), results);
        hasRejectedUploads |= reading.get().hasRejectedUploads();
      }
    }
    int unreadable = ids.size() - work.submissions().size();
    List<String> others = results.ids().stream().filter(not(Set.copyOf(ids)::contains)).toList();
    if (request.only.isEmpty() && !others.isEmpty()) {
      System.err.printf(
          "%s has nothing from %s, whose earlier work still counts; to drop a student, delete their folder in %s%n",
          source, abbreviate(others), results.path());
      work.addUnfinished(others);
    }
    return new Imported(
        settings,
        batch.map(BatchReader::rows).orElse(ids),
        work.submissions(),
        work.unfinished(),
        unreadable,
        hasRejectedUploads);
  }

  private static void announce(Reading reading, ResultsFolder results) throws IOException {
    Submission submission = reading.submission();
    List<String> messages = new ArrayList<>(reading.messages());
    if (submission.notes().contains(Submission.STARTER_CODE_NOTE)) {
      messages.add(Submission.STARTER_CODE_NOTE);
    }
    for (String message : messages) {
      results.announce(
          submission.id() + ": " + PlainText.sanitizeLine(message, MAX_MESSAGE_LENGTH));
    }
  }
}
