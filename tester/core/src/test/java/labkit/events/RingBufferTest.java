package labkit.events;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RingBufferTest {

  private final RingBuffer buffer = new RingBuffer(/* maxEntries= */ 10, /* maxBytes= */ 100);

  @Test
  void textCountsTowardTheLimitButASnapshotsSizeDoesNot() {
    add(new Event.Annotated(0, "x".repeat(60)));
    add(new Event.SnapshotTaken(0, 1, 1000));
    assertThat(buffer.dropped()).isZero();

    add(new Event.Annotated(0, "x".repeat(60)));
    assertThat(buffer.dropped()).isEqualTo(1);
  }

  private void add(Event event) {
    buffer.add(new RecordedEvent(0, 0, event, null));
  }
}
