package labkit.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import simulated.Students;

/** Whose code has done what happens, and where. */
class CodePositionTest {

  private static final Event SAVED = new Event.Saved(0, 100, 0, false);

  private final EventLog log = new EventLog(() -> 0);

  @Test
  void anEventTellsTheThreadAndTheLinesOfTheStudentsCode() throws InterruptedException {
    Thread.ofVirtual()
        .name("raft-0-ticker")
        .start(() -> Students.persist(() -> log.add(SAVED)))
        .join();
    assertThat(codes())
        .singleElement()
        .asString()
        .matches("raft-0-ticker at Students\\.java:\\d+, called at Students\\.java:\\d+");
  }

  @Test
  void theKitsOwnCodeIsNobodys() throws InterruptedException {
    Thread.ofVirtual().start(() -> log.add(SAVED)).join();
    assertThat(codes()).containsExactly("");
  }

  @Test
  void whatIsHandedUpIsTheDoingOfWhoHasSentIt() {
    @Nullable CodePosition[] sender = new CodePosition[1];
    Students.save(() -> sender[0] = log.here());
    log.add(new Event.Applied(0, 1, "x"), sender[0]);
    assertThat(codes().getFirst()).contains(" at Students.java:");
  }

  @Test
  void nobodyLooksForItWhereNobodyReadsTheEvents() {
    EventLog watched = new EventLog(() -> 0, Traces.WATCHED);
    Students.save(() -> assertThat(watched.here()).isNull());
  }

  private List<String> codes() {
    return log.entries().stream().map(RecordedEvent::code).toList();
  }
}
