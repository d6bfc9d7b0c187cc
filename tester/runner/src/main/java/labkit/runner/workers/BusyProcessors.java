package labkit.runner.workers;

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
import labkit.runner.execution.Failure;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a test in real time was too slow because processors were busy, with the code under
 * test or with other programs. No simulation shows that: there only waiting takes time.
 */
final class BusyProcessors {

  /** The part of the test for which one processor ran this process; what only waits needs less. */
  private static final double MUCH_OF_ONE = 0.5;

  /** The part of the time of all processors that any program has used. */
  private static final double MAX_TOTAL = 0.9;

  /** If an operation was completed so short before the end, the test did not hang. */
  private static final Duration RECENTLY = Duration.ofSeconds(5);

  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final long startNanos = System.nanoTime();
  private final long startOwnNanos = system.getProcessCpuTime();

  /** Begins to measure. */
  BusyProcessors() {
    system.getCpuLoad(); // the next call tells the load since this one
  }

  boolean explain(Failure failure) {
    List<RecordedEvent> events = LatestRun.log().map(EventLog::entries).orElse(List.of());
    return isTooSlow(failure.cause(), events)
        && wereBusy(
            System.nanoTime() - startNanos,
            system.getProcessCpuTime() - startOwnNanos,
            system.getCpuLoad());
  }

  /**
   * Whether overload could have caused this failure of a correct solution. It never excuses an
   * exception, a deadlock, wrong data, wasted space, or a failure that a certain violation
   * explains.
   */
  static boolean mayBeTiming(Failure failure, @Nullable EventLog log) {
    boolean isCheck =
        failure.kind() == Failure.Kind.FATAL || failure.kind() == Failure.Kind.ASSERTION;
    return isCheck
        && (log == null
            || (!log.isShowing(Harm.DATA)
                && !log.isShowing(Harm.SPACE)
                && log.explanation().stream().noneMatch(Violation::isSure)));
  }

  static boolean wereBusy(long nanos, long ownNanos, double loadOfAll) {
    return ownNanos >= MUCH_OF_ONE * nanos || loadOfAll >= MAX_TOTAL;
  }

  static boolean isTooSlow(Cause cause, List<RecordedEvent> events) {
    return switch (cause) {
      case TOO_SLOW -> true;
      case OUT_OF_TIME ->
          events.stream()
              .filter(entry -> entry.event() instanceof Event.Returned)
              .anyMatch(entry -> entry.nanos() > events.getLast().nanos() - RECENTLY.toNanos());
      case OTHER -> false;
    };
  }
}
