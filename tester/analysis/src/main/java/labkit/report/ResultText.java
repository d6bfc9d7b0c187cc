package labkit.report;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.ThreadSentence;
import labkit.events.Violation;
import labkit.timeline.RpcCounts;
import labkit.timeline.RunSummary;
import labkit.timeline.Timeline;

/** Describes the result of a run. */
final class ResultText {

  private static final int MAX_LINE_LENGTH = 500;
  private static final int MAX_LINES = 300;
  private static final int MAX_DETAILS = 50;

  private ResultText() {}

  static PageData.Verdict verdict(Timeline timeline, RunSummary summary) {
    List<String> lines =
        summary.lines().stream()
            .limit(MAX_LINES)
            .map(line -> OneLine.of(line.stripTrailing(), MAX_LINE_LENGTH))
            .toList();
    return new PageData.Verdict(
        summary.result(),
        sentence(timeline, summary),
        lines,
        Stream.concat(rpcCounts(timeline), timeline.warnings().stream().map(ResultText::finding))
            .toList());
  }

  private static Stream<PageData.Finding> rpcCounts(Timeline timeline) {
    return RpcCounts.ifLimitExceeded(timeline).stream()
        .map(rpcCounts ->
            new PageData.Finding(
                "RPCs before the failure, by type, sender and receiver", rpcCounts.lines()));
  }

  private static PageData.Finding finding(Event.Warned warned) {
    return new PageData.Finding(
        line(warned.summary()),
        warned.details().stream().limit(MAX_DETAILS).map(ResultText::line).toList());
  }

  private static String line(ThreadSentence sentence) {
    return OneLine.of(sentence.text(), MAX_LINE_LENGTH);
  }

  static String sentence(Timeline timeline, RunSummary summary) {
    return OneLine.of(
        switch (summary.result()) {
          case PASSED ->
              certainViolation(timeline)
                  .map(violation -> "passed, but " + violation.headline())
                  .orElse("passed");
          case INTERRUPTED ->
              "interrupted" + firstLine(summary.reason()).map(": "::concat).orElse("");
          case SKIPPED -> summary.reason();
          case FAILED -> cause(timeline).or(() -> reason(timeline, summary)).orElse("failed");
        });
  }

  /** An invariant violation, a non-linearizable history or an uncaught exception, if any. */
  private static Optional<String> cause(Timeline timeline) {
    return certainViolation(timeline)
        .map(Violation::line)
        .or(() -> timeline.linearizabilityViolation().map(ResultText::describe))
        .or(() -> FirstViolation.fromException(timeline).map(FirstViolation::label));
  }

  static String describe(Event.NotLinearizable result) {
    return "history is not linearizable: " + result.kind();
  }

  private static Optional<String> reason(Timeline timeline, RunSummary summary) {
    return firstLine(summary.reason())
        .or(() -> recordedFailure(timeline))
        .map(reason -> withSuspicion(timeline, reason));
  }

  // Replaces the reason's thread details, which follow a semicolon, with the best suspicion.
  private static String withSuspicion(Timeline timeline, String reason) {
    return timeline.rankedViolations().stream()
        .findFirst()
        .map(suspicion -> reason.split(";", 2)[0] + "; " + suspicion.line())
        .orElse(reason);
  }

  /** The violation that best explains the failure, unless it is only suspected. */
  static Optional<Violation> certainViolation(Timeline timeline) {
    return timeline.rankedViolations().stream().findFirst().filter(Violation::isSure);
  }

  private static Optional<String> recordedFailure(Timeline timeline) {
    return timeline.entries().stream()
        .flatMap(entry ->
            entry.event() instanceof Event.Failed(String why) ? Stream.of(why) : Stream.empty())
        .findFirst()
        .flatMap(ResultText::firstLine);
  }

  /** The first nonblank line. */
  static Optional<String> firstLine(String text) {
    return text.lines().map(String::strip).filter(line -> !line.isEmpty()).findFirst();
  }
}
