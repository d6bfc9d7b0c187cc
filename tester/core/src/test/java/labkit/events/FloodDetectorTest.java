package labkit.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FloodDetectorTest {

  private static final long SECOND = 1_000_000_000;

  private final List<String> reports = new ArrayList<>();
  private final FloodDetector detector = new FloodDetector(reports::add);

  private void send(int messages, long nanos, int applied) {
    for (int i = 0; i < messages; i++) {
      detector.onServerMessage(nanos, 0, 1, "Raft.appendEntries", applied);
    }
  }

  @Test
  void reportsAFloodOnce() {
    send(5_000, 0, 0);
    assertThat(reports).isEmpty();

    send(100, 0, 0);
    assertThat(reports)
        .singleElement()
        .asString()
        .startsWith(ViolationKind.MESSAGE_FLOOD.headline(0, 5_001))
        .contains("Raft.appendEntries", "S1");
  }

  @Test
  void countsEachSecondSeparately() {
    send(4_000, 0, 0);
    send(4_000, SECOND, 0);
    assertThat(reports).isEmpty();
  }

  @Test
  void allowsMoreMessagesUnderLoad() {
    send(1, 0, 0);
    send(8_000, 0, 200);
    assertThat(reports).isEmpty();
  }
}
