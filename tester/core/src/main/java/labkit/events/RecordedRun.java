package labkit.events;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The events of one run of a test. In a simulation the seed determines the whole run. */
public record RecordedRun(String test, long seed, EventLog log) {

  private static volatile @Nullable RecordedRun latest;

  /** Makes this the {@link #latest()} run. */
  public void begin() {
    latest = this;
  }

  /** The run that began last; empty if there was none or it was forgotten. */
  public static Optional<RecordedRun> latest() {
    return Optional.ofNullable(latest);
  }

  /** Forgets the latest run, because the next test may not record one. */
  public static void forget() {
    latest = null;
  }
}
