package labkit.course.intake;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import labkit.Lab;
import labkit.UsageException;
import labkit.course.uploads.SubmissionReader;
import labkit.course.uploads.Submitter;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.JsonFile;
import labkit.grader.grades.JsonFile.BrokenFileException;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.Plan;
import labkit.grader.grades.RosterFile.Owner;
import labkit.grader.submissions.FileNames;
import labkit.grader.submissions.Spool;
import labkit.grader.submissions.Submission;
import labkit.grader.submissions.UploadContents;
import labkit.grader.submissions.UploadHistory;
import labkit.grader.submissions.UploadHistory.Arrival;

/** Reads a batch for grading, together with the uploads that its students made in earlier ones. */
public final class BatchReader {

  private static final String HISTORY_FOLDER = ".uploads";
  private static final int MAX_NOTE_LENGTH = 400;

  private final Path source;
  private final ResultsFolder results;
  private final SortedMap<String, Submitter> byRow;
  private final List<String> messages = new ArrayList<>();

  /** Finds each student's row without changing any file, and throws if the batch is empty. */
  public BatchReader(Batch batch, ResultsFolder results) throws IOException {
    this.results = results;
    source = batch.source;
    byRow = Roster.of(results).assign(batch);
    if (byRow.isEmpty()) {
      throw new UsageException("no submissions found in " + source);
    }
  }

  public List<String> rows() {
    return List.copyOf(byRow.keySet());
  }

  public Map<String, Owner> owners() {
    Map<String, Owner> owners = new TreeMap<>();
    byRow.forEach((row, who) -> owners.put(row, new Owner(who.id(), who.account())));
    return owners;
  }

  /** Returns the submissions of these rows, and records their uploads in the results folder. */
  public List<Submission> read(
      List<String> rows, Plan plan, Collection<Lab> labs, Runnable onRowRead) throws IOException {
    Set<String> unmatchedWaivers = new TreeSet<>(plan.allowed().keySet());
    unmatchedWaivers.removeAll(results.rowFolders().keySet());
    unmatchedWaivers.removeAll(byRow.keySet());
    Spool spool = new Spool();
    List<Submission> all = new ArrayList<>();
    for (String row : rows) {
      Submission submission = readRow(row, Lab.packagesOf(labs)).withId(row).spooledTo(spool);
      onRowRead.run();
      all.add(
          plan.allowed().containsKey(row)
              ? submission
              : doubtAboutWaiver(row, unmatchedWaivers)
                  .map(submission::forReview)
                  .orElse(submission));
    }
    return all;
  }

  /** Whether at least this many of these rows have an upload that is new. Changes no file. */
  public boolean hasNewUploads(List<String> rows, int count, Collection<Lab> labs)
      throws IOException {
    int needed = count;
    for (int i = 0; needed > 0 && rows.size() - i >= needed; i++) {
      List<Arrival> earlier =
          JsonFile.tryRead(historyFile(results.path(), rows.get(i)), UploadHistory.class)
              .map(UploadHistory::uploads)
              .orElse(List.of());
      boolean isNew =
          submitterOf(rows.get(i)).readUploads(Lab.packagesOf(labs)).stream()
              .anyMatch(it -> earlier.stream().noneMatch(old -> old.contents().isSameAs(it)));
      needed -= isNew && !earlier.isEmpty() ? 1 : 0;
    }
    return needed == 0;
  }

  private Submitter submitterOf(String row) {
    return Objects.requireNonNull(byRow.get(row));
  }

  /** What the instructor should know about the rows that have been read. */
  public List<String> messages() {
    return List.copyOf(messages);
  }

  public static Path historyFile(Path resultsFolder, String row) {
    return resultsFolder.resolve(HISTORY_FOLDER).resolve(row + ".json");
  }

  private Submission readRow(String row, Set<String> packages) throws IOException {
    Submitter submitter = submitterOf(row);
    Path file = historyFile(results.path(), row);

    List<Arrival> earlier;
    try {
      earlier = Files.exists(file) ? JsonFile.read(file, UploadHistory.class).uploads() : List.of();
    } catch (BrokenFileException e) {
      messages.add("%s: %s; delete it, and grade each batch again".formatted(row, e.getMessage()));
      return SubmissionReader.read(submitter, packages)
          .forReview("the record of this student's earlier uploads cannot be read");
    }
    String batch = FileNames.displayPath(source.toRealPath());
    List<UploadContents> current = submitter.readUploads(packages);
    List<Arrival> uploads = UploadHistory.add(earlier, batch, current);
    SubmissionReader reader = new SubmissionReader(submitter, uploads, packages);
    // The instructor settles a review by removing or correcting the uploads that it names.
    if (reader.needsReview() && new SubmissionReader(submitter, earlier, packages).needsReview()) {
      uploads = UploadHistory.replace(earlier, batch, current);
      reader = new SubmissionReader(submitter, uploads, packages);
    }
    JsonFile.writeCompact(file, new UploadHistory(reader.fates(), uploads));
    Submission submission = reader.submission();
    reader
        .earlierUploadNote()
        .ifPresent(
            note -> messages.add(row + ": " + PlainText.sanitizeLine(note, MAX_NOTE_LENGTH)));
    Set<String> otherBatches =
        new TreeSet<>(
            submission.needsReview()
                ? uploads.stream().map(Arrival::batch).toList()
                : reader.batchesUsed());
    otherBatches.remove(batch);
    if (!otherBatches.isEmpty() && submission.needsReview()) {
      messages.add(
          "%s: the uploads from %s still count; to choose, delete %s and grade only the batch that should count"
              .formatted(row, String.join(" and ", otherBatches), file));
    } else if (!otherBatches.isEmpty()) {
      messages.add(
          "%s: the uploads from %s still count; to grade only those in %s, delete %s and rerun"
              .formatted(row, String.join(" and ", otherBatches), source, file));
    }
    return submission;
  }

  /**
   * A waiver under one of the student's other IDs is probably theirs. It is not applied, because
   * several students can have had that ID, and a later batch may bring one who has it now.
   */
  private Optional<String> doubtAboutWaiver(String row, Set<String> unmatched) {
    return unmatched.stream()
        .filter(submitterOf(row)::mayBeKnownAs)
        .findFirst()
        .map(id ->
            "the plan lists \"%1$s\" under \"allowed\", which may be another ID for %2$s; rename it to \"%2$s\", or add \"%2$s\": [] if it means someone else"
                .formatted(id, row));
  }
}
