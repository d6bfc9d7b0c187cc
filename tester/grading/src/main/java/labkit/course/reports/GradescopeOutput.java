package labkit.course.reports;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestResult;

/** Formats a result as {@code /autograder/results/results.json} for Gradescope. */
final class GradescopeOutput {

  private GradescopeOutput() {}

  private record Results(
      double score,
      long executionTime,
      String output,
      String outputFormat,
      String visibility,
      String stdoutVisibility,
      Map<String, String> extraData,
      List<Test> tests) {}

  private record Test(
      String name,
      String number,
      double score,
      double maxScore,
      String status,
      String output,
      String outputFormat,
      String visibility) {}

  /**
   * Empty if there is no grade, because Gradescope requires a score. A submission that could not be
   * tested is always visible, so that the student can correct it before the deadline.
   */
  static Optional<String> format(
      SubmissionResult result, ReplaysFile replays, Visibility visibility) {
    if (result.points().isEmpty()) {
      return Optional.empty();
    }
    Results results =
        new Results(
            result.points().getAsDouble(),
            Math.round(result.cost().cpuSeconds()),
            FeedbackText.describeStatus(result, replays),
            "text",
            (result.status() == Status.GRADED ? visibility : Visibility.VISIBLE).toString(),
            Visibility.HIDDEN.toString(),
            extraData(result),
            tests(result, replays, visibility));
    return Optional.of(Exports.PRETTY_JSON.toJson(results) + "\n");
  }

  private static List<Test> tests(
      SubmissionResult result, ReplaysFile replays, Visibility visibility) {
    List<Test> tests = new ArrayList<>();
    for (TestResult test : result.tests()) {
      tests.add(
          new Test(
              test.name(),
              String.valueOf(tests.size() + 1),
              test.points(),
              test.maxPoints(),
              test.hasPassed() ? "passed" : "failed",
              FeedbackText.describeDetails(result, test, replays, FeedbackText.MAX_MESSAGE_LENGTH),
              "text",
              visibility.toString()));
    }
    return tests;
  }

  /** Gradescope stores this with the score, so that a grade can be traced later. */
  private static Map<String, String> extraData(SubmissionResult result) {
    Map<String, String> data = new LinkedHashMap<>();
    data.put("submission", result.submissionHash());
    data.put("kit", result.kitHash());
    data.put("plan", result.plan().label());
    data.put("key", result.keyHash()); // of the secret that determines the seeds
    data.put("isolation", result.isolation().name());
    // Whether the tests still pass with each server in its own process.
    data.put("audit", result.audit().verdict().name());
    data.put("status", result.status().name());
    return data;
  }
}
