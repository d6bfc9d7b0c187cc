package labkit.course.reports;

import static labkit.course.reports.FeedbackText.MAX_MESSAGE_LENGTH;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestResult;
import labkit.runner.JUnitSuite;
import labkit.runner.JUnitSuite.Kind;
import labkit.runner.JUnitSuite.Problem;
import labkit.runner.JUnitSuite.TestCase;

/** Formats a submission's result as a JUnit suite. A test case covers all runs of one test. */
final class JUnitXml {

  private JUnitXml() {}

  static String format(SubmissionResult result, ReplaysFile replays) {
    List<TestCase> cases = new ArrayList<>();
    for (TestResult test : result.tests()) {
      cases.add(
          new TestCase(line(test.part()), line(test.name()), 0, problem(result, test, replays)));
    }
    // An extra test case reports the status: a submission can pass every test yet have no grade.
    if (cases.isEmpty() || result.status() != Status.GRADED) {
      cases.add(new TestCase("submission", result.status().name(), 0, statusProblem(result)));
    }
    JUnitSuite suite =
        new JUnitSuite(line(result.id()), result.cost().cpuSeconds(), Map.of(), Map.of(), cases);
    return JUnitSuite.XML_DECLARATION + "<testsuites>" + suite.toXml() + "</testsuites>\n";
  }

  private static Optional<Problem> problem(
      SubmissionResult result, TestResult test, ReplaysFile replays) {
    if (test.hasPassed()) {
      return Optional.empty();
    }
    boolean hasFailed = test.failed() > 0; // otherwise some seeds have not run
    return Optional.of(
        new Problem(
            hasFailed ? Kind.FAILURE : Kind.ERROR,
            hasFailed ? line(test.failures().getFirst().kind()) : "undecided",
            line(FeedbackText.describeOutcome(test)),
            text(FeedbackText.describeDetails(result, test, replays, MAX_MESSAGE_LENGTH))));
  }

  private static Optional<Problem> statusProblem(SubmissionResult result) {
    if (result.status() == Status.GRADED && result.maxPoints() == 0) {
      return Optional.empty(); // there was nothing to grade
    }
    String status = FeedbackText.describeStatus(result);
    String headline = status.lines().findFirst().orElse("");
    return Optional.of(
        new Problem(Kind.ERROR, result.status().name(), line(headline), text(status)));
  }

  private static String line(String untrusted) {
    return PlainText.sanitizeLine(untrusted, MAX_MESSAGE_LENGTH);
  }

  private static String text(String untrusted) {
    return PlainText.sanitize(untrusted, Integer.MAX_VALUE);
  }
}
