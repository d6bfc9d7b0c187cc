package labkit.grader.reports;

import com.google.gson.annotations.SerializedName;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import labkit.grader.marks.PlainText;
import labkit.grader.marks.SubmissionResult;

/** Writes {@code /grade/results/results.json} for PrairieLearn. */
final class PrairieLearnOutput {

  /** PrairieLearn refuses larger files. */
  static final int MOST_BYTES = 1_000_000;

  private static final int SHORT_STATUS = 10_000;

  private PrairieLearnOutput() {}

  private record Results(
      boolean gradable,
      double score,
      String message,
      String output,
      @SerializedName("format_errors") List<String> formatErrors,
      List<Test> tests) {}

  private record Test(
      String name,
      @SerializedName("max_points") double maxPoints,
      double points,
      String message,
      String output) {}

  /** The file. Without a mark it is not gradable, so that the student loses no attempt. */
  static String of(SubmissionResult result) {
    String status = FeedbackText.status(result);
    // Shortens the texts until the file is small enough. The points are kept.
    return IntStream.of(2000, 500, 100, 0)
        .mapToObj(mostCharacters -> text(result, status, tests(result, mostCharacters)))
        .filter(PrairieLearnOutput::fits)
        .findFirst()
        .orElseGet(() -> text(result, PlainText.of(status, SHORT_STATUS), List.of()));
  }

  private static boolean fits(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length <= MOST_BYTES;
  }

  private static List<Test> tests(SubmissionResult result, int mostCharacters) {
    return result.tests().stream()
        .map(test ->
            new Test(
                test.name(),
                test.of(),
                test.points(),
                FeedbackText.outcome(test),
                FeedbackText.test(test, mostCharacters)))
        .toList();
  }

  private static String text(SubmissionResult result, String status, List<Test> tests) {
    boolean hasMark = result.points().isPresent();
    double score = result.of() == 0 ? 0 : result.points().orElse(0) / result.of();
    return Exports.PRETTY.toJson(
            new Results(
                hasMark,
                score,
                status,
                status,
                hasMark ? List.of() : List.of(status),
                hasMark ? tests : List.of()))
        + "\n";
  }
}
