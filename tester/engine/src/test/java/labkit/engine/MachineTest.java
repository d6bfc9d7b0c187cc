package labkit.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The real clock, which the other tests replace. */
@Timeout(60)
class MachineTest {

  @Test
  void runsAnActionOnceTheJvmHasBeenUpLongEnough() throws InterruptedException {
    Duration due = uptime().plusMillis(200);
    CountDownLatch done = new CountDownLatch(1);

    Machine.LOCAL.scheduleAtUptime(due, done::countDown);

    done.await();
    assertThat(uptime()).isGreaterThan(due.minusMillis(10));
  }

  @Test
  void anAlarmCanBeCanceledOnlyBeforeItGoesOff() throws InterruptedException {
    CountDownLatch done = new CountDownLatch(1);
    Machine.Alarm later = Machine.LOCAL.schedule(Duration.ofHours(1), () -> {});
    Machine.Alarm now = Machine.LOCAL.schedule(Duration.ZERO, done::countDown);

    done.await();
    assertThat(now.cancel()).isFalse();
    assertThat(later.cancel()).isTrue();
  }

  private static Duration uptime() {
    return Duration.ofMillis(ManagementFactory.getRuntimeMXBean().getUptime());
  }
}
