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
  void limitsWarningsToOneScreen() {
    for (int i = 0; i < 100; i++) {
      run.add(busyLoop(i));
    }
    assertThat(run.timeline().warnings()).hasSize(20).startsWith(busyLoop(0));
  }

  @Test
  void findsADeadlockBeyondTheListedWarnings() {
    for (int i = 0; i < 100; i++) {
      run.add(busyLoop(i));
    }
    ThreadSentence what = new ThreadSentence(List.of(new ThreadSentence.Words("deadlock")));
    Event.Warned deadlock = new Event.Warned(Event.Warning.DEADLOCK, what, List.of());
    assertThat(run.add(deadlock).timeline().deadlock()).contains(deadlock);
  }

  private static Event.Warned busyLoop(int number) {
    ThreadSentence what =
        new ThreadSentence(List.of(new ThreadSentence.Words("busy loop " + number)));
    return new Event.Warned(Event.Warning.BUSY_LOOP, what, List.of());
  }
}
