package labkit.advice;

import static labkit.events.Assumption.FIXED_MEMBERSHIP;
import static labkit.events.Assumption.RAFT;
import static labkit.events.Assumption.REGULAR_TIMING;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.events.Notice;
import labkit.events.RecordedEvent;
import labkit.monitors.Explainer;
import labkit.monitors.facts.Monitor;

/** Notes behavior that fails no test, but would hurt a real service. It aims no faults. */
public final class Habits implements Explainer {

  private final UnpausedRetries retries = new UnpausedRetries();
  private Optional<Notice> missedHeartbeat = Optional.empty();
  private long interferences;

  @Override
  public List<Monitor> observersOf(int group) {
    return List.of(
        new MissedHeartbeats(
                () -> interferences,
                note -> missedHeartbeat = missedHeartbeat.or(() -> Optional.of(note)))
            .assuming(RAFT, FIXED_MEMBERSHIP, REGULAR_TIMING));
  }

  @Override
  public void onEvent(RecordedEvent recorded) {
    retries.onEvent(recorded);
  }

  @Override
  public void onInterference() {
    interferences++;
  }

  /** At most one of each kind. */
  @Override
  public List<Notice> notices() {
    return Stream.of(missedHeartbeat, retries.notice()).flatMap(Optional::stream).toList();
  }
}
