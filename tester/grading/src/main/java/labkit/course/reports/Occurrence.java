package labkit.course.reports;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.events.ViolationKind;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.ReplaysFile.Replay;
import labkit.grader.grades.StoredViolation;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestResult;
import labkit.grader.grades.TestResult.FailureGroup;

/** One way in which one submission failed one test, and what its student is told about it. */
public record Occurrence(
    SubmissionResult result, TestResult test, FailureGroup failure, ReplaysFile replays) {

  private static final int MAX_COMMAND_LENGTH = 500;

  /** A submission's failures, in test order. */
  static Stream<Occurrence> in(SubmissionResult result, ReplaysFile replays) {
    return result.tests().stream().flatMap(test -> in(result, test, replays));
  }

  static Stream<Occurrence> in(SubmissionResult result, TestResult test, ReplaysFile replays) {
    return test.failures().stream().map(failure -> new Occurrence(result, test, failure, replays));
  }

  /** The graded run's once its seed has been revealed, and until then a public seed's, if any. */
  Optional<Replay> replay() {
    return replays.replayFor(test.name(), failure);
  }

  private Optional<Replay> publicReplay() {
    return replays.withoutRevealed().replayFor(test.name(), failure);
  }

  /** The command of {@link #replay}, followed by the public seed's if that is another. */
  public List<String> commands() {
    return Stream.concat(replay().stream(), publicReplay().stream())
        .map(Occurrence::commandOf)
        .distinct()
        .toList();
  }

  static String commandOf(Replay replay) {
    return PlainText.sanitizeLine(replay.command(), MAX_COMMAND_LENGTH);
  }

  /** Otherwise {@link #violation} and the report's message are the graded run's. */
  private boolean describesPublicRun() {
    return publicReplay().map(Replay::firstWrong).isPresent();
  }

  public StoredViolation violation() {
    return StoredViolation.decode(
        publicReplay().map(Replay::firstWrong).orElse(failure.firstWrong()));
  }

  /** Says whether the violation is certain, suspected or merely observed. */
  public String heading() {
    return violation().certainty().heading;
  }

  public String kind() {
    return FeedbackText.describeKind(failure.kind());
  }

  public boolean mayBeBadLuck() {
    return ViolationKind.UNLUCKY_ELECTIONS.name().equals(failure.violationKind());
  }

  /** The failure's message, and the evidence for the violation. */
  public List<String> message() {
    return report().only(Role.MESSAGE, Role.DIAGNOSIS).text();
  }

  public List<String> suspects() {
    return report().suspectLines();
  }

  public List<String> notes() {
    return report().only(Role.NOTE, Role.REMARK).indented(-Report.INDENT).text();
  }

  private Report report() {
    Report graded =
        describesPublicRun() ? Report.EMPTY : Report.of(Role.MESSAGE, 0, failure.reason());
    return PlainText.sanitize(
        graded.plus(publicReplay().map(Replay::report).orElse(Report.EMPTY)),
        FeedbackText.MAX_MESSAGE_LENGTH);
  }

  /** Whether the first command replays a run other than the one that the report describes. */
  public boolean replaysAnotherRun() {
    boolean replaysPublicRun = replay().equals(publicReplay());
    return describesPublicRun() ? commands().size() > 1 : replay().isPresent() && replaysPublicRun;
  }
}
