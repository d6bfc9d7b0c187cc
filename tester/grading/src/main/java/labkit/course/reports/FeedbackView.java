package labkit.course.reports;

import static labkit.course.reports.FeedbackText.MAX_MESSAGE_LENGTH;
import static labkit.course.reports.FeedbackText.pluralize;
import static labkit.course.reports.FeedbackText.sanitizeName;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.events.ViolationKind;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.NoteGroup;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.SubmissionResult.Status;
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

  /** Old wording in stored results. It is replaced because it implies that a test failed. */
  private static final Pattern LEGACY_WORDING =
      Pattern.compile("mistakes of an earlier part fail (it|them), too");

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

  /** The name of the submission's {@link Status}. */
  public String status() {
    return result.status().name();
  }

  /** The instructor's reason for setting the grade; empty if the tests set it. */
  public String decision() {
    return FeedbackText.decision(result);
  }

  public List<String> statusReasons() {
    return FeedbackText.statusReasons(result, MAX_MESSAGE_LENGTH);
  }

  /** Such as {@code 30.24 of 34}; empty if there is no grade yet. */
  public String score() {
    return result.points().isPresent() ? FeedbackText.formatScore(result) : "";
  }

  /**
   * The score for one part.
   *
   * @param tone the theme's CSS class for the outcome: passed, failed or warning
   * @param explanation how the score was calculated; empty if there is nothing to explain
   * @param surprising whether the part lost points although none of its tests failed, so that the
   *     student needs the explanation to make sense of the score
   */
  public record PartScore(
      String name,
      String points,
      String maxPoints,
      String tone,
      String outcome,
      String explanation,
      boolean surprising) {}

  /** Empty unless the submission was tested to the end. */
  public List<PartScore> parts() {
    boolean wasRun = !result.tests().isEmpty() || !result.skipped().isEmpty();
    boolean hasFinishedRuns =
        switch (result.status()) {
          case GRADED -> wasRun || !result.isDecided();
          case REVIEW -> wasRun;
          case REFUSED, NOT_COMPILED, INCOMPLETE -> false;
        };
    return hasFinishedRuns ? result.parts().stream().map(this::partScore).toList() : List.of();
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
        sanitizeName(part.name()),
        FeedbackText.formatPoints(part.points()),
        FeedbackText.formatPoints(part.maxPoints()),
        tone,
        outcome,
        LEGACY_WORDING
            .matcher(FeedbackText.explanation(part))
            .replaceAll("a bug in an earlier part could also affect $1"),
        failed.isEmpty() && !hasFullCredit);
  }

  // ---- What to fix

  /** Whether students can run none of these tests. */
  public boolean areWithheld(List<String> tests) {
    return withheldTests.containsAll(tests);
  }

  /**
   * Failures with a common cause, described by one of them.
   *
   * @param part the earliest part in which the bug shows
   * @param violation the first invariant violation; empty if none was detected
   * @param heading says whether the violation is certain, suspected or merely observed
   * @param message the failure's message, and the evidence for the violation
   * @param suspects the lines that the replay suspects; empty if none are known
   * @param runs how many runs failed because of the bug
   * @param replay the command that reproduces the failure; empty if it is known only for a secret
   *     seed
   * @param replaysAnotherRun whether that command's run is not the one that is described
   */
  public record Bug(
      String part,
      String violation,
      String heading,
      String kind,
      String message,
      String suspects,
      String notes,
      List<String> tests,
      int runs,
      String replay,
      boolean replaysAnotherRun,
      boolean mayBeBadLuck) {}

  public List<Bug> bugs() {
    return inOrderToFix(result, replays, missingParts).map(FeedbackView::bug).toList();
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
                .thenComparingInt(cause -> partOrder.indexOf(earliestPart(cause)))
                .thenComparingInt(cause -> -cause.tests().size())
                .thenComparingInt(cause -> -cause.failedRunCount()));
  }

  private static boolean costsNoPoints(SubmissionResult result, FailureCause cause) {
    List<String> affected = cause.occurrences().stream().map(each -> each.test().part()).toList();
    return result.parts().stream()
        .noneMatch(part -> affected.contains(part.name()) && part.points() < part.maxPoints());
  }

  /** The first occurrence is in the earliest part, because failures are in plan order. */
  private static String earliestPart(FailureCause cause) {
    return cause.occurrences().getFirst().test().part();
  }

  private static Bug bug(FailureCause cause) {
    Occurrence example = cause.exampleForStudent();
    Report report = example.report(MAX_MESSAGE_LENGTH);
    return new Bug(
        sanitizeName(earliestPart(cause)),
        PlainText.sanitizeLine(example.violation().headline(), MAX_MESSAGE_LENGTH),
        example.violation().certainty().heading,
        FeedbackText.describeKind(example.failure().kind()),
        String.join("\n", report.only(Role.MESSAGE, Role.DIAGNOSIS).text()),
        String.join("\n", report.suspectLines()),
        String.join("\n", report.only(Role.NOTE, Role.REMARK).indented(-Report.INDENT).text()),
        cause.tests(),
        cause.failedRunCount(),
        String.join("\n", example.commands()),
        example.replaysAnotherRun(),
        ViolationKind.UNLUCKY_ELECTIONS.name().equals(example.failure().violationKind()));
  }

  /**
   * Something that the kit noticed in runs that did not fail.
   *
   * @param replay the command that reproduces it; empty if it is known only for a secret seed
   */
  public record Remark(String text, List<String> tests, int runs, String replay) {}

  public List<Remark> remarks() {
    return NoteGroup.shownFor(result).stream()
        .map(group ->
            new Remark(
                PlainText.sanitizeLine(group.note().text(), MAX_MESSAGE_LENGTH),
                group.tests().stream().map(FeedbackText::sanitizeName).toList(),
                group.runs(),
                replays.replayFor(group.example()).map(Occurrence::commandOf).orElse("")))
        .toList();
  }

  /** One sentence for each part whose tests fail because code is missing. */
  public List<String> unimplemented() {
    return missingParts.explainUnimplemented(result).stream()
        .map(sentence -> PlainText.sanitizeLine(sentence, MAX_MESSAGE_LENGTH))
        .toList();
  }

  // ---- Tests

  /** {@code runs} includes {@code notRun}, the seeds dropped after too many failures. */
  public record FailedTest(
      String name, String part, int passed, int runs, int notRun, String points) {}

  /** Excludes the tests that {@link #unimplemented} accounts for. */
  public List<FailedTest> failedTests() {
    return result.tests().stream()
        .filter(test -> !test.hasPassed() && !missingParts.needsMissingPart(result, test))
        .map(test ->
            new FailedTest(
                sanitizeName(test.name()),
                sanitizeName(test.part()),
                test.passed(),
                test.seeds(),
                test.notRun(),
                PlainText.formatScore(test.points(), test.maxPoints())))
        .toList();
  }

  public List<String> passedTests() {
    return result.tests().stream()
        .filter(TestResult::hasPassed)
        .map(test -> sanitizeName(test.name()))
        .toList();
  }

  /**
   * Runs of one test that were skipped, all for the same reason, because the solution never reached
   * the state that the test checks.
   */
  public record Skip(String test, int runs, String reason) {}

  public List<Skip> skips() {
    return result.skipped().stream()
        .map(runs ->
            new Skip(
                sanitizeName(runs.test()),
                runs.count(),
                PlainText.sanitizeLine(runs.reason(), FeedbackText.MAX_SKIP_REASON_LENGTH)))
        .toList();
  }
}
