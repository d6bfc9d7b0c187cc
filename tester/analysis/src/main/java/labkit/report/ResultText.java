package labkit.report;

import java.util.Optional;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.Violation;
import labkit.timeline.RunSummary;
import labkit.timeline.Timeline;

/** Describes the result of a run for its HTML timeline, text log, trace and script. */
public final class ResultText {

  private ResultText() {}

  /** The result in one line, with the cause of any failure. */
  public static String sentence(Timeline timeline, RunSummary summary) {
    return OneLine.of(
        switch (summary.result()) {
          case PASSED ->
              certainViolation(timeline).map(it -> "passed, but " + it.headline()).orElse("passed");
          case INTERRUPTED ->
              "interrupted" + firstLine(summary.reason()).map(": "::concat).orElse("");
          case SKIPPED -> summary.reason();
          case FAILED -> cause(timeline).or(() -> reason(timeline, summary)).orElse("failed");
        });
  }

  /** An invariant violation, a non-linearizable history or an uncaught exception, if any. */
  private static Optional<String> cause(Timeline timeline) {
    return switch (Cause.of(timeline)) {
      case Cause.Violated it when it.violation().isSure() -> Optional.of(it.violation().line());
      case Cause.NotLinearizable it -> Optional.of(describeNotLinearizable(it.verdict()));
      case Cause.Thrown it -> Optional.of(it.label());
      default -> Optional.empty();
    };
  }

  public static String describeNotLinearizable(Event.NotLinearizable result) {
    return "history is not linearizable: " + result.kind();
  }

  // The failure message. Any suspected violation replaces the less useful thread details that
  // follow its semicolon.
  private static Optional<String> reason(Timeline timeline, RunSummary summary) {
    Optional<Event.Failed> recorded = timeline.events(Event.Failed.class).findFirst();
    Optional<Violation> suspicion = timeline.topViolation();
    return firstLine(summary.reason())
        .or(() -> recorded.flatMap(it -> firstLine(it.message())))
        .map(why -> suspicion.map(it -> why.split(";", 2)[0] + "; " + it.line()).orElse(why));
  }

  /** The violation that best explains the failure, unless it is only suspected. */
  public static Optional<Violation> certainViolation(Timeline timeline) {
    return timeline.topViolation().filter(Violation::isSure);
  }

  public static Optional<String> firstLine(String text) {
    return text.lines().map(String::strip).filter(line -> !line.isEmpty()).findFirst();
  }
}
