package labkit.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import labkit.events.Event;
import labkit.events.ThreadSentence;
import org.junit.jupiter.api.Test;

/** What is wrong in any case. */
class WarningsTest {

  private final Script script = new Script().start(1);

  @Test
  void areThoseOfTheEventsInTheirOrder() {
    assertThat(script.timeline().warnings()).isEmpty();
    script.add(busyLoop(1)).add(new Event.Crashed(0)).add(busyLoop(2));
    assertThat(script.timeline().warnings()).containsExactly(busyLoop(1), busyLoop(2));
  }

  @Test
  void areNotMoreThanAScreenHolds() {
    for (int i = 0; i < 100; i++) {
      script.add(busyLoop(i));
    }
    assertThat(script.timeline().warnings()).hasSize(20).startsWith(busyLoop(0));
  }

  private static Event.Warned busyLoop(int number) {
    ThreadSentence what =
        new ThreadSentence(List.of(new ThreadSentence.Words("busy loop " + number)));
    return new Event.Warned(Event.Warning.BUSY_LOOP, what, List.of());
  }
}
