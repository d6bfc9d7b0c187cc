package labkit.grader.reports;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import labkit.events.Violation.Certainty;
import labkit.grader.marks.PlainText;
import labkit.grader.marks.SkippedRuns;
import labkit.grader.marks.SubmissionResult;
import labkit.grader.marks.SubmissionResult.Status;
import labkit.grader.marks.TestResult;
import labkit.grader.marks.TestResult.FailureGroup;
import org.apache.commons.lang3.Strings;

/** Describes a result in words. The templates of the pages call the public methods. */
public final class FeedbackText {

  /** The most kinds of failures shown for one test. */
  private static final int MOST_KINDS = 10;

  /** Enough for a sentence about each test of a part. */
  public static final int MAX_PART_REASON = 10_000;

  private FeedbackText() {}

  /** The status of a submission, with a line for each reason. */
  static String status(SubmissionResult result) {
    List<String> lines = new ArrayList<>();
    lines.add(
        switch (result.status()) {
          case GRADED -> "Graded: " + points(result.points().orElseThrow(), result.of());
          case REFUSED -> "Refused: the submission was not run and earns no points.";
          case NOT_COMPILED -> "The submission does not compile and earns no points.";
          case REVIEW -> "No grade yet: the course staff must review this submission.";
          case INCOMPLETE -> "No grade yet: grading has not finished.";
        });
    result.why().forEach(why -> lines.add(PlainText.line(why, 2000)));
    result.parts().stream()
        .filter(part -> !part.why().isBlank())
        .forEach(
            part -> lines.add(part.name() + ": " + PlainText.line(part.why(), MAX_PART_REASON)));
    result.skipped().stream()
        .filter(runs -> result.tests().stream().anyMatch(test -> test.name().equals(runs.test())))
        .forEach(runs -> lines.add(skipped(runs)));
    return String.join("\n", lines);
  }

  private static String skipped(SkippedRuns runs) {
    return "%s: %d %s not apply, which costs no points: %s"
        .formatted(
            PlainText.line(runs.test(), 80),
            runs.count(),
            runs.count() == 1 ? "run did" : "runs did",
            PlainText.line(runs.reason(), 400));
  }

  public static String inWords(Status status) {
    return switch (status) {
      case GRADED -> "graded";
      case REFUSED -> "refused";
      case NOT_COMPILED -> "does not compile";
      case REVIEW -> "needs review";
      case INCOMPLETE -> "incomplete";
    };
  }

  public static String mark(SubmissionResult result) {
    return result.points().isPresent()
        ? PlainText.number(result.points().getAsDouble(), 1)
            + " of "
            + PlainText.number(result.of(), 1)
        : "no grade yet";
  }

  private static String points(double points, double of) {
    return PlainText.number(points, 2) + " of " + PlainText.number(of, 2) + " points";
  }

  /** The result of a test in one line. */
  static String outcome(TestResult test) {
    String passed = test.passed() + " of " + test.seeds() + " seeds passed";
    return test.notRun() == 0 ? passed : passed + ", " + test.notRun() + " not run";
  }

  /**
   * The result of a test and its kinds of failures, with texts up to a length; 0 for the result
   * alone.
   */
  static String test(TestResult test, int mostCharacters) {
    List<String> lines = new ArrayList<>();
    lines.add(outcome(test) + ": " + points(test.points(), test.of()));
    if (mostCharacters > 0) {
      test.failures().stream()
          .limit(MOST_KINDS)
          .forEach(failure -> lines.add(failure(failure, mostCharacters)));
      if (test.failures().size() > MOST_KINDS) {
        lines.add("and " + (test.failures().size() - MOST_KINDS) + " more kinds of failure");
      }
    }
    return String.join("\n", lines);
  }

  private static String failure(FailureGroup failure, int mostCharacters) {
    String first =
        failure.firstWrong().isBlank()
            ? failure.kind()
            : Certainty.SURE.words + firstWrong(failure, mostCharacters);
    return "%d %s: %s\n  %s"
        .formatted(
            failure.count(),
            failure.count() == 1 ? "run" : "runs",
            first,
            PlainText.line(failure.reason(), mostCharacters));
  }

  /** What was wrong first, without the words that begin such a line below a failure. */
  public static String firstWrong(FailureGroup failure, int mostCharacters) {
    return PlainText.line(
        Strings.CS.removeStart(failure.firstWrong(), Certainty.SURE.words), mostCharacters);
  }

  /** What was wrong first, or the reason if that is unknown. */
  public static String cause(FailureGroup failure, int mostCharacters) {
    return failure.firstWrong().isBlank()
        ? PlainText.line(failure.reason(), mostCharacters)
        : firstWrong(failure, mostCharacters);
  }

  /** The reason with its line ends. */
  public static String reason(FailureGroup failure, int mostCharacters) {
    return PlainText.of(failure.reason().strip(), mostCharacters);
  }

  /** Describes a kind of failure for people who do not know the kit. */
  public static String kind(String kind) {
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
      default -> PlainText.line(kind.toLowerCase(Locale.ROOT).replace('_', ' '), 80);
    };
  }
}
