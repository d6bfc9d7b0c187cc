package labkit.advice;

import java.util.List;
import labkit.events.Notice;
import labkit.events.RecordedEvent;
import labkit.monitors.Explainer;
import labkit.monitors.facts.Monitor;

/** Notes behavior that fails no test, but would hurt a real service. It aims no faults. */
public final class Habits implements Explainer {

  private final UnpausedRetries retries = new UnpausedRetries();

  @Override
  public List<Monitor> observersOf(int group) {
    return List.of();
  }

  @Override
  public void onEvent(RecordedEvent recorded) {
    retries.onEvent(recorded);
  }

  @Override
  public List<Notice> notices() {
    return retries.notice().stream().toList();
  }
}
