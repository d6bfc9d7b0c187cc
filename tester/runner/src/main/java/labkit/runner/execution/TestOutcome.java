package labkit.runner.execution;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How a run of a test ended.
 *
 * @param skipped why the test is disabled, or says nothing about this solution; null: it counts
 * @param failure what the test, its set-up or another thread has thrown; null: nothing
 * @param time how long it took; in simulation, virtual time
 * @param hash of all that a simulated run did; null in real time, and if two runs differed
 */
public record TestOutcome(
    @Nullable String skipped, @Nullable Throwable failure, Duration time, @Nullable Long hash) {

  /** The same, but skipped if the test has not failed and there is a reason for it. */
  public TestOutcome skippedIf(Optional<String> reason) {
    return failure == null && reason.isPresent()
        ? new TestOutcome(reason.get(), null, time, hash)
        : this;
  }

  /** The test did not run: one of the two is null. */
  static TestOutcome notRun(@Nullable String skipped, @Nullable Throwable failure) {
    return new TestOutcome(skipped, failure, Duration.ZERO, null);
  }
}
