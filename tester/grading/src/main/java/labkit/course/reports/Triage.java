package labkit.course.reports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import labkit.course.results.ClassResults;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.GradedCommit.Basis;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;

/** Picks out the submissions that need the instructor's attention, for the class report. */
public record Triage(ClassResults all, MissingParts missingParts) {

  private static final int MAX_REASON_LENGTH = 400;
  private static final int MAX_REASONS = 3;

  /** Why a submission needs attention, most urgent first: missing grades before low ones. */
  public enum Concern {
    /** Only a person can settle the grade, for example after a failed audit. */
    NEEDS_REVIEW,
    NO_RESULT,
    INCOMPLETE,
    /** Only the parts that staff grade by hand are missing. */
    NEEDS_POINTS,
    /** The grade was computed with an earlier grading plan. */
    EARLIER_PLAN,
    /** The grade is not for the student's last attempt, which has no code. */
    EARLIER_UPLOAD,
    /** The grade stands, but the student pushed a commit with a misleading date. */
    BACKDATED_COMMIT,
    /** Not run, because it is unreadable or breaks a submission rule. */
    REFUSED,
    NOT_COMPILED,
    BELOW_HALF
  }

  /** The submissions that share a concern; never empty. */
  public record Group(Concern concern, List<Entry> entries) {}

  /** One submission in a group. The score is empty unless it is the concern. */
  public record Entry(SubmissionLink link, String score, List<String> reasons) {}

  List<Group> groups() {
    return Stream.of(Concern.values())
        .map(concern -> new Group(concern, entries(concern)))
        .filter(group -> !group.entries().isEmpty())
        .toList();
  }

  private List<Entry> entries(Concern concern) {
    return switch (concern) {
      case NEEDS_REVIEW -> withStatus(Status.REVIEW);
      case NO_RESULT -> withoutResult();
      case INCOMPLETE -> withStatus(Status.INCOMPLETE);
      case EARLIER_PLAN ->
          select(SubmissionResult::isOutdated).map(result -> entry(result, "", List.of())).toList();
      case NEEDS_POINTS ->
          select(SubmissionResult::lacksOnlyPoints).map(it -> entry(it, "", it.why())).toList();
      case BACKDATED_COMMIT ->
          select(this::hasBackdatedCommit).map(result -> entry(result, "", List.of())).toList();
      case EARLIER_UPLOAD -> withEarlierUpload();
      case REFUSED -> withStatus(Status.REFUSED);
      case NOT_COMPILED -> withStatus(Status.NOT_COMPILED);
      case BELOW_HALF -> belowHalf();
    };
  }

  private List<Entry> withStatus(Status status) {
    return select(result -> result.status() == status && !result.lacksOnlyPoints())
        .map(result -> entry(result, "", FeedbackText.statusReasons(result, MAX_REASON_LENGTH)))
        .toList();
  }

  private boolean hasBackdatedCommit(SubmissionResult result) {
    return all.readAboutFile(result)
        .map(AboutFile::commit)
        .filter(commit -> commit.basis() == Basis.LATER_ONE_BACKDATED)
        .isPresent();
  }

  private List<Entry> withEarlierUpload() {
    return select(result -> result.points().isPresent() && !result.isDecided())
        .flatMap(result ->
            all.readAboutFile(result).flatMap(AboutFile::earlierUploadNote).stream()
                .map(note -> PlainText.sanitizeLine(note, MAX_REASON_LENGTH))
                .map(note -> entry(result, "", List.of(note))))
        .toList();
  }

  private List<Entry> withoutResult() {
    List<Entry> entries = new ArrayList<>();
    for (ClassResults.Missing missing : all.missing()) {
      String reason = PlainText.sanitizeLine(missing.reason(), MAX_REASON_LENGTH);
      entries.add(new Entry(SubmissionLink.withoutPage(missing.id()), "", List.of(reason)));
    }
    return entries;
  }

  private List<Entry> belowHalf() {
    return select(result -> result.status() == Status.GRADED && !result.isDecided())
        .filter(result -> 2 * result.points().orElseThrow() < result.maxPoints())
        .sorted(Comparator.comparingDouble(result -> result.points().orElseThrow()))
        .map(result -> entry(result, result.score(), lowScoreReasons(result)))
        .toList();
  }

  /** The unimplemented parts, and the cause of failure in the test that lost the most points. */
  private List<String> lowScoreReasons(SubmissionResult result) {
    List<String> reasons = new ArrayList<>();
    String unimplemented = missingParts.describeUnimplemented(result);
    if (!unimplemented.isEmpty()) {
      reasons.add("Not implemented: " + unimplemented);
    }
    result.tests().stream()
        .filter(test -> !test.failures().isEmpty() && !missingParts.needsMissingPart(result, test))
        .max(Comparator.comparingDouble(test -> test.maxPoints() - test.points()))
        .map(test ->
            FeedbackText.sanitizeName(test.name())
                + ": "
                + FeedbackText.cause(test.failures().getFirst(), MAX_REASON_LENGTH))
        .ifPresent(reasons::add);
    return reasons;
  }

  private Stream<SubmissionResult> select(Predicate<SubmissionResult> filter) {
    return all.results().stream().filter(filter);
  }

  private Entry entry(SubmissionResult result, String score, List<String> reasons) {
    return new Entry(
        SubmissionLink.to(result, all), score, reasons.stream().limit(MAX_REASONS).toList());
  }
}
