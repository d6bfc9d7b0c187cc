package labkit.simulator;

import static labkit.simulator.HangTimer.CHECKS_PER_TIMEOUT;
import static labkit.simulator.HangTimer.TIMEOUTS_UNTIL_ASSUMED_BLOCKED;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A thread is stuck if it loops or blocks, but not if it only waits for a busy machine. */
class HangTimerTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Optional<Boolean> RUNNABLE = Optional.of(true);
  private static final Optional<Boolean> BLOCKED = Optional.of(false);
  private static final Optional<Boolean> UNKNOWN = Optional.empty();

  private Duration cpu = Duration.ofMinutes(5);
  private final HangTimer timer = new HangTimer(TIMEOUT, cpu);

  @Test
  void waitingForABusyMachineIsNoHang() {
    passTimeouts(100, 0, RUNNABLE);

    assertThat(timer.isExpired()).isFalse();
  }

  @Test
  void aLoopIsTimedByTheCpuTimeThatItGets() {
    passTimeouts(4, 25, RUNNABLE);
    assertThat(timer.isExpired()).isFalse();

    passTimeouts(1, 25, RUNNABLE);
    assertThat(timer.isExpired()).isTrue();
    assertThat(timer.isLooping()).isTrue();
  }

  @Test
  void aBlockedThreadIsTimedInRealTime() {
    passTimeouts(1, 0, BLOCKED);
    assertThat(timer.isExpired()).isFalse();

    passTimeouts(1, 0, BLOCKED);
    assertThat(timer.isExpired()).isTrue();
    assertThat(timer.isLooping()).isFalse();
    assertThat(timer.blockedTime()).isEqualTo(TIMEOUT.multipliedBy(2));
  }

  @Test
  void withoutThreadStatesAnIdleThreadCountsAsBlockedOnlyAfterALongTime() {
    passTimeouts(TIMEOUTS_UNTIL_ASSUMED_BLOCKED, 0, UNKNOWN);
    assertThat(timer.isExpired()).isFalse();

    passTimeouts(1, 0, UNKNOWN);
    assertThat(timer.isExpired()).isTrue();
  }

  private void passTimeouts(int timeouts, int percentOfCore, Optional<Boolean> isRunnable) {
    for (int i = 0; i < timeouts * CHECKS_PER_TIMEOUT; i++) {
      cpu = cpu.plus(timer.checkInterval().multipliedBy(percentOfCore).dividedBy(100));
      timer.addCheck(cpu, isRunnable);
    }
  }
}
