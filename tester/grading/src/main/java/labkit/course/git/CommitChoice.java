package labkit.course.git;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.course.git.Sighting.Commit;
import labkit.course.uploads.StoredUpload;
import labkit.grader.grades.Entries;
import labkit.grader.grades.Facts;
import labkit.grader.grades.GradedCommit;
import labkit.grader.grades.GradedCommit.Basis;
import labkit.grader.grades.Plan;
import org.apache.commons.lang3.StringUtils;

/**
 * Works out which commit counts, from a row's facts. A commit that the grader saw by the deadline
 * is on time, and one that was missing after the deadline is late. Only in between does it go by
 * the commit's own date.
 */
public final class CommitChoice {

  // The fields of the staff's entries.
  static final String REPOSITORY = "repository";
  static final String DEADLINE = "deadline";
  static final String EXTENSION = "extension";
  static final String COMMIT = "commit";

  private static final int SHORT_ID_LENGTH = 10;
  private static final String HOW_TO_CHOOSE = "name the commit that counts in the roster";

  /** The outcome. */
  public sealed interface Choice {

    /** {@code note} is for the student. */
    record Chosen(GradedCommit commit, StoredUpload files, String note) implements Choice {}

    /** A person must act. */
    record Unclear(String why) implements Choice {}
  }

  private final Entries entries;
  private final List<Snapshot> snapshots;

  /** Of the current repository, oldest first, including those that failed. */
  private final List<Sighting> attempts;

  private final List<Sighting> sightings;

  public CommitChoice(Path row, Plan plan) throws IOException {
    this(row, plan, List.of());
  }

  /** Also considers sightings that have yet to be recorded. */
  CommitChoice(Path row, Plan plan, List<Sighting> unrecorded) throws IOException {
    Facts facts = new Facts(row);
    entries = new Entries(row, plan);
    snapshots = facts.contents(Snapshot.KIND, Snapshot.class);
    String repository = entries.value(REPOSITORY);
    attempts =
        Stream.concat(facts.contents(Sighting.KIND, Sighting.class).stream(), unrecorded.stream())
            .filter(sighting -> sighting.repository().equals(repository))
            .sorted(Comparator.comparingLong(Sighting::startMillis))
            .toList();
    sightings = attempts.stream().filter(sighting -> sighting.failure().isEmpty()).toList();
  }

  public boolean hasRepository() {
    return !entries.values(DEADLINE).isEmpty();
  }

  /** Empty unless staff have named a commit. */
  public Optional<Instant> whenStaffChose() {
    return entries.time(COMMIT).filter(_ -> !entries.value(COMMIT).isEmpty());
  }

  static String shorten(String id) {
    return StringUtils.left(id, SHORT_ID_LENGTH);
  }

  private Optional<ZonedDateTime> extension() {
    return Optional.of(entries.value(EXTENSION)).filter(it -> !it.isEmpty()).map(Deadlines::read);
  }

  /** An extension never shortens the time, as one from an earlier assignment's roster would. */
  private ZonedDateTime deadline() {
    ZonedDateTime general = Deadlines.read(entries.value(DEADLINE));
    return extension().filter(general::isBefore).orElse(general);
  }

  public Optional<String> describeExtension() {
    return extension()
        .map(end ->
            (end.isEqual(deadline())
                    ? "has an extension until %s"
                    : "the extension has no effect, because it ends before the deadline, at %s")
                .formatted(Deadlines.format(end)));
  }

  /** The deadline includes its whole second, because commits are dated in seconds. */
  private boolean isLate(Instant time) {
    return time.getEpochSecond() > deadline().toEpochSecond();
  }

  // ---- The choice

  public Choice choose() {
    Optional<String> conflict =
        Stream.of(REPOSITORY, DEADLINE, EXTENSION, COMMIT)
            .flatMap(field -> entries.findConflict(field).stream())
            .findFirst();
    if (conflict.isPresent()) {
      return new Choice.Unclear(conflict.get() + "; collect again with the right one");
    }
    String named = entries.value(COMMIT);
    if (!named.isEmpty()) {
      return snapshotOf(named)
          .<Choice>map(it -> chosen(it, Basis.CHOSEN_BY_STAFF, ", which the course staff chose"))
          .orElseGet(() -> unclear("the repository has no commit " + named));
    }
    boolean isFinal = firstAfterDeadline().isPresent();
    if (sightings.isEmpty() || (!isFinal && !attempts.getLast().failure().isEmpty())) {
      return unclear("the repository has not been collected yet");
    }
    return lastOnTime()
        .map(commit -> judge(commit, isFinal))
        .orElseGet(() ->
            new Choice.Unclear(
                "the repository has no commit from before the deadline, "
                    + Deadlines.format(deadline())));
  }

  /** If the last attempt failed, that is the more likely cause. */
  private Choice unclear(String why) {
    String failure = attempts.isEmpty() ? "" : attempts.getLast().failure();
    return new Choice.Unclear(failure.isEmpty() ? why : "cannot read the repository: " + failure);
  }

  private Choice judge(Commit commit, boolean isFinal) {
    Snapshot snapshot = snapshotOf(commit.id()).orElse(null);
    if (snapshot == null) {
      return unclear(
          "the files of commit %s have not been fetched; collect again, or %s"
              .formatted(shorten(commit.id()), HOW_TO_CHOOSE));
    }
    Sighting first = sightings.stream().filter(it -> it.has(commit)).findFirst().orElseThrow();
    Optional<Sighting> lacking =
        sightings.subList(0, sightings.indexOf(first)).reversed().stream().findFirst();
    // The student may have forged the date, or merely pushed some time after committing.
    if (isLate(first.end())
        && lacking.filter(it -> commit.dateSeconds() < it.start().getEpochSecond()).isPresent()) {
      return new Choice.Unclear(
          "commit %s is dated %s, but was not in the repository at %s, and was first seen after the deadline; %s"
              .formatted(
                  shorten(commit.id()),
                  show(commit.date()),
                  show(lacking.get().start()),
                  HOW_TO_CHOOSE
                      + lacking
                          .get()
                          .tip()
                          .map(
                              it -> ", such as " + shorten(it.id()) + ", the last one seen in time")
                          .orElse("")));
    }
    if (!isFinal) {
      return chosen(snapshot, Basis.PROVISIONAL, ", which was collected before the deadline");
    }
    Optional<Commit> backdated = findBackdated();
    if (backdated.isPresent()) {
      return chosen(
          snapshot,
          Basis.LATER_ONE_BACKDATED,
          "; commit %s is dated before the deadline, but was pushed after it"
              .formatted(shorten(backdated.get().id())));
    }
    String remark =
        sightings
            .getLast()
            .tip()
            .filter(newest -> !newest.equals(commit) && isLate(newest.date()))
            .map(newest -> "; commit %s came after the deadline".formatted(shorten(newest.id())))
            .orElse("");
    return chosen(snapshot, isLate(first.end()) ? Basis.DATE_ONLY : Basis.SEEN_IN_TIME, remark);
  }

  private Choice chosen(Snapshot snapshot, Basis basis, String remark) {
    Commit commit = snapshot.commit();
    String firstSeen =
        sightings.stream()
            .filter(sighting -> sighting.has(commit))
            .findFirst()
            .map(sighting -> show(sighting.end()))
            .orElse("");
    return new Choice.Chosen(
        new GradedCommit(
            commit.id(), show(commit.date()), firstSeen, Deadlines.format(deadline()), basis),
        snapshot.files(),
        "graded commit %s from %s%s".formatted(shorten(commit.id()), show(commit.date()), remark));
  }

  private String show(Instant time) {
    return Deadlines.format(time.atZone(deadline().getZone()));
  }

  // ---- The evidence

  /** Anything that this sighting lacks is late. */
  private Optional<Sighting> firstAfterDeadline() {
    return sightings.stream().filter(sighting -> isLate(sighting.start())).findFirst();
  }

  /** The last commit that may have been pushed by the deadline. */
  Optional<Commit> lastOnTime() {
    Optional<Sighting> inTime =
        sightings.reversed().stream().filter(it -> !isLate(it.end())).findFirst();
    Optional<Commit> byDate =
        firstAfterDeadline().or(() -> sightings.reversed().stream().findFirst()).stream()
            .flatMap(sighting -> sighting.history().stream())
            .filter(commit -> !isLate(commit.date()))
            .findFirst();
    // Rewriting the history afterward does not take back what was there in time.
    return byDate
        .filter(commit -> inTime.filter(it -> it.has(commit)).isEmpty())
        .or(() -> inTime.flatMap(Sighting::tip));
  }

  private Optional<Commit> findBackdated() {
    int known = sightings.indexOf(firstAfterDeadline().orElseThrow()) + 1;
    Set<Commit> seen = new HashSet<>();
    sightings.subList(0, known).forEach(sighting -> seen.addAll(sighting.history()));
    return sightings.subList(known, sightings.size()).reversed().stream()
        .flatMap(sighting -> sighting.history().stream())
        .filter(commit -> !isLate(commit.date()) && !seen.contains(commit))
        .findFirst();
  }

  // ---- For the collector

  /** {@code id} may be abbreviated. */
  Optional<Snapshot> snapshotOf(String id) {
    return snapshots.stream().filter(it -> it.commit().id().startsWith(id)).findFirst();
  }

  /** The commits that count, or may after an extension, and whose files have not been fetched. */
  List<String> missingSnapshots() {
    Stream<String> candidates =
        Stream.of(lastOnTime(), sightings.getLast().tip())
            .flatMap(Optional::stream)
            .map(Commit::id);
    return Stream.concat(candidates, Stream.of(entries.value(COMMIT)))
        .filter(id -> !id.isEmpty() && snapshotOf(id).isEmpty())
        .distinct()
        .toList();
  }

  /** What an earlier sighting found behind this commit. */
  Optional<List<Commit>> knownHistory(String tip) {
    return sightings.stream()
        .filter(sighting -> sighting.tip().filter(it -> it.id().equals(tip)).isPresent())
        .map(Sighting::history)
        .findFirst();
  }
}
