package labkit.runner.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import labkit.monitors.MonitorRunner;
import org.junit.jupiter.api.Test;

/** In real time the monitors have a thread of their own, for which nobody waits in vain. */
class BackgroundMonitorsTest {

  private static final Duration AT_ONCE = Duration.ofSeconds(10);

  @Test
  void answersThoughTheTestHasNotEnded() {
    assertAnswersAtOnce(new BackgroundMonitors(new MonitorRunner(MonitorRunner.Pace.STEADY)));
  }

  @Test
  void answersAgainAndAgainAfterTheEnd() {
    BackgroundMonitors watch = new BackgroundMonitors(new MonitorRunner(MonitorRunner.Pace.STEADY));
    watch.end();

    assertAnswersAtOnce(watch);
    assertAnswersAtOnce(watch);
  }

  private static void assertAnswersAtOnce(BackgroundMonitors watch) {
    long start = System.nanoTime();

    assertThat(watch.violations()).isEmpty();

    assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(AT_ONCE);
  }
}
