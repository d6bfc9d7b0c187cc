package labkit.course.uploads;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.files.Sha256;
import labkit.grader.submissions.ChosenFiles;
import labkit.grader.submissions.Fate;
import labkit.grader.submissions.FileNames;
import labkit.grader.submissions.Submission;
import labkit.grader.submissions.UploadHistory;
import labkit.grader.submissions.UploadHistory.Arrival;
import labkit.grader.submissions.Version;

/**
 * Turns all of a student's uploads into one submission. It is refused if it breaks a rule, and it
 * needs review if it is unclear whose files these are or which versions count, or if the grader
 * could not read them.
 */
public final class SubmissionReader {

  private final Sender sender;
  private final Arrival last;
  private final List<Arrival> uploads;
  private final ChosenFiles chosen;
  private final UnusedUploads unused;
  private final List<String> doubts;
  private final List<String> refusals;

  /** There must be at least one upload. */
  public SubmissionReader(Sender sender, List<Arrival> uploads, Set<String> labPackages) {
    this.sender = sender;
    last = uploads.getLast();
    // A text entry matters only for which attempt is the last.
    this.uploads = uploads.stream().filter(it -> !it.contents().isTextEntry()).toList();
    chosen = new ChosenFiles(this.uploads, labPackages);
    unused = new UnusedUploads(uploads, chosen.selection(), chosen.ledger());
    doubts = findDoubts();
    refusals = doubts.isEmpty() ? findRefusals() : doubts;
  }

  /** Reads the submission for labs with these packages, ignoring any other batches. */
  public static Submission read(Submitter submitter, Set<String> packages) {
    List<Arrival> uploads = UploadHistory.add(List.of(), "", submitter.readUploads(packages));
    return new SubmissionReader(submitter.sender(), uploads, packages).submission();
  }

  /** Reads a folder or archive as a single submission. */
  public static Submission readOne(Path source, Collection<Lab> labs) {
    Set<String> packages = Lab.packagesOf(labs);
    try {
      return read(Submitter.of(List.of(Upload.of(SubmissionEntry.of(source), Map.of()))), packages);
    } catch (IOException _) {
      String name = FileNames.fileName(source);
      String why = "the submission cannot be read: file not found";
      return Submission.refused(SubmissionNames.id(name), name, source, why);
    }
  }

  public Submission submission() {
    SortedMap<String, byte[]> files = new TreeMap<>();
    List<String> notes = new ArrayList<>();
    earlierUploadNote().ifPresent(notes::add);
    if (refusals.isEmpty()) {
      files = chosen.files(notes);
    }
    Sha256 uploadHash = new Sha256();
    uploads.stream().map(it -> it.contents().hash()).distinct().sorted().forEach(uploadHash::add);
    return new Submission(
        sender.id(),
        sender.name(),
        origin(),
        Submission.inMemory(files),
        refusals,
        needsReview(),
        notes,
        sender.students(),
        uploadHash.hex(),
        /* supplied= */ new TreeMap<>());
  }

  /** Present if the graded files are not from the student's last attempt. */
  public Optional<String> earlierUploadNote() {
    return refusals.isEmpty() ? unused.note() : Optional.empty();
  }

  /** On a hosted autograder, the student sees a refusal at once and can submit again. */
  public boolean needsReview() {
    return !doubts.isEmpty() && !sender.isHosted();
  }

  public Map<String, Fate> fates() {
    return refusals.isEmpty() ? chosen.fates() : chosen.fatesIfNotRun();
  }

  /** The batches that the selected files come from. */
  public List<String> batchesUsed() {
    return chosen.selection().selected().stream()
        .map(it -> it.arrival().batch())
        .distinct()
        .toList();
  }

  /** The newest upload that files are taken from, if there is one. */
  private Path origin() {
    Arrival used =
        chosen.selection().selected().stream()
            .map(Version::arrival)
            .max(Comparator.comparingInt(Arrival::round))
            .orElse(last);
    return FileNames.parse(used.contents().origin());
  }

  // ---- Reasons not to run it

  private List<String> findDoubts() {
    List<String> authors =
        sender.isHosted()
            ? List.of()
            : Stream.concat(
                    uploads.stream().flatMap(it -> Authorship.doubtAbout(it.contents()).stream()),
                    Authorship.doubtAboutCanvasNames(uploads)
                        .or(() -> Authorship.doubtAboutNamesakes(uploads))
                        .stream())
                .toList();
    if (!authors.isEmpty()) {
      return authors;
    }
    if (chosen.selection().selected().isEmpty()
        && uploads.stream().anyMatch(it -> it.contents().isUnknown())) {
      return chosen.refusals();
    }
    // A hosted autograder sees one attempt, and its notes reach the student at once.
    return chosen.conflict().or(() -> unused.doubt().filter(_ -> !sender.isHosted())).stream()
        .toList();
  }

  private List<String> findRefusals() {
    if (uploads.isEmpty()) {
      return List.of(
          "no files were submitted, only a text entry: "
              + FileNames.quoted(FileNames.lastPart(last.contents().name())));
    }
    return chosen.refusals();
  }
}
