package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A machine with two cores, and J=6. */
class MachineLoadTest {

  private final MachineLoad load = new MachineLoad(6, 8);
  private long nanos;
  private int running;

  @Test
  void anIdleMachineFillsUpToTheLimitInSteps() {
    assertThat(admitAll()).isEqualTo(2);
    sample(1, 0.0);
    assertThat(admitAll()).isEqualTo(4);
    for (int i = 0; i < 5; i++) {
      sample(1, 0.0);
      admitAll();
    }
    assertThat(running).isEqualTo(6);
    assertThat(load.isHoldingBack()).isFalse();
  }

  @Test
  void aBusyMachineGetsOneTestPerCoreUntilTheLoadDrops() {
    sample(5, 1.0);
    assertThat(admitAll()).isEqualTo(2);
    assertThat(load.isHoldingBack()).isTrue();
    sample(1, 0.5);
    assertThat(admitAll()).isEqualTo(3);
  }

  @Test
  void ignoresShortBurst() {
    sample(20, 0.2);
    long burst = nanos;
    sample(10, 1.0);
    assertThat(load.wasOverloadedSince(0)).isFalse();
    assertThat(load.wasOverloadedSince(burst)).isTrue();
    assertThat(load.wasOverloadedSince(nanos)).isFalse();
  }

  @Test
  void onlyTheEndOfALongTestCounts() {
    sample(500, 0.1);
    sample(75, 1.0);
    assertThat(load.wasOverloadedSince(0)).isTrue();
    sample(75, 0.1);
    assertThat(load.wasOverloadedSince(0)).isFalse();
  }

  @Test
  void countsStallAsOverloadAtAnyLoad() {
    sample(10, 0.1);
    load.addSample(++nanos, 0.1, Duration.ofMillis(400));
    assertThat(load.wasOverloadedSince(0)).isTrue();
  }

  private void sample(int times, double share) {
    for (int i = 0; i < times; i++) {
      nanos += Duration.ofMillis(200).toNanos();
      load.addSample(nanos, share, Duration.ZERO);
    }
  }

  private int admitAll() {
    while (load.tryAdmit(running)) {
      running++;
    }
    return running;
  }
}
