package labkit.course.intake;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import labkit.course.git.CommitChoice;
import labkit.course.git.CommitChoice.Choice;
import labkit.course.git.Sighting;
import labkit.course.git.Snapshot;
import labkit.course.uploads.Sender;
import labkit.course.uploads.StoredUpload;
import labkit.course.uploads.SubmissionReader;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.Entries;
import labkit.grader.grades.Facts;
import labkit.grader.grades.Facts.Fact;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.TestList;
import labkit.grader.grades.TestList.Part;
import labkit.grader.submissions.Submission;
import labkit.grader.submissions.UploadHistory.Arrival;
import org.apache.commons.lang3.StringUtils;

/**
 * Works out the code to grade from the facts in a row: its deliveries and its collected commits.
 */
public final class RowReader {

  private static final List<String> KINDS =
      List.of(
          Delivery.KIND, StoredUpload.ATTACHMENT_KIND, Entries.KIND, Sighting.KIND, Snapshot.KIND);

  private final ResultsFolder results;
  private final Plan plan;
  private final LabFilter filter;
  private final Set<String> unmatchedWaivers;
  private final boolean usesOnlyTheKitsRaft;
  private final String settings;

  public RowReader(ResultsFolder results, Plan plan, TestList testList) throws IOException {
    this.results = results;
    this.plan = plan;
    filter = new LabFilter(plan, testList);
    unmatchedWaivers = new TreeSet<>(plan.allowed().keySet());
    unmatchedWaivers.removeIf(id -> Files.isDirectory(results.submissionFolder(id)));
    usesOnlyTheKitsRaft =
        !plan.rafts(testList).contains(RaftImplementation.OWN)
            && !plan.givenPackages().contains("raft");
    settings =
        List.of(
                plan.name(),
                plan.gradedParts(testList).stream().map(Part::name).sorted().toList(),
                filter.neededPackages(),
                unmatchedWaivers,
                usesOnlyTheKitsRaft)
            .toString();
  }

  /** A text that changes if anything does that {@link #read} depends on, except for the kit. */
  public String inputsOf(String id) throws IOException {
    return settings
        + (!unmatchedWaivers.isEmpty() && plan.allowed().containsKey(id))
        + factsOf(id).state(name -> KINDS.contains(StringUtils.substringBefore(name, '-')));
  }

  private Facts factsOf(String id) {
    return new Facts(results.submissionFolder(id));
  }

  /** Empty if the row has neither an upload nor a repository for this assignment. */
  public Optional<Reading> read(String id) throws IOException {
    Facts facts = factsOf(id);
    List<Fact<Delivery>> deliveries = Delivery.standing(facts, plan);
    CommitChoice commits = new CommitChoice(facts.owner(), plan);
    Optional<Reading> collected =
        commits.hasRepository() ? Optional.of(readCommit(id, commits.choose())) : Optional.empty();
    Optional<Reading> reading = collected;
    if (!deliveries.isEmpty()) {
      Reading uploaded = readUploads(id, deliveries.stream().map(Fact::content).toList());
      reading =
          Optional.of(
              collected
                  .map(it -> choose(id, uploaded, lastReplacement(deliveries), it, commits))
                  .orElse(uploaded));
    }
    return reading.map(it -> it.with(noteUnusedRaft(it.submission().withId(id))));
  }

  // ---- Uploads

  private Reading readUploads(String id, List<Delivery> deliveries) throws IOException {
    Reading reading = new DeliveredUploads(id, factsOf(id), deliveries, filter).read();
    return doubtAboutWaiver(id, deliveries.getLast())
        .map(doubt -> reading.with(reading.submission().forReview(doubt)))
        .orElse(reading);
  }

  /**
   * A waiver under one of the student's other IDs is probably theirs. It is not applied, because
   * several students can have had that ID, and a later batch may bring one who has it now.
   */
  private Optional<String> doubtAboutWaiver(String row, Delivery delivery) {
    return unmatchedWaivers.stream()
        .filter(id -> !plan.allowed().containsKey(row) && delivery.mayBeFrom(id))
        .findFirst()
        .map(id ->
            "the plan lists \"%1$s\" under \"allowed\", which may be another ID for %2$s; rename it to \"%2$s\", or add \"%2$s\": [] if it means someone else"
                .formatted(id, row));
  }

  /** A student whose handout lacks the kit's Raft can replay a failure only on their own. */
  private Submission noteUnusedRaft(Submission submission) {
    return usesOnlyTheKitsRaft && submission.hasPackage("raft")
        ? submission.withNote(
            "the tests ran on the kit's Raft, so a replay on your own Raft may end differently")
        : submission;
  }

  // ---- Commits

  private Reading readCommit(String id, Choice choice) throws IOException {
    return switch (choice) {
      case Choice.Unclear(String why) ->
          Reading.of(
              new Submission(id, id, Path.of(""), new TreeMap<>(), List.of(), List.of())
                  .forReview(why),
              Optional.empty());
      case Choice.Chosen chosen -> {
        Arrival files = new Arrival("", /* round= */ 1, chosen.files().load(factsOf(id)));
        Submission submission =
            new SubmissionReader(Sender.named(id), List.of(files), filter.neededPackages())
                .submission();
        yield Reading.of(submission.withNote(chosen.note()), Optional.of(chosen.commit()));
      }
    };
  }

  private static Optional<Instant> lastReplacement(List<Fact<Delivery>> deliveries) {
    return deliveries.stream()
        .filter(fact -> fact.content().replaces() != null)
        .map(Fact::time)
        .max(Comparator.naturalOrder());
  }

  /** For a student who has both an upload and a repository. Staff's latest choice counts. */
  private static Reading choose(
      String id,
      Reading uploaded,
      Optional<Instant> uploadChosen,
      Reading collected,
      CommitChoice commits) {
    Optional<Instant> commitChosen = commits.whenStaffChose();
    if (uploadChosen.isPresent() || commitChosen.isPresent()) {
      return uploadChosen.orElse(Instant.MIN).isAfter(commitChosen.orElse(Instant.MIN))
          ? uploaded
          : collected;
    }
    if (collected.commit().isPresent()
        && collected.submission().hash().equals(uploaded.submission().hash())) {
      return collected;
    }
    return new Reading(
        uploaded
            .submission()
            .forReview(
                "there is both an upload and a repository; choose the upload with --replace, or a commit in the roster"),
        Optional.empty(),
        uploaded.fates(),
        List.of("this student also has a repository; " + DeliveredUploads.howToChoose(id)),
        uploaded.hasRejectedUploads());
  }
}
