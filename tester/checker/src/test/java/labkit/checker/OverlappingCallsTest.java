package labkit.checker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import labkit.GoldenFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("golden")
class OverlappingCallsTest {

  private final AtomicLong clock = new AtomicLong();
  private final History<String, String> history =
      new History<>(() -> clock.getAndAdd(100_000_000), 0);

  @Test
  void ignoresSequentialCalls() {
    history.call(1, "a").returned("");
    var other = history.call(2, "b");
    history.call(1, "c").returned("");
    other.returned("");

    assertThat(OverlappingCalls.warning(history.operations())).isEmpty();
  }

  @Test
  void reportsTheFirstOverlapAndCountsTheRest() {
    var slow = history.call(1, "a");
    history.call(1, "b").returned("");
    history.call(1, "c").returned("");
    slow.returned("");
    history.call(1, "d");

    GoldenFile.assertMatches(
        "overlapping-calls", OverlappingCalls.warning(history.operations()).orElseThrow());
  }

  @Test
  void reportsACallMadeWhileAnotherIsPending() {
    history.call(1, "a");
    history.call(1, "b").returned("");

    assertThat(OverlappingCalls.warning(history.operations()))
        .get()
        .asString()
        .contains("client 1", "operation 1", "0.100 s", "operation 0");
  }
}
