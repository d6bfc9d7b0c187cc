package labkit.cluster.requirements;

import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** The recent calls to a server, or to all servers of a group. */
final class Load {
  /** Calls this close together form a series. The simulator may stall their caller for 20 ms. */
  private static final long MAX_GAP_NANOS = Duration.ofMillis(30).toNanos();

  /** The shortest polling interval in the assignments. */
  private static final long MAX_MEAN_GAP_NANOS = Duration.ofMillis(10).toNanos();

  private static final long MIN_STREAM_NANOS = Duration.ofMillis(100).toNanos();
  private static final long IDLE_NANOS = Duration.ofMillis(200).toNanos();
  private static final int MIN_BURST_CALLS = 50;
  private static final int FEW_OPERATIONS = 3;

  private long lastCallNanos;
  private long seriesSinceNanos;
  private int callsInSeries;
  private final Set<Object> operationsSinceIdle = new HashSet<>();

  /** The retries and steps of one operation are calls too, but they alone are no load. */
  void onCall(Object operation, long nanos) {
    if (nanos - lastCallNanos > MAX_GAP_NANOS) {
      seriesSinceNanos = nanos;
      callsInSeries = 0;
    }
    if (nanos - lastCallNanos > IDLE_NANOS) {
      operationsSinceIdle.clear();
    }
    operationsSinceIdle.add(operation);
    callsInSeries++;
    lastCallNanos = nanos;
  }

  long lastCallNanos() {
    return lastCallNanos;
  }

  Optional<Circumstance> at(long nanos) {
    long length = lastCallNanos - seriesSinceNanos;
    boolean isFast = length <= callsInSeries * MAX_MEAN_GAP_NANOS;
    if (isFast && length >= MIN_STREAM_NANOS && nanos - lastCallNanos <= MAX_GAP_NANOS) {
      return Optional.of(Circumstance.STREAM);
    }
    if (isFast && callsInSeries >= MIN_BURST_CALLS) {
      return Optional.of(Circumstance.BURST);
    }
    return operationsSinceIdle.size() <= FEW_OPERATIONS || nanos - lastCallNanos > IDLE_NANOS
        ? Optional.of(Circumstance.NO_LOAD)
        : Optional.empty();
  }
}
