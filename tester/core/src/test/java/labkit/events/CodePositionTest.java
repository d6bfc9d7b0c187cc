package labkit.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import simulated.Students;

class CodePositionTest {

  private static final Event SAVED = new Event.Saved(0, 100, 0, false);

  private final EventLog log = new EventLog(() -> 0);

  @Test
  void recordsTheThreadAndTheStudentsLines() throws InterruptedException {
    Thread.ofVirtual()
        .name("raft-0-ticker")
        .start(() -> Students.persist(() -> log.add(SAVED)))
        .join();
    assertThat(positions())
        .singleElement()
        .asString()
        .matches("raft-0-ticker at Students\\.java:\\d+, called at Students\\.java:\\d+");
  }

  @Test
  void recordsNoPositionForKitCode() throws InterruptedException {
    Thread.ofVirtual().start(() -> log.add(SAVED)).join();
    assertThat(positions()).containsExactly("");
  }

  @Test
  void attributesAnApplyToItsSender() {
    @Nullable CodePosition[] sender = new CodePosition[1];
    Students.save(() -> sender[0] = log.currentPosition());
    log.add(new Event.Applied(0, 1, "x"), sender[0]);
    assertThat(positions().getFirst()).contains(" at Students.java:");
  }

  @Test
  void skipsTheStackWalkIfEventsAreNotKept() {
    EventLog watched = new EventLog(() -> 0, TraceLevel.MONITORS_ONLY);
    Students.save(() -> assertThat(watched.currentPosition()).isNull());
  }

  private List<String> positions() {
    return log.entries().stream().map(RecordedEvent::describePosition).toList();
  }
}
