package labkit.course.intake;

import static java.util.function.Predicate.not;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import labkit.course.uploads.StoredUpload;
import labkit.course.uploads.SubmissionReader;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.Facts;
import labkit.grader.submissions.LabLabel;
import labkit.grader.submissions.Ledger;
import labkit.grader.submissions.Submission;
import labkit.grader.submissions.UploadContents;
import labkit.grader.submissions.UploadHistory;
import labkit.grader.submissions.UploadHistory.Arrival;

/** Goes through a row's deliveries in order, to find the uploads that count. */
final class DeliveredUploads {

  private final String id;
  private final Facts facts;
  private final LabFilter filter;
  private final Delivery last;

  private List<Arrival> uploads = List.of();

  /** What the last delivery held, and which of that is not for this assignment. */
  private List<UploadContents> delivered = List.of();

  private List<UploadContents> rejected = List.of();

  /** There must be at least one delivery. */
  DeliveredUploads(String id, Facts facts, List<Delivery> deliveries, LabFilter filter)
      throws IOException {
    this.id = id;
    this.facts = facts;
    this.filter = filter;
    last = deliveries.getLast();
    for (Delivery delivery : deliveries) {
      add(delivery);
    }
  }

  static String howToChoose(String id) {
    return "to count only one batch, use build/grade run --submissions BATCH --only %s --replace"
        .formatted(id);
  }

  private void add(Delivery delivery) throws IOException {
    delivered = new ArrayList<>();
    for (StoredUpload upload : delivery.uploads()) {
      delivered.add(upload.load(facts));
    }
    List<Arrival> earlier = uploads;
    // A hosted autograder sees one upload, and has no grade to protect.
    rejected = delivery.sender().isHosted() ? List.of() : filter.rejected(delivered, earlier);
    List<UploadContents> accepted = delivered.stream().filter(not(rejected::contains)).toList();
    uploads = UploadHistory.add(earlier, delivery.batch(), accepted);
    // The instructor settles a review by removing or correcting the uploads that it names.
    List<Arrival> withoutRemoved = UploadHistory.replace(earlier, delivery.batch(), accepted);
    if (withoutRemoved.size() < uploads.size() && needsReview(earlier) && needsReview(uploads)) {
      uploads = withoutRemoved;
    }
  }

  private boolean needsReview(List<Arrival> arrivals) {
    return submissionOf(readerOf(arrivals), arrivals).needsReview();
  }

  private SubmissionReader readerOf(List<Arrival> arrivals) {
    return new SubmissionReader(last.sender(), arrivals, filter.neededPackages());
  }

  private Submission submissionOf(SubmissionReader reader, List<Arrival> arrivals) {
    Submission submission = reader.submission();
    if (submission.notes().contains(Submission.STARTER_CODE_NOTE)
        && arrivals.stream().map(Arrival::contents).anyMatch(filter::hasOwnCode)
        && arrivals.size() > 1) {
      return submission.forReview(
          "the newest upload has only the starter code, but another has more; keep only the one that counts");
    }
    List<Arrival> doubtful = filter.doubtful(arrivals);
    if (doubtful.isEmpty() || submission.needsReview()) {
      return submission;
    }
    List<Arrival> others = arrivals.stream().filter(not(doubtful::contains)).toList();
    return readerOf(others).submission().hash().equals(submission.hash())
        ? submission
        : submission.forReview(
            "%s has work for another lab or part, so it may not be a resubmission for this one"
                .formatted(new Ledger(arrivals).label(doubtful.getLast())));
  }

  Reading read() {
    if (!rejected.isEmpty() && uploads.stream().allMatch(it -> it.contents().sources().isEmpty())) {
      return Reading.of(forAnotherLab(), Optional.empty());
    }
    SubmissionReader reader = readerOf(uploads);
    Submission submission = submissionOf(reader, uploads);
    List<String> messages = new ArrayList<>();
    if (rejected.isEmpty()) {
      reader.earlierUploadNote().ifPresent(messages::add);
      explainOtherBatches(reader, submission).ifPresent(messages::add);
    } else {
      messages.add(
          AboutFile.EARLIER_UPLOAD_PREFIX
              + Ledger.list(rejected.stream().map(UploadContents::name).toList()));
      submission = submission.withNote(messages.getLast());
    }
    return new Reading(submission, Optional.empty(), reader.fates(), messages, !rejected.isEmpty());
  }

  private Submission forAnotherLab() {
    return readerOf(UploadHistory.add(List.of(), last.batch(), delivered))
        .submission()
        .forReview(
            "%s was packed for Lab %s; to grade it anyway, remove its %s"
                .formatted(
                    rejected.getFirst().name(),
                    String.join(" and ", rejected.getFirst().labels()),
                    LabLabel.FILE));
  }

  private Optional<String> explainOtherBatches(SubmissionReader reader, Submission submission) {
    Set<String> others =
        new TreeSet<>(
            submission.needsReview()
                ? uploads.stream().map(Arrival::batch).toList()
                : reader.batchesUsed());
    others.remove(last.batch());
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the uploads from %s still count; %s"
                .formatted(String.join(" and ", others), howToChoose(id)));
  }
}
