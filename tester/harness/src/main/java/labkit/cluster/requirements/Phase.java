package labkit.cluster.requirements;

import java.time.Duration;
import java.util.Optional;

/** A situation in which a requirement's condition can hold. Many bugs show in only one of them. */
public enum Phase {
  /** The latest outage, partition or freeze was over within two seconds. */
  SHORT_OUTAGE,
  /** It lasted for at least ten. */
  LONG_OUTAGE,
  /** The server has led one term since it started. */
  FIRST_TERM,
  LATER_TERM,
  AFTER_RESTART,
  AFTER_SNAPSHOT,
  /** A server had entries overwritten, then saved a snapshot, and then restarted. */
  AFTER_TRUNCATION_SNAPSHOT_AND_RESTART;

  private static final Duration SHORT = Duration.ofSeconds(2);
  private static final Duration LONG = Duration.ofSeconds(10);

  static Optional<Phase> ofOutage(long nanos) {
    return nanos >= LONG.toNanos()
        ? Optional.of(LONG_OUTAGE)
        : Optional.of(SHORT_OUTAGE).filter(_ -> nanos > 0 && nanos < SHORT.toNanos());
  }
}
