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
          case SKIPPED, UNDECIDED -> summary.reason();
          case FAILED -> cause(timeline, summary);
        });
  }

  private static String cause(Timeline timeline, RunSummary summary) {
    return Cause.of(timeline)
        .filter(it -> !it.isInTestsMessage())
        .map(it -> it.asViolation().map(Violation::line).orElse(it.headline()))
        .or(() -> firstLine(summary.reason()))
        .or(() ->
            timeline.events(Event.Failed.class).findFirst().flatMap(it -> firstLine(it.message())))
        .orElse("failed");
  }

  public static String describeNotLinearizable(Event.NotLinearizable result) {
    return "history is not linearizable: " + result.kind();
  }

  /** The violation that best explains the failure, unless it is only suspected. */
  public static Optional<Violation> certainViolation(Timeline timeline) {
    return timeline.topViolation().filter(Violation::isSure);
  }

  public static Optional<String> firstLine(String text) {
    return text.lines().map(String::strip).filter(line -> !line.isEmpty()).findFirst();
  }
}
