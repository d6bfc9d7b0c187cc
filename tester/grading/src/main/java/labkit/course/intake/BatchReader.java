package labkit.course.intake;

import static java.util.function.Predicate.not;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import labkit.UsageException;
import labkit.course.uploads.SubmissionReader;
import labkit.course.uploads.Submitter;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.JsonFile.BrokenFileException;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.Plan;
import labkit.grader.grades.RosterFile.Owner;
import labkit.grader.grades.TestList;
import labkit.grader.submissions.FileNames;
import labkit.grader.submissions.LabLabel;
import labkit.grader.submissions.Ledger;
import labkit.grader.submissions.Spool;
import labkit.grader.submissions.Submission;
import labkit.grader.submissions.UploadContents;
import labkit.grader.submissions.UploadHistory;
import labkit.grader.submissions.UploadHistory.Arrival;

/** Reads a batch for grading, together with the uploads that its students made in earlier ones. */
public final class BatchReader {

  private static final int MAX_NOTE_LENGTH = 400;

  private final Path source;
  private final ResultsFolder results;
  private final SortedMap<String, Submitter> byRow;
  private final Set<String> knownRows;
  private final List<String> messages = new ArrayList<>();
  private boolean hasRejectedUploads;

  /** Finds each student's row without changing any file, and throws if the batch is empty. */
  public BatchReader(Batch batch, ResultsFolder results) throws IOException {
    this.results = results;
    source = batch.source;
    Roster roster = Roster.of(results);
    knownRows = roster.owners().keySet();
    byRow = roster.assign(batch);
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
  public List<Submission> read(List<String> rows, Plan plan, TestList testList, Runnable onRowRead)
      throws IOException {
    Set<String> unmatchedWaivers = new TreeSet<>(plan.allowed().keySet());
    unmatchedWaivers.removeAll(results.rowFolders().keySet());
    unmatchedWaivers.removeAll(byRow.keySet());
    LabFilter filter = new LabFilter(plan, testList);
    Spool spool = new Spool();
    List<Submission> all = new ArrayList<>();
    for (String row : rows) {
      Submission submission = readRow(row, filter).withId(row).spooledTo(spool);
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

  private Submitter submitterOf(String row) {
    return Objects.requireNonNull(byRow.get(row));
  }

  /** What the instructor should know about the rows that have been read. */
  public List<String> messages() {
    return List.copyOf(messages);
  }

  /** Whether any of those rows had an upload that is not for this assignment. */
  public boolean hasRejectedUploads() {
    return hasRejectedUploads;
  }

  private Submission readRow(String row, LabFilter filter) throws IOException {
    Submitter submitter = submitterOf(row);
    HistoryFiles history = new HistoryFiles(results, row);
    if (!knownRows.contains(row)) {
      history.adoptCopy();
    }
    List<Arrival> earlier;
    try {
      earlier = history.read();
    } catch (BrokenFileException e) {
      messages.add("%s: %s; delete it, and grade each batch again".formatted(row, e.getMessage()));
      return SubmissionReader.read(submitter, filter.neededPackages())
          .forReview("the record of this student's earlier uploads cannot be read");
    }
    List<UploadContents> all = submitter.readUploads(filter.neededPackages());
    // A hosted autograder sees one upload, and has no grade to protect.
    List<UploadContents> rejected =
        submitter.isHosted() ? List.of() : filter.rejected(all, earlier);
    List<UploadContents> current = all.stream().filter(not(rejected::contains)).toList();
    String batch = FileNames.displayPath(source.toRealPath());
    List<Arrival> uploads = UploadHistory.add(earlier, batch, current);
    if (!rejected.isEmpty() && uploads.stream().allMatch(it -> it.contents().sources().isEmpty())) {
      return SubmissionReader.read(submitter, filter.neededPackages())
          .forReview(
              "%s was packed for Lab %s; to grade it anyway, remove its %s"
                  .formatted(
                      rejected.getFirst().name(),
                      String.join(" and ", rejected.getFirst().labels()),
                      LabLabel.FILE));
    }
    Reading reading = Reading.of(submitter, uploads, filter);
    // The instructor settles a review by removing or correcting the uploads that it names.
    if (reading.needsReview() && Reading.of(submitter, earlier, filter).needsReview()) {
      uploads = UploadHistory.replace(earlier, batch, current);
      reading = Reading.of(submitter, uploads, filter);
    }
    history.write(new UploadHistory(reading.reader.fates(), uploads));
    if (!rejected.isEmpty()) {
      hasRejectedUploads = true;
      String note =
          AboutFile.EARLIER_UPLOAD_PREFIX
              + Ledger.list(rejected.stream().map(UploadContents::name).toList());
      addMessage(row, note);
      return reading.submission.withNote(note);
    }
    reading.reader.earlierUploadNote().ifPresent(note -> addMessage(row, note));
    explainOtherBatches(row, batch, uploads, reading);
    return reading.submission;
  }

  /** What a student's uploads amount to. */
  private record Reading(SubmissionReader reader, Submission submission) {
    static Reading of(Submitter submitter, List<Arrival> uploads, LabFilter filter) {
      SubmissionReader reader = new SubmissionReader(submitter, uploads, filter.neededPackages());
      Submission submission = reader.submission();
      List<Arrival> doubtful = filter.doubtful(uploads);
      if (doubtful.isEmpty() || submission.needsReview()) {
        return new Reading(reader, submission);
      }
      List<Arrival> others = uploads.stream().filter(not(doubtful::contains)).toList();
      Submission without =
          new SubmissionReader(submitter, others, filter.neededPackages()).submission();
      return new Reading(
          reader,
          without.hash().equals(submission.hash())
              ? submission
              : submission.forReview(
                  "%s has work for another lab or part, so it may not be a resubmission for this one"
                      .formatted(new Ledger(uploads).label(doubtful.getLast()))));
    }

    boolean needsReview() {
      return submission.needsReview();
    }
  }

  private void addMessage(String row, String note) {
    messages.add(row + ": " + PlainText.sanitizeLine(note, MAX_NOTE_LENGTH));
  }

  private void explainOtherBatches(
      String row, String batch, List<Arrival> uploads, Reading reading) {
    Path file = new HistoryFiles(results, row).original();
    Set<String> otherBatches =
        new TreeSet<>(
            reading.needsReview()
                ? uploads.stream().map(Arrival::batch).toList()
                : reading.reader.batchesUsed());
    otherBatches.remove(batch);
    if (!otherBatches.isEmpty() && reading.needsReview()) {
      messages.add(
          "%s: the uploads from %s still count; to choose, delete %s and grade only the batch that should count"
              .formatted(row, String.join(" and ", otherBatches), file));
    } else if (!otherBatches.isEmpty()) {
      messages.add(
          "%s: the uploads from %s still count; to grade only those in %s, delete %s and rerun"
              .formatted(row, String.join(" and ", otherBatches), source, file));
    }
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
