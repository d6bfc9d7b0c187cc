package labkit.execution;

import java.time.Duration;
import java.util.Optional;
import labkit.events.EventLog;
import labkit.simulator.ThreadStall;
import org.jspecify.annotations.Nullable;

/**
 * What one run of a test did, before it is judged.
 *
 * @param skipReason why the test is disabled or does not apply to this solution; otherwise null
 * @param failure what the test, its setup or another thread threw; otherwise null
 * @param time how long it took; virtual time in simulation
 * @param hash a digest of the simulated run; null in real time, or if the run was not deterministic
 * @param stalls where its script could stall a thread, and where it did
 */
public record Execution(
    @Nullable String skipReason,
    @Nullable Throwable failure,
    Duration time,
    @Nullable Long hash,
    RunEvidence evidence,
    ThreadStall.Summary stalls) {

  /** The outcome of the run that has just ended, if that run could stall no thread. */
  public Execution(
      @Nullable String skipReason,
      @Nullable Throwable failure,
      Duration time,
      @Nullable Long hash) {
    this(skipReason, failure, time, hash, RunEvidence.collect(), ThreadStall.Summary.NONE);
  }

  public Optional<EventLog> log() {
    return evidence.log();
  }

  public Execution withFailure(@Nullable Throwable thrown) {
    return new Execution(skipReason, thrown, time, hash, evidence, stalls);
  }

  /** Marks the outcome as skipped if a reason is present, unless the test failed. */
  public Execution skippedIf(Optional<String> reason) {
    return failure == null && reason.isPresent()
        ? new Execution(reason.get(), null, time, hash, evidence, stalls)
        : this;
  }

  /** The outcome of a test that was disabled or could not start. */
  static Execution notRun(@Nullable String skipReason, @Nullable Throwable failure) {
    return new Execution(
        skipReason, failure, Duration.ZERO, null, RunEvidence.NONE, ThreadStall.Summary.NONE);
  }
}
