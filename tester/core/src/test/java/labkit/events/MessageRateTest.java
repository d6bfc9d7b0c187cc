package labkit.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Many messages are a flood only if there is little to tell. */
class MessageRateTest {

  private static final long SECOND = 1_000_000_000;

  private final List<String> complaints = new ArrayList<>();
  private final MessageRate rate = new MessageRate(complaints::add);

  private void send(int messages, long nanos, int applied) {
    for (int i = 0; i < messages; i++) {
      rate.sends(nanos, 0, 1, "Raft.appendEntries", applied);
    }
  }

  @Test
  void aServerThatSendsWithoutAPauseIsNamedOnce() {
    send(5_000, 0, 0);
    assertThat(complaints).isEmpty();

    send(100, 0, 0);
    assertThat(complaints)
        .singleElement()
        .asString()
        .startsWith(ViolationKind.MESSAGE_FLOOD.headline(0, 5_001))
        .contains("Raft.appendEntries", "S1");
  }

  @Test
  void eachSecondIsCountedByItself() {
    send(4_000, 0, 0);
    send(4_000, SECOND, 0);
    assertThat(complaints).isEmpty();
  }

  @Test
  void aServerThatHasMuchToTellMaySendMore() {
    send(1, 0, 0);
    send(8_000, 0, 200);
    assertThat(complaints).isEmpty();
  }
}
