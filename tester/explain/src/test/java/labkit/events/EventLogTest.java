package labkit.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import labkit.timeline.SyntheticRun;
import org.junit.jupiter.api.Test;

/** Which events a long run keeps, and how the dropped ones are reported. */
class EventLogTest {

  @Test
  void fullBufferDropsTheOldestEvents() {
    RingBuffer ring = new RingBuffer(1000, 1_000_000);
    for (int i = 0; i < 2500; i++) {
      ring.add(new RecordedEvent(i, i, new Event.Started(0), null));
    }
    List<RecordedEvent> entries = ring.entries();
    assertThat(entries).hasSize(1000);
    assertThat(entries.getFirst().number()).isEqualTo(1500);
    assertThat(entries.getLast().number()).isEqualTo(2499);
    assertThat(ring.dropped()).isEqualTo(1500);
  }

  @Test
  void bufferLimitsMessageBytes() {
    RingBuffer ring = new RingBuffer(1000, 10_000);
    MessageJson payload = new MessageJson(new byte[1000], 1000);
    for (int i = 0; i < 50; i++) {
      ring.add(new RecordedEvent(i, i, new Event.Answered(i, 0, payload), null));
    }
    assertThat(ring.entries()).hasSize(10);
    ring.add(new RecordedEvent(50, 50, new Event.Logged(0, "", "x".repeat(9500)), null));
    assertThat(ring.entries()).hasSize(1);
    assertThat(ring.dropped()).isEqualTo(50);
  }

  @Test
  void keepsASingleOversizedEvent() {
    RingBuffer ring = new RingBuffer(1000, 10);
    ring.add(new RecordedEvent(0, 0, new Event.Logged(0, "", "x".repeat(100)), null));
    assertThat(ring.entries()).hasSize(1);
  }

  @Test
  void floodEvictsOnlyThatServersEventsAndSaysSo() {
    SyntheticRun run =
        new SyntheticRun().start(2).call(0, "Put").done("OK").partition(List.of(List.of(0, 1)));
    assertThat(run.recording().log().describeGaps()).isEmpty();
    for (int i = 0; i < 60_000; i++) {
      run.add(new Event.Delivered(i, 0));
    }
    EventLog log = run.recording().log();
    assertThat(log.gaps().getFirst().dropped()).isEqualTo(1);
    assertThat(log.entries()).hasSize(60_000 + 4);
    assertThat(log.entries().getFirst().event()).isEqualTo(new Event.Started(1));
    assertThat(log.describeGaps()).singleElement().asString().contains("S0", "0.005 s", "1 event");
  }

  @Test
  void pinsEventsAroundTheFirstViolation() {
    RetainedEvents kept = new RetainedEvents();
    Violation found =
        new Violation(7, 7, Violation.Certainty.SURE, "OneVote", "S0 votes twice", "", List.of(0));
    for (int i = 0; i < 80_000; i++) {
      kept.add(
          new RecordedEvent(i, i, new Event.Started(0), null),
          i == 5000 ? List.of(found) : List.of());
    }
    assertThat(kept.entries(List.of()))
        .extracting(RecordedEvent::number)
        .contains(3100L, 5000L, 9000L)
        .doesNotContain(9001L);
    assertThat(kept.hasRescuedEvents()).isTrue();
  }

  @Test
  void ignoresEventsAfterTurnOff() {
    SyntheticRun run = new SyntheticRun().start(1);
    run.recording().log().turnOff();
    run.start(1);
    assertThat(run.recording().log().entries()).hasSize(1);
  }
}
