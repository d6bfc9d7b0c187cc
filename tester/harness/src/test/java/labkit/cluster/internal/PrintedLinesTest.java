package labkit.cluster.internal;

import static labkit.cluster.Clusters.startOne;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import labkit.cluster.Outcome;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.RecordedRun;
import org.junit.jupiter.api.Test;

/** What a solution prints gets a time and a server, and goes into the log. */
class PrintedLinesTest {

  @Test
  void stampsAndRecordsAServersLineButNotTheTests() {
    Outcome.passes(() -> {
      startOne(() -> assertThat(PrintedLines.record("hello")).matches(" +\\d+\\.\\d{6}s S0 hello"));
      assertThat(PrintedLines.record("note: by the test")).isEqualTo("note: by the test");
    });

    assertThat(logged()).containsExactly(new Event.Logged(0, "", "hello"));
  }

  @Test
  void recordsOnlyTheStartOfAVeryLongLine() {
    Outcome.passes(() -> startOne(() -> PrintedLines.record("x".repeat(60_000))));

    assertThat(logged().getFirst().payloadBytes()).isLessThan(1100);
  }

  private static List<Event> logged() {
    return RecordedRun.latest().orElseThrow().log().entries().stream()
        .map(RecordedEvent::event)
        .filter(Event.Logged.class::isInstance)
        .toList();
  }
}
