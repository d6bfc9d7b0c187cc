package labkit.engine;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import labkit.execution.Failure;
import labkit.verdict.TaskResult;

/**
 * How a run ended.
 *
 * @param result the worker's own, or else a failure that says what became of the worker
 */
public record Outcome(TaskResult result, Ending ending, Duration cpu) {

  public enum Ending {
    /** The worker sent a result, which may say that it is about to exit. */
    REPORTED,
    /** It sent a result, but a second process disagreed. */
    NOT_DETERMINISTIC,
    /** It kept computing until its time was up. */
    TOO_LONG,
    /** It reached a real-time limit without using the CPU much. */
    UNRESPONSIVE,
    OUT_OF_MEMORY,
    /** A user or the system ended it. */
    KILLED,
    /** The system has refused its JVM memory, or hostile code pretends so. */
    REFUSED_MEMORY,
    DIED,
    NOT_STARTED
  }

  /** Whether the run has cost its worker's life. */
  public boolean isCrash() {
    return result.kind() == TaskResult.Kind.WORKER_EXITED;
  }

  /** The result, unless the run has crashed. */
  public Optional<TaskResult> unlessCrashed() {
    return isCrash() ? Optional.empty() : Optional.of(result);
  }

  /** Whether both have the same verdict and events, as two runs of one seed should. */
  boolean agreesWith(Outcome other) {
    return result.isFailure() == other.result.isFailure()
        && isCrash() == other.isCrash()
        && Objects.equals(result.hash(), other.result.hash())
        && (!isCrash() || gist().equals(other.gist()));
  }

  private String gist() {
    return Failure.groupingKey(result.requireFailure().reason());
  }
}
