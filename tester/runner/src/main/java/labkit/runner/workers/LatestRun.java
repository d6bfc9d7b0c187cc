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
 * What a run leaves in this process. The next run replaces it, so code that repeats a run saves
 * this first, and restores it if the repetition shows nothing better.
 *
 * @param explanation what the kit has printed of its failure
 */
record LatestRun(Optional<RecordedRun> recording, List<String> explanation) {

  static LatestRun save() {
    return new LatestRun(RecordedRun.latest(), TestOutput.explanation());
  }

  void restore() {
    recording.ifPresent(RecordedRun::begin);
    TestOutput.explain(explanation);
  }

  static Optional<EventLog> log() {
    return RecordedRun.latest().map(RecordedRun::log);
  }

  static List<Violation> violations() {
    return log().map(EventLog::violations).orElse(List.of());
  }

  /** The violations that explain its failure, the best one first. */
  static List<Violation> causes() {
    return log().map(EventLog::explanation).orElse(List.of());
  }

  /** What it has thrown, and what was wrong first. */
  static Failure failure(Throwable thrown) {
    return FailureText.of(thrown).because(causes());
  }
}
