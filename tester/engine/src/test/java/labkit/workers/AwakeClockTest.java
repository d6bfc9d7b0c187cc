package labkit.workers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class AwakeClockTest {
  private final AtomicLong realNanos = new AtomicLong();
  private final AwakeClock clock = new AwakeClock(realNanos::get);

  private void runFor(int seconds) {
    for (int i = 0; i < 10 * seconds; i++) {
      realNanos.addAndGet(Duration.ofMillis(100).toNanos());
      clock.tick();
    }
  }

  private void pauseForAnHour() {
    realNanos.addAndGet(Duration.ofHours(1).toNanos());
  }

  @Test
  void leavesOutAPauseEvenBeforeItsNextTick() {
    runFor(3);
    assertThat(clock.stalledTime()).isZero();
    pauseForAnHour();
    assertThat(clock.stalledTime()).hasHours(1);
    runFor(2);
    assertThat(clock.now()).isEqualTo(Duration.ofSeconds(5));
  }

  @Test
  void pauseDoesNotTriggerAnAlarm() {
    AwakeClock.Alarm alarm = clock.schedule(Duration.ofSeconds(5), () -> {});
    runFor(2);
    pauseForAnHour();
    runFor(2);
    assertThat(alarm.cancel()).isTrue();
  }

  @Test
  void alarmIsDueAfterItsDelayOfAwakeTime() throws InterruptedException {
    CountDownLatch rung = new CountDownLatch(1);
    AwakeClock.Alarm alarm = clock.schedule(Duration.ofSeconds(5), rung::countDown);
    pauseForAnHour();
    clock.tick();
    runFor(5);
    assertThat(alarm.cancel()).isFalse();
    rung.await();
  }

  @Test
  void addsUpTheStallsOfAThrottledProcess() {
    for (int i = 0; i < 5; i++) {
      realNanos.addAndGet(Duration.ofMillis(1200).toNanos());
      clock.tick();
    }

    assertThat(clock.stalledTime()).hasSeconds(6);
  }
}
