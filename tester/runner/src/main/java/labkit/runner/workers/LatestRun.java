package labkit.runner.workers;

import java.util.List;
import java.util.Optional;
import labkit.events.EventLog;
import labkit.events.RecordedRun;
import labkit.events.TestOutput;
import labkit.events.Violation;
import labkit.runner.execution.Failure;
import labkit.runner.execution.FailureText;

/**
 * A snapshot of the global state that the last test run left behind. The next run overwrites that
 * state, so code that reruns a test saves it first, and restores it if the report should still
 * describe the original run. The static methods read the current state, not a snapshot.
 *
 * @param notes the kit's notes about the run's failure
 */
public record LatestRun(Optional<RecordedRun> recording, List<String> notes) {

  static LatestRun save() {
    return new LatestRun(RecordedRun.latest(), TestOutput.explanation());
  }

  void restore() {
    recording.ifPresent(RecordedRun::begin); // makes it the latest run again
    TestOutput.replaceExplanation(notes);
  }

  static Optional<EventLog> log() {
    return RecordedRun.latest().map(RecordedRun::log);
  }

  static List<Violation> violations() {
    return log().map(EventLog::violations).orElse(List.of());
  }

  /** The invariant violations that may explain a failure, most relevant first. */
  static List<Violation> explainingViolations() {
    return log().map(EventLog::explanation).orElse(List.of());
  }

  /** Describes what the run threw, together with the violation that best explains it. */
  public static Failure describeFailure(Throwable thrown) {
    return FailureText.of(thrown, explainingViolations());
  }
}
