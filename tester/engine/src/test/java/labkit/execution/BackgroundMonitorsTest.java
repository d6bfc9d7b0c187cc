package labkit.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import labkit.events.Event;
import labkit.events.EventListener;
import labkit.events.RecordedEvent;
import labkit.events.Violation;
import org.junit.jupiter.api.Test;

/** Queries get the monitors' answer, and not the empty fallback for a timeout or an error. */
class BackgroundMonitorsTest {

  private static final Violation VIOLATION =
      new Violation(0, 0, Violation.Certainty.SURE, "rule", "headline", "", List.of());

  private static final RecordedEvent EVENT =
      new RecordedEvent(0, 0, new Event.Annotated(0, "note"), null);

  /** Reports one violation for each event. */
  private static final class StrictMonitor implements EventListener {
    private int events;

    @Override
    public void onEvent(RecordedEvent entry) {
      events++;
    }

    @Override
    public void onEnd() {}

    @Override
    public List<Violation> violations() {
      return Collections.nCopies(events, VIOLATION);
    }
  }

  private final BackgroundMonitors monitors = new BackgroundMonitors(new StrictMonitor());

  @Test
  void answersWhileTestIsRunning() {
    monitors.onEvent(EVENT);
    assertThat(monitors.violations()).containsExactly(VIOLATION);
    monitors.onEnd();
  }

  @Test
  void answersRepeatedlyAfterTestEnds() {
    monitors.onEvent(EVENT);
    monitors.onEnd();
    assertThat(monitors.violations()).containsExactly(VIOLATION);
    monitors.onEvent(EVENT); // too late to count
    assertThat(monitors.violations()).containsExactly(VIOLATION);
  }
}
