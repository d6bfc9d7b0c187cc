package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Computations that would take seconds to simulate. {@link SpinningTest} has the real loops. */
class PollingDetectorTest {

  private static final long PAUSE_NANOS = 1_000_000_000;
  private static final int ITERATIONS_PER_ROUND = 1_000_000;

  /** Together, they take longer than a busy loop may. */
  private static final int ROUNDS = 110;

  private final PollingDetector detector = new PollingDetector();
  private long nowNanos;

  @Test
  void aPausedComputationIsNotABusyLoop() {
    for (int round = 0; round < ROUNDS; round++) {
      detector.onWait(nowNanos);
      computeWithPauses();
      assertThat(detector.isInBusyLoop()).as("round %d", round).isFalse();
    }
  }

  private void computeWithPauses() {
    for (int i = 0; i < ITERATIONS_PER_ROUND; i++) {
      if (detector.countIteration()) {
        nowNanos += PAUSE_NANOS;
        detector.onYield(nowNanos);
      }
    }
  }
}
