package labkit.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import labkit.events.Event;
import labkit.events.ThreadSentence;
import org.junit.jupiter.api.Test;

class WarningsTest {

  private final SyntheticRun run = new SyntheticRun().start(1);

  @Test
  void listsWarningsInOrder() {
    assertThat(run.timeline().warnings()).isEmpty();
    run.add(busyLoop(1)).add(new Event.Crashed(0)).add(busyLoop(2));
    assertThat(run.timeline().warnings()).containsExactly(busyLoop(1), busyLoop(2));
  }

  @Test
  void limitsWarningsToOneScreenButFindsADeadlockBeyondThem() {
    for (int i = 0; i < 100; i++) {
      run.add(busyLoop(i));
    }
    Timeline timeline = run.add(SyntheticRun.deadlock()).timeline();
    assertThat(timeline.warnings()).hasSize(20).startsWith(busyLoop(0));
    assertThat(timeline.deadlock()).get().isEqualTo(SyntheticRun.deadlock());
  }

  private static Event.Warned busyLoop(int number) {
    ThreadSentence what = ThreadSentence.of("busy loop " + number);
    return new Event.Warned(Event.Warning.BUSY_LOOP, what, List.of());
  }
}
