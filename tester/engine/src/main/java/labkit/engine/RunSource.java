package labkit.engine;

import java.time.Duration;
import java.util.Optional;
import labkit.engine.Pool.Job;

/**
 * Supplies a {@link Pool} with jobs that make runs. Which one comes next may depend on earlier
 * results. If a job gets a {@link Pool.RetiredException}, it must hand its run back to the source.
 */
public interface RunSource {

  /** Claims work that no thread is doing; empty if there is none at the moment. */
  Optional<Job> claimJob();

  /** Helps with a test that other threads are working on; empty if they need no help. */
  default Optional<Job> helpWithTest() {
    return Optional.empty();
  }

  boolean isDone();

  /** The total time of its failed runs. An endless loop or a long sleep can take minutes. */
  default Duration failedRunTime() {
    return Duration.ZERO;
  }
}
