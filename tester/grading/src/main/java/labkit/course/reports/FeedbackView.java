package labkit.course.reports;

import static labkit.course.reports.FeedbackText.MAX_MESSAGE_LENGTH;
import static labkit.course.reports.FeedbackText.pluralize;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.NoteGroup;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.ByHand;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.TestResult;

/**
 * The contents of one student's feedback page, for {@code feedback.ftlh}. It must reveal nothing
 * about other students, and none of the secret seeds used for grading.
 */
public record FeedbackView(
    SubmissionResult result,
    Optional<AboutFile> about,
    MissingParts missingParts,
    ReplaysFile replays,
    Set<String> withheldTests) {

  public String name() {
    return FeedbackText.studentLabel(result, about);
  }

  public String kitVersion() {
    return FeedbackText.kitVersion(result);
  }

  public List<String> notes() {
    return about.map(AboutFile::notes).orElse(List.of());
  }

  // ---- Score

  public List<String> statusReasons() {
    return FeedbackText.statusReasons(result, MAX_MESSAGE_LENGTH);
  }

  /**
   * The score for one part.
   *
   * @param tone the theme's CSS class for the outcome: passed, failed or warning
   * @param explanation how the score was calculated; empty if there is nothing to explain
   * @param surprising whether no failed test accounts for the score, so that the student needs the
   *     explanation to make sense of it
   */
  public record PartScore(
      String name,
      String points,
      String maxPoints,
      String tone,
      String outcome,
      String explanation,
      boolean surprising) {}

  /** Only those that staff grade, unless the submission was tested to the end. */
  public List<PartScore> parts() {
    boolean wasRun = !result.tests().isEmpty() || !result.skipped().isEmpty();
    boolean hasFinishedRuns =
        switch (result.status()) {
          case GRADED -> wasRun || !result.isDecided();
          case REVIEW -> wasRun;
          case REFUSED, NOT_COMPILED, INCOMPLETE -> false;
        };
    return result.parts().stream()
        .filter(part -> hasFinishedRuns || part.byHand() != null)
        .map(part -> part.byHand() == null ? partScore(part) : handScore(part))
        .toList();
  }

  private static PartScore handScore(PartResult part) {
    boolean isGraded = part.byHand() == ByHand.GRADED;
    return new PartScore(
        part.name(),
        isGraded ? FeedbackText.formatPoints(part.points()) : "?",
        FeedbackText.formatPoints(part.maxPoints()),
        isGraded && part.points() >= part.maxPoints() ? "passed" : "warning",
        isGraded ? "Graded by the course staff" : "Not graded yet",
        isGraded ? part.why() : "",
        /* surprising= */ true);
  }

  private PartScore partScore(PartResult part) {
    List<TestResult> tests =
        result.tests().stream().filter(test -> test.part().equals(part.name())).toList();
    List<TestResult> failed = tests.stream().filter(test -> !test.hasPassed()).toList();
    boolean hasFullCredit = part.points() >= part.maxPoints();
    String tone;
    String outcome;
    if (failed.isEmpty()) {
      boolean hasNotes = result.allNotes().stream().anyMatch(it -> it.part().equals(part.name()));
      String passed =
          pluralize(tests.size(), "test") + " passed" + (hasNotes ? ", with notes" : "");
      tone = hasFullCredit && !tests.isEmpty() && !hasNotes ? "passed" : "warning";
      outcome = tests.isEmpty() ? "No test counted" : passed;
    } else if (failed.stream().allMatch(test -> missingParts.needsMissingPart(result, test))) {
      tone = "warning";
      outcome =
          missingParts.isInUnimplementedPart(result, failed.getFirst())
              ? "Not implemented"
              : "Needs an earlier part";
    } else {
      tone = hasFullCredit ? "warning" : "failed";
      outcome =
          hasFullCredit
              ? "%d failed, no points lost".formatted(failed.size())
              : pluralize(failed.size(), "test") + " failed";
    }
    return new PartScore(
        part.name(),
        FeedbackText.formatPoints(part.points()),
        FeedbackText.formatPoints(part.maxPoints()),
        tone,
        outcome,
        part.why(),
        failed.isEmpty() && !hasFullCredit);
  }

  // ---- What to fix

  /** Whether students can run none of these tests. */
  public boolean areWithheld(List<String> tests) {
    return withheldTests.containsAll(tests);
  }

  public List<FailureCause> bugs() {
    return inOrderToFix(result, replays, missingParts).toList();
  }

  /** The replay that the page would show for the first bug that has one. */
  public static Optional<ReplaysFile.Replay> firstReplay(
      SubmissionResult result, ReplaysFile replays, MissingParts missingParts) {
    return inOrderToFix(result, replays, missingParts)
        .map(FailureCause::exampleForStudent)
        .flatMap(it -> it.replay().stream())
        .findFirst();
  }

  /**
   * The bugs in the order in which to fix them. Those that name a cause come first, because the
   * others are often their symptoms. Next, earlier parts come first, because later parts build on
   * them. Within a part, the bug that fails the most tests comes first. Bugs that cost no points
   * come last.
   */
  private static Stream<FailureCause> inOrderToFix(
      SubmissionResult result, ReplaysFile replays, MissingParts missingParts) {
    List<String> partOrder = result.tests().stream().map(TestResult::part).distinct().toList();
    return FailureCause.groupIntoBugs(Occurrence.in(result, replays), missingParts)
        .sorted(
            Comparator.comparing((FailureCause cause) -> costsNoPoints(result, cause))
                .thenComparing(cause -> !cause.namesCause())
                .thenComparingInt(cause -> partOrder.indexOf(cause.part()))
                .thenComparingInt(cause -> -cause.tests().size())
                .thenComparingInt(cause -> -cause.runs()));
  }

  private static boolean costsNoPoints(SubmissionResult result, FailureCause cause) {
    List<String> affected = cause.occurrences().stream().map(each -> each.test().part()).toList();
    return result.parts().stream()
        .noneMatch(part -> affected.contains(part.name()) && part.points() < part.maxPoints());
  }

  /** What the kit noticed in runs that did not fail. */
  public List<NoteGroup> remarks() {
    return NoteGroup.shownFor(result);
  }

  /** The command that reproduces a remark; empty if it is known only for a secret seed. */
  public String replayOf(NoteGroup remark) {
    return replays.replayFor(remark.example()).map(Occurrence::commandOf).orElse("");
  }

  /** One sentence for each part whose tests fail because code is missing. */
  public List<String> unimplemented() {
    return missingParts.explainUnimplemented(result);
  }

  // ---- Tests

  /** Excludes the tests that {@link #unimplemented} accounts for. */
  public List<TestResult> failedTests() {
    return result.tests().stream()
        .filter(test -> !test.hasPassed() && !missingParts.needsMissingPart(result, test))
        .toList();
  }

  public String scoreOf(TestResult test) {
    return PlainText.formatScore(test.points(), test.maxPoints());
  }
}
