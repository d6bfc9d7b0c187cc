package labkit.runner.execution;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The raw outcome of one run of a test.
 *
 * @param skipReason why the test is disabled or does not apply to this solution; otherwise null
 * @param failure what the test, its setup or another thread threw; otherwise null
 * @param time how long it took; virtual time in simulation
 * @param hash a digest of the simulated run; null in real time, or if the run was not deterministic
 */
public record TestOutcome(
    @Nullable String skipReason, @Nullable Throwable failure, Duration time, @Nullable Long hash) {

  /** Marks the outcome as skipped if a reason is present, unless the test failed. */
  public TestOutcome skippedIf(Optional<String> reason) {
    return failure == null && reason.isPresent()
        ? new TestOutcome(reason.get(), null, time, hash)
        : this;
  }

  /** The outcome of a test that was disabled or could not start. */
  static TestOutcome notRun(@Nullable String skipReason, @Nullable Throwable failure) {
    return new TestOutcome(skipReason, failure, Duration.ZERO, null);
  }
}
