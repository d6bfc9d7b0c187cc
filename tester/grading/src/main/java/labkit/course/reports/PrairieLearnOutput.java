package labkit.course.reports;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.SubmissionResult;

/** Formats a result as {@code /grade/results/results.json} for PrairieLearn. */
final class PrairieLearnOutput {

  /** PrairieLearn refuses larger files. */
  private static final int MAX_FILE_BYTES = 1_000_000;

  private static final int MAX_FALLBACK_STATUS_LENGTH = 10_000;

  private PrairieLearnOutput() {}

  private record Results(
      boolean gradable,
      double score,
      String message,
      String output,
      List<String> formatErrors,
      List<Test> tests) {}

  private record Test(
      String name, double maxPoints, double points, String message, String output) {}

  /** A result without a grade is reported as not gradable, so the student loses no attempt. */
  static String format(SubmissionResult result, ReplaysFile replays) {
    String status = FeedbackText.describeStatus(result, replays);
    // Shorten the tests' details until the file fits; as a last resort, omit the tests.
    return IntStream.of(FeedbackText.MAX_MESSAGE_LENGTH, 500, 100, 0)
        .mapToObj(
            maxDetailLength -> toJson(result, status, tests(result, replays, maxDetailLength)))
        .filter(json -> json.getBytes(StandardCharsets.UTF_8).length <= MAX_FILE_BYTES)
        .findFirst()
        .orElseGet(() ->
            toJson(result, PlainText.sanitize(status, MAX_FALLBACK_STATUS_LENGTH), List.of()));
  }

  private static List<Test> tests(
      SubmissionResult result, ReplaysFile replays, int maxDetailLength) {
    return result.tests().stream()
        .map(test ->
            new Test(
                test.name(),
                test.maxPoints(),
                test.points(),
                FeedbackText.describeOutcome(test),
                FeedbackText.describeDetails(result, test, replays, maxDetailLength)))
        .toList();
  }

  private static String toJson(SubmissionResult result, String status, List<Test> tests) {
    double score = result.maxPoints() == 0 ? 0 : result.points().orElse(0) / result.maxPoints();
    Results results =
        result.points().isPresent()
            ? new Results(true, score, status, status, List.of(), tests)
            : new Results(false, score, status, status, List.of(status), List.of());
    return Exports.PRETTY_JSON.toJson(results) + "\n";
  }
}
