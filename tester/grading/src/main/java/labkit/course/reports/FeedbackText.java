package labkit.course.reports;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import labkit.events.Plurals;
import labkit.events.Report;
import labkit.events.Violation.Certainty;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.NoteGroup;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.SkippedRuns;
import labkit.grader.grades.StoredViolation;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestResult;
import labkit.grader.grades.TestResult.FailureGroup;
import org.apache.commons.lang3.Strings;

/** Describes results in words, for the HTML reports and for the text fields of exports. */
final class FeedbackText {

  static final int MAX_MESSAGE_LENGTH = 2000;
  private static final int MAX_SKIP_REASON_LENGTH = 400;
  private static final int MAX_FAILURES_PER_TEST = 10;
  private static final int MAX_NAME_LENGTH = 80;

  /** Long enough for a sentence about every test in a part. */
  private static final int MAX_EXPLANATION_LENGTH = 10_000;

  private FeedbackText() {}

  /** A submission's status, followed by one line for each reason or explanation. */
  static String describeStatus(SubmissionResult result) {
    List<String> lines = new ArrayList<>();
    lines.add(
        switch (result.status()) {
          case GRADED -> "Graded: " + result.score() + " points";
          case REFUSED -> "Refused: the submission was not run and earns no points.";
          case NOT_COMPILED -> "The submission does not compile and earns no points.";
          case REVIEW -> "No grade yet: the course staff must review this submission.";
          case INCOMPLETE -> "No grade yet: grading has not finished.";
        });
    result.why().forEach(why -> lines.add(PlainText.sanitizeLine(why, MAX_MESSAGE_LENGTH)));
    result.parts().stream()
        .filter(part -> !part.why().isBlank())
        .forEach(part ->
            lines.add(
                part.name() + ": " + PlainText.sanitizeLine(part.why(), MAX_EXPLANATION_LENGTH)));
    // A test whose runs were all skipped is already covered by its part's explanation.
    result.skipped().stream()
        .filter(runs -> result.tests().stream().anyMatch(test -> test.name().equals(runs.test())))
        .forEach(runs -> lines.add(describeSkipped(runs)));
    return String.join("\n", lines);
  }

  /** The same, followed by the worst notes and their replay commands. */
  static String describeStatus(SubmissionResult result, ReplaysFile replays) {
    List<String> lines = new ArrayList<>(List.of(describeStatus(result)));
    List<NoteGroup> notes = NoteGroup.shownFor(result);
    if (!notes.isEmpty()) {
      lines.add("These notes cost no points, but each may point to a bug:");
    }
    for (NoteGroup note : notes) {
      lines.add(PlainText.sanitizeLine(note.line(), MAX_MESSAGE_LENGTH));
      replays.replayFor(note.example()).map(FeedbackText::replayLine).ifPresent(lines::add);
    }
    return String.join("\n", lines);
  }

  private static String describeSkipped(SkippedRuns runs) {
    String count = pluralize(runs.count(), "run");
    String reason = PlainText.sanitizeLine(runs.reason(), MAX_SKIP_REASON_LENGTH);
    return "%s: %s did not apply, which costs no points: %s"
        .formatted(sanitizeName(runs.test()), count, reason);
  }

  /** The reasons for a submission's status, for a page that states the status itself. */
  static List<String> statusReasons(SubmissionResult result, int maxLength) {
    return result.why().stream()
        .map(reason -> Strings.CS.removeStart(reason, IntakeFile.COMPILE_ERROR_PREFIX))
        .map(reason -> PlainText.sanitizeLine(reason, maxLength))
        .toList();
  }

  static String formatPoints(double points) {
    return PlainText.formatNumber(points, 2);
  }

  static String pluralize(int count, String noun) {
    return Plurals.of(count, noun, noun + "s");
  }

  /** Makes the name of a student, part or test safe to display. */
  static String sanitizeName(String name) {
    return PlainText.sanitizeLine(name, MAX_NAME_LENGTH);
  }

  /** The student's name and id, truncated separately so that a long name cannot hide the id. */
  static String studentLabel(SubmissionResult result, Optional<AboutFile> about) {
    return about
        .filter(file -> !file.name().equals(result.id()))
        .map(file -> sanitizeName(file.name()) + " (" + sanitizeName(result.id()) + ")")
        .orElseGet(() -> sanitizeName(result.id()));
  }

  static String kitVersion(SubmissionResult result) {
    return sanitizeName(Objects.requireNonNullElse(result.kitVersion(), "not recorded"));
  }

  static String describeOutcome(TestResult test) {
    String passed = test.passed() + " of " + test.seeds() + " seeds passed";
    return test.notRun() == 0 ? passed : passed + ", " + test.notRun() + " not run";
  }

  /**
   * A test's result, then its failures with their replay commands. Messages are cut to {@code
   * maxLength}; 0 omits the failures.
   */
  static String describeDetails(
      SubmissionResult result, TestResult test, ReplaysFile replays, int maxLength) {
    List<String> lines = new ArrayList<>();
    String score = PlainText.formatScore(test.points(), test.maxPoints());
    lines.add(describeOutcome(test) + ": " + score + " points");
    if (maxLength > 0) {
      Occurrence.in(result, test, replays)
          .limit(MAX_FAILURES_PER_TEST)
          .forEach(failure -> lines.addAll(describe(failure, maxLength)));
      if (test.failures().size() > MAX_FAILURES_PER_TEST) {
        lines.add(
            "and " + (test.failures().size() - MAX_FAILURES_PER_TEST) + " more kinds of failure");
      }
    }
    return String.join("\n", lines);
  }

  private static List<String> describe(Occurrence failure, int maxLength) {
    StoredViolation violation = failure.violation();
    String headline = violation.headline().isBlank() ? failure.failure().kind() : violation.title();
    List<String> details = new ArrayList<>(failure.message());
    if (!failure.suspects().isEmpty()) {
      details.add(Report.SUSPECTS_HEADING);
      failure.suspects().forEach(line -> details.add("  " + line));
    }
    details.addAll(failure.notes());

    List<String> lines = new ArrayList<>();
    lines.add(
        pluralize(failure.failure().count(), "run")
            + ": "
            + PlainText.sanitizeLine(headline, maxLength));
    details.forEach(line -> lines.add("  " + PlainText.sanitize(line, maxLength)));
    failure.replay().map(FeedbackText::replayLine).ifPresent(lines::add);
    if (failure.replaysAnotherRun()) {
      lines.add("  That command replays a different run that fails in the same way.");
    }
    return lines;
  }

  static String replayLine(ReplaysFile.Replay replay) {
    return "  replay: " + Occurrence.commandOf(replay);
  }

  /**
   * The first invariant violation, with a label if it is only suspected; empty if there is none.
   */
  static String firstViolation(String firstWrong, int maxLength) {
    StoredViolation violation = StoredViolation.decode(firstWrong);
    return PlainText.sanitizeLine(
        violation.certainty() == Certainty.SUSPECTED ? violation.title() : violation.headline(),
        maxLength);
  }

  /** The first violation, or the failure message if no violation was detected. */
  static String cause(FailureGroup failure, int maxLength) {
    return failure.firstWrong().isBlank()
        ? PlainText.sanitizeLine(failure.reason(), maxLength)
        : firstViolation(failure.firstWrong(), maxLength);
  }

  static String describeKind(String kind) {
    return switch (kind) {
      case "FATAL" -> "a check in the test failed";
      case "STANDSTILL" -> "the run stopped making progress";
      case "ASSERTION" -> "an assertion in the test failed";
      case "PANIC" -> "an exception was thrown or the process died";
      case "RACE" -> "a data race was detected";
      case "STOPPED" -> "the run was stopped";
      case "CRASHED" -> "the test process died";
      case "NOT_DETERMINISTIC" -> "the same seed produced different runs";
      case "NOTHING_HAPPENED" -> "the solution sent too few RPCs";
      case "SKIPPED" -> "the test was skipped";
      default -> sanitizeName(kind.toLowerCase(Locale.ROOT).replace('_', ' '));
    };
  }
}
