package labkit.runner.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import labkit.monitors.MonitorRunner;
import org.junit.jupiter.api.Test;

/** Queries to the monitors' thread return promptly. */
class BackgroundMonitorsTest {

  private static final Duration AT_ONCE = Duration.ofSeconds(10);

  @Test
  void answersWhileTestIsRunning() {
    assertAnswersAtOnce(new BackgroundMonitors(new MonitorRunner(MonitorRunner.Pace.STEADY)));
  }

  @Test
  void answersRepeatedlyAfterTestEnds() {
    BackgroundMonitors monitors =
        new BackgroundMonitors(new MonitorRunner(MonitorRunner.Pace.STEADY));
    monitors.onEnd();

    assertAnswersAtOnce(monitors);
    assertAnswersAtOnce(monitors);
  }

  private static void assertAnswersAtOnce(BackgroundMonitors monitors) {
    long start = System.nanoTime();

    assertThat(monitors.violations()).isEmpty();

    assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(AT_ONCE);
  }
}
