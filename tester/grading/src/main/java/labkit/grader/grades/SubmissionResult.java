package labkit.grader.grades;

import com.google.gson.annotations.SerializedName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Stream;
import labkit.grader.grades.JsonFile.BrokenFileException;
import labkit.sandbox.Isolation;
import org.apache.commons.lang3.Validate;
import org.jspecify.annotations.Nullable;

/**
 * {@code result.json} in a submission's result folder. Everything but its {@link Cost} is
 * determined by the row's {@link Facts} and the plan.
 *
 * @param id the submission's id, which is also its folder name
 * @param kitVersion the version of the kit that ran the tests; null if that kit did not record it
 * @param keyHash the hash of the secret key from which the seeds are derived
 * @param isolation the weakest sandbox level of any run
 * @param why the reasons for the status, one sentence each
 * @param points the grade; empty if grading is incomplete or needs review
 * @param tests the tests that had at least one run that was not skipped
 * @param skipped the runs in which the solution never reached the state that the test checks
 * @param outdated true if a kit before 2.1.0 kept this grade although the plan had changed;
 *     otherwise null
 * @param decision the reason that the instructor gave for setting the points; null if the tests set
 *     them
 * @param notes the runs that have notes but did not fail; null if there are none
 */
public record SubmissionResult(
    String id,
    @SerializedName("submission") String submissionHash,
    @SerializedName("kit") String kitHash,
    @Nullable String kitVersion,
    PlanId plan,
    String keyHash,
    Isolation isolation,
    Status status,
    List<String> why,
    OptionalDouble points,
    @SerializedName("of") double maxPoints,
    List<PartResult> parts,
    List<TestResult> tests,
    List<SkippedRuns> skipped,
    Audit audit,
    Cost cost,
    @Nullable Boolean outdated,
    @Nullable String decision,
    @Nullable List<NotedRuns> notes) {

  public static final String NAME = "result.json";

  private static final String OUTDATED_NOTE =
      "this grade was computed with an earlier plan; the runs for the current plan have not finished";

  public SubmissionResult {
    Validate.isTrue(!id.isBlank(), "id is empty");
    TestResult.requireValidPoints(points.orElse(0), maxPoints);
    boolean hasGrade = status.hasPoints();
    Validate.isTrue(
        points.isPresent() == hasGrade,
        "status is %s, so 'points' must be %s",
        status,
        hasGrade ? "a number" : "absent");
    why = List.copyOf(why);
    parts = List.copyOf(parts);
    tests = List.copyOf(tests);
    skipped = List.copyOf(skipped);
    notes = notes == null || notes.isEmpty() ? null : List.copyOf(notes);
  }

  public static SubmissionResult read(Path folder) throws IOException {
    Path file = folder.resolve(NAME);
    SubmissionResult result = JsonFile.read(file, SubmissionResult.class);
    Path name = folder.toAbsolutePath().normalize().getFileName();
    if (name == null || !name.toString().equals(result.id())) {
      throw new BrokenFileException(
          file,
          "this result belongs to a different submission, \"%s\""
              .formatted(PlainText.sanitizeLine(result.id(), 80)));
    }
    return result;
  }

  /** Empty if the file is missing or corrupt. */
  public static Optional<SubmissionResult> tryRead(Path folder) throws IOException {
    try {
      return Optional.of(read(folder));
    } catch (BrokenFileException _) {
      return Optional.empty();
    }
  }

  public void write(Path folder) throws IOException {
    Path file = folder.resolve(NAME);
    GraderFiles files = new GraderFiles(folder);
    if (files.isEdited(file) && JsonFile.tryRead(file, SubmissionResult.class).isEmpty()) {
      files.adopt(file); // damaged, and grading again must repair it
    }
    files.write(file, JsonFile.toJson(this));
  }

  /** Zeroes the cost, so that results from two grading runs can be compared. */
  public SubmissionResult withoutCost() {
    return copyWith(status, why, points, audit, new Cost(0, 0), outdated, decision);
  }

  public SubmissionResult withAudit(Audit newAudit) {
    return copyWith(status, why, points, newAudit, cost, outdated, decision);
  }

  public SubmissionResult withNote(String sentence) {
    List<String> sentences = new ArrayList<>(why);
    sentences.add(sentence);
    return copyWith(status, sentences, points, audit, cost, outdated, decision);
  }

  /** Puts a reason, if there is one, before the others of an incomplete result. */
  public SubmissionResult postponedBecause(@Nullable String reason) {
    if (reason == null || status != Status.INCOMPLETE) {
      return this;
    }
    List<String> sentences = new ArrayList<>(why);
    sentences.addFirst(reason);
    return copyWith(status, sentences, points, audit, cost, outdated, decision);
  }

  /** Withholds the grade, for example because the {@link Audit} is unfinished or has failed. */
  public SubmissionResult withoutGrade(Status newStatus, String sentence, Audit newAudit) {
    return copyWith(
        newStatus, List.of(sentence), OptionalDouble.empty(), newAudit, cost, outdated, decision);
  }

  /**
   * Withholds the grade if any run is undecided, unless its test is waived. Call it after the
   * audit, which treats such runs as passed, just as the parts' points do.
   */
  public SubmissionResult forReviewIfUndecided(Plan gradingPlan) {
    List<String> waived = gradingPlan.waivedTests(id);
    List<NotedRuns> undecided =
        undecidedRuns().stream().filter(runs -> !waived.contains(runs.test())).toList();
    if (undecided.isEmpty() || status == Status.INCOMPLETE) {
      return this;
    }
    NoteGroup group = NoteGroup.worstFirst(undecided).getFirst();
    String sentence =
        "%s neither passed nor failed (%s); if %s as passed, the tests give %s points"
            .formatted(
                group.describeRuns(),
                group.note().text(),
                group.runs() == 1 ? "it counts" : "they count",
                PlainText.formatScore(pointsOfParts(), maxPoints));
    return forReview(sentence);
  }

  public List<NotedRuns> undecidedRuns() {
    return allNotes().stream().filter(runs -> runs.note().isUndecided()).toList();
  }

  double pointsOfParts() {
    return Math.min(
        Scorer.rounded(parts.stream().mapToDouble(PartResult::points).sum()), maxPoints);
  }

  /** Keeps this grade, but flags that the runs for a newer plan have not finished. */
  SubmissionResult asOutdated() {
    return copyWith(status, withNote(OUTDATED_NOTE).why, points, audit, cost, true, decision);
  }

  /** Withholds the grade, for a reason that goes first. Any missing runs come before that. */
  public SubmissionResult forReview(String sentence) {
    if (status == Status.INCOMPLETE) {
      return this;
    }
    List<String> sentences = Stream.concat(Stream.of(sentence), why.stream()).toList();
    return copyWith(
        Status.REVIEW, sentences, OptionalDouble.empty(), audit, cost, outdated, decision);
  }

  /** Adds the parts that staff grade by hand. */
  public SubmissionResult plus(List<PartResult> byHand) {
    double earned = byHand.stream().mapToDouble(PartResult::points).sum();
    double possible = byHand.stream().mapToDouble(PartResult::maxPoints).sum();
    return new SubmissionResult(
            id,
            submissionHash,
            kitHash,
            kitVersion,
            plan,
            keyHash,
            isolation,
            status,
            why,
            points.stream().map(it -> Scorer.rounded(it + earned)).findAny(),
            Scorer.rounded(maxPoints + possible),
            Stream.concat(parts.stream(), byHand.stream()).toList(),
            tests,
            skipped,
            audit,
            cost,
            outdated,
            decision,
            notes)
        .forReviewIfPointsAreMissing();
  }

  /** Withholds the grade while a part that staff grade by hand has no points. */
  public SubmissionResult forReviewIfPointsAreMissing() {
    List<String> missing = missingPoints();
    if (missing.isEmpty() || status == Status.INCOMPLETE) {
      return this;
    }
    List<String> sentences = Stream.concat(why.stream(), missing.stream()).toList();
    return copyWith(
        Status.REVIEW, sentences, OptionalDouble.empty(), audit, cost, outdated, decision);
  }

  public List<String> missingPoints() {
    return parts.stream()
        .filter(part -> part.byHand == ByHand.PENDING)
        .map(PartResult::why)
        .toList();
  }

  /** Whether staff need only enter the points for the parts that they grade by hand. */
  public boolean lacksOnlyPoints() {
    return status == Status.REVIEW && !why.isEmpty() && why.equals(missingPoints());
  }

  /** Sets the total. The parts and tests keep the points that they earned. */
  SubmissionResult withDecision(DecisionFile file) {
    return copyWith(
        Status.GRADED,
        List.of(file.describe()),
        OptionalDouble.of(file.points()),
        audit,
        cost,
        outdated,
        file.reason());
  }

  /**
   * Undoes {@link #withDecision}, or a review that a decision caused. Leaves the audit unapplied.
   */
  public SubmissionResult withoutDecision(IntakeFile intake) {
    Status before = intake.status();
    List<String> reasons = intake.why();
    if (intake.isRunnable() && tests.isEmpty() && skipped.isEmpty()) {
      before = Status.INCOMPLETE;
      reasons = List.of("grading has not finished; rerun the grader to resume it");
    }
    OptionalDouble earned =
        before.hasPoints() ? OptionalDouble.of(pointsOfParts()) : OptionalDouble.empty();
    SubmissionResult restored =
        copyWith(
            before, reasons, earned, audit, cost, /* newOutdated= */ null, /* newDecision= */ null);
    return isOutdated() ? restored.asOutdated() : restored;
  }

  /** Such as {@code 30.24 of 34}; empty if there is no grade. */
  public String score() {
    return points.isPresent() ? PlainText.formatScore(points.getAsDouble(), maxPoints) : "";
  }

  public TestVersion testVersion() {
    return new TestVersion(kitVersion);
  }

  public List<NotedRuns> allNotes() {
    return notes == null ? List.of() : notes;
  }

  /** Whether it was computed with this plan, including the plan's waivers for this student. */
  public boolean follows(Plan gradingPlan, Path folder) throws IOException {
    Set<String> allowed = Set.copyOf(gradingPlan.allowed().getOrDefault(id, List.of()));
    return plan.hash().equals(gradingPlan.hash())
        && AboutFile.read(folder).map(it -> allowed.equals(Set.copyOf(it.allowed()))).orElse(true);
  }

  public boolean isDecided() {
    return decision != null;
  }

  public boolean isOutdated() {
    return status == Status.GRADED && Boolean.TRUE.equals(outdated);
  }

  private SubmissionResult copyWith(
      Status newStatus,
      List<String> newWhy,
      OptionalDouble newPoints,
      Audit newAudit,
      Cost newCost,
      @Nullable Boolean newOutdated,
      @Nullable String newDecision) {
    return new SubmissionResult(
        id,
        submissionHash,
        kitHash,
        kitVersion,
        plan,
        keyHash,
        isolation,
        newStatus,
        newWhy,
        newPoints,
        maxPoints,
        parts,
        tests,
        skipped,
        newAudit,
        newCost,
        newOutdated,
        newDecision,
        notes);
  }

  public record PlanId(String name, String hash) {

    public String label() {
      return name + " " + hash;
    }
  }

  /**
   * The score for a part, such as 4A.
   *
   * @param why explains the score, or is empty if that is clear
   * @param byHand null if tests grade the part
   */
  public record PartResult(
      String name,
      double points,
      @SerializedName("of") double maxPoints,
      String why,
      @Nullable ByHand byHand) {

    public PartResult {
      TestResult.requireValidPoints(points, maxPoints);
    }

    public PartResult(String name, double points, double maxPoints, String why) {
      this(name, points, maxPoints, why, /* byHand= */ null);
    }
  }

  /** Whether staff have entered the points for a part that they grade by hand. */
  public enum ByHand {
    GRADED,
    PENDING
  }

  public enum Status {
    /** All of the plan's runs have completed, or the instructor has set the grade. */
    GRADED,
    /** The submission was not run, because it is unreadable or breaks a submission rule. */
    REFUSED,
    NOT_COMPILED,
    /** A person must review the submission before it gets a grade. */
    REVIEW,
    /** Runs are missing, so there is no grade yet. */
    INCOMPLETE;

    boolean hasPoints() {
      return this != REVIEW && this != INCOMPLETE;
    }
  }

  /**
   * Whether tests still pass with each server in a separate process, where servers cannot share
   * memory. {@code tests} lists the ones that failed.
   */
  public record Audit(Verdict verdict, List<String> tests) {

    public static final Audit NOT_RUN = new Audit(Verdict.NOT_RUN, List.of());

    public Audit {
      tests = List.copyOf(tests);
    }

    /** Whether the audit's runs agree with the simulated runs that the grade is based on. */
    public enum Verdict {
      AGREES,
      DIFFERS,
      NOT_RUN
    }
  }

  /** The resources that grading used, which may vary even when everything else is identical. */
  public record Cost(int runs, double cpuSeconds) {

    public Cost {
      Validate.isTrue(runs >= 0 && cpuSeconds >= 0, "the cost is negative");
    }
  }
}
