package labkit.grader.marks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import labkit.grader.marks.JsonFile.BrokenFileException;
import org.apache.commons.lang3.Validate;
import org.jspecify.annotations.Nullable;

/**
 * {@code result.json}: the result of one submission. It is determined by the files, the plan, the
 * kit and the key, except for its {@link Cost}.
 *
 * @param id the submission's id, which is the name of its folder
 * @param kitVersion the version of the kit that ran the tests; null if that kit did not record it
 * @param keyHash a hash of the key of the hidden seeds
 * @param isolation the weakest isolation of all its runs
 * @param why the reasons for the status, a sentence each
 * @param points the mark; empty if the grading is incomplete or needs a review
 * @param of the maximum of points
 * @param tests the tests that had at least one applicable run
 * @param skipped the runs that did not apply, of all tests
 * @param outdated true if the plan has changed since this grade was computed; otherwise null, which
 *     is not stored
 */
public record SubmissionResult(
    String id,
    String submission,
    String kit,
    @Nullable String kitVersion,
    PlanId plan,
    String keyHash,
    Isolation isolation,
    Status status,
    List<String> why,
    OptionalDouble points,
    double of,
    List<PartResult> parts,
    List<TestResult> tests,
    List<SkippedRuns> skipped,
    Audit audit,
    Cost cost,
    @Nullable Boolean outdated) {

  public static final String NAME = "result.json";

  private static final String OF_EARLIER_PLAN =
      "this grade was computed with an earlier plan; the runs for the current plan have not finished";

  public SubmissionResult {
    Validate.isTrue(!id.isBlank(), "id is empty");
    TestResult.requireAmounts(points.orElse(0), of);
    boolean isMarked = status != Status.REVIEW && status != Status.INCOMPLETE;
    Validate.isTrue(
        points.isPresent() == isMarked,
        "status %s must have %s",
        status,
        isMarked ? "points" : "no points");
    why = List.copyOf(why);
    parts = List.copyOf(parts);
    tests = List.copyOf(tests);
    skipped = List.copyOf(skipped);
  }

  /** Reads the result in a submission's folder. */
  public static SubmissionResult read(Path folder) throws IOException {
    Path file = folder.resolve(NAME);
    SubmissionResult result = JsonFile.read(file, SubmissionResult.class);
    Path name = folder.toAbsolutePath().normalize().getFileName();
    if (name == null || !name.toString().equals(result.id())) {
      throw new BrokenFileException(
          file,
          "this result belongs to a different submission, \"%s\""
              .formatted(PlainText.line(result.id(), 80)));
    }
    return result;
  }

  public void write(Path folder) throws IOException {
    JsonFile.write(folder.resolve(NAME), this);
  }

  /** The result without its cost, to compare two gradings. */
  public SubmissionResult withoutCost() {
    return with(status, why, points, audit, new Cost(0, 0));
  }

  /** The result after an audit that agrees. */
  public SubmissionResult with(Audit itsAudit) {
    return with(status, why, points, itsAudit, cost);
  }

  /** The result with one more sentence about its status. */
  public SubmissionResult withNote(String sentence) {
    List<String> sentences = new ArrayList<>(why);
    sentences.add(sentence);
    return with(status, sentences, points, audit, cost);
  }

  /** The result without a mark, because its audit is missing or differs. */
  public SubmissionResult withoutMark(Status now, String sentence, Audit itsAudit) {
    return with(now, List.of(sentence), OptionalDouble.empty(), itsAudit, cost);
  }

  /** The same mark, while runs for a newer plan are missing. */
  public SubmissionResult ofEarlierPlan() {
    if (isOfEarlierPlan()) {
      return this;
    }
    return new SubmissionResult(
        id,
        submission,
        kit,
        kitVersion,
        plan,
        keyHash,
        isolation,
        status,
        withNote(OF_EARLIER_PLAN).why,
        points,
        of,
        parts,
        tests,
        skipped,
        audit,
        cost,
        true);
  }

  /** Whether its mark is that of an earlier plan than the class has now. */
  public boolean isOfEarlierPlan() {
    return status == Status.GRADED && Boolean.TRUE.equals(outdated);
  }

  private SubmissionResult with(
      Status itsStatus,
      List<String> itsWhy,
      OptionalDouble itsPoints,
      Audit itsAudit,
      Cost itsCost) {
    return new SubmissionResult(
        id,
        submission,
        kit,
        kitVersion,
        plan,
        keyHash,
        isolation,
        itsStatus,
        itsWhy,
        itsPoints,
        of,
        parts,
        tests,
        skipped,
        itsAudit,
        itsCost,
        outdated);
  }

  public record PlanId(String name, String hash) {

    /** Both in one text, as tables have them. */
    public String label() {
      return name + " " + hash;
    }
  }

  /**
   * A part of a lab, such as 4A.
   *
   * @param points the points of all its tests, or less
   * @param of the maximum of points
   * @param why one sentence if it has fewer points than its tests; empty if not
   */
  public record PartResult(String name, double points, double of, String why) {

    public PartResult {
      TestResult.requireAmounts(points, of);
    }
  }

  public enum Status {
    /** All runs of the plan are decided. */
    GRADED,
    /** It was not run, because it has files or code that are not allowed. */
    REFUSED,
    NOT_COMPILED,
    /** All runs are decided, but a person must review it before it gets a mark. */
    REVIEW,
    /** Runs are missing, so there is no mark yet. */
    INCOMPLETE
  }

  /**
   * Whether tests still pass with each server as a process.
   *
   * @param tests the tests that do not
   */
  public record Audit(Verdict verdict, List<String> tests) {

    public static final Audit NOT_RUN = new Audit(Verdict.NOT_RUN, List.of());

    public Audit {
      tests = List.copyOf(tests);
    }

    public enum Verdict {
      AGREES,
      DIFFERS,
      NOT_RUN
    }
  }

  /** The cost of the grading, which may differ between equal gradings. */
  public record Cost(int runs, double cpuSeconds) {

    public Cost {
      Validate.isTrue(runs >= 0 && cpuSeconds >= 0, "the cost is negative");
    }
  }
}
