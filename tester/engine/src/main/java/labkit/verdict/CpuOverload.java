package labkit.verdict;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import labkit.cluster.CheckFailedError.Cause;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.Harm;
import labkit.events.RecordedEvent;
import labkit.events.Violation;
import labkit.execution.Failure;
import labkit.execution.RunEvidence;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a real-time test was too slow because it was computing, which simulation does not
 * model. The load of other programs is no evidence: it hardly slows a test that mostly waits.
 */
public final class CpuOverload {

  /** A process that uses this share of one core is computing rather than waiting. */
  private static final double BUSY_PROCESS_SHARE = 0.5;

  /** If an operation completed this close to the end, the test was slow rather than hung. */
  private static final Duration RECENT_PROGRESS = Duration.ofSeconds(5);

  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final long startNanos = System.nanoTime();
  private final long startCpuNanos = system.getProcessCpuTime();

  /** Adds to a failure's result whether load can explain it. */
  public TaskResult assess(Verdict verdict, TaskResult result) {
    Failure failure = verdict.failure();
    return failure == null
        ? result
        : result.withLoad(
            explains(failure, verdict.evidence()),
            mayBeCausedByLoad(failure, verdict.evidence().log().orElse(null)));
  }

  /** Whether the test failed for being too slow, and kept a core busy while it ran. */
  private boolean explains(Failure failure, RunEvidence run) {
    List<RecordedEvent> events = run.log().map(EventLog::entries).orElse(List.of());
    return isTooSlow(failure.cause(), events)
        && wasBusy(System.nanoTime() - startNanos, system.getProcessCpuTime() - startCpuNanos);
  }

  /**
   * Whether overload could make a correct solution fail in this way. It never excuses an exception,
   * a deadlock, wrong data, excessive storage use, or a definite invariant violation.
   */
  static boolean mayBeCausedByLoad(Failure failure, @Nullable EventLog log) {
    boolean isFailedCheck =
        failure.kind() == Failure.Kind.FATAL || failure.kind() == Failure.Kind.ASSERTION;
    return isFailedCheck
        && (log == null
            || (!log.diagnosis().ranker().failureDemonstrates(Harm.DATA)
                && !log.diagnosis().ranker().failureDemonstrates(Harm.SPACE)
                && log.diagnosis().explanation().stream().noneMatch(Violation::isSure)));
  }

  static boolean wasBusy(long wallNanos, long cpuNanos) {
    return cpuNanos >= BUSY_PROCESS_SHARE * wallNanos;
  }

  static boolean isTooSlow(Cause cause, List<RecordedEvent> events) {
    return switch (cause) {
      case TOO_SLOW -> true;
      case OUT_OF_TIME ->
          events.stream()
              .filter(entry -> entry.event() instanceof Event.Returned)
              .anyMatch(
                  entry -> entry.nanos() > events.getLast().nanos() - RECENT_PROGRESS.toNanos());
      case OTHER -> false;
    };
  }
}
