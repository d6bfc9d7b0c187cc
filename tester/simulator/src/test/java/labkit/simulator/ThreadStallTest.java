package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import simulated.StallSamples;

@Tag("simulated")
class ThreadStallTest {

  static {
    Simulation.prepare("simulated.StallSamples");
  }

  /** Explorations group points by their places, so another place would change their runs. */
  @Test
  void theStartOfASynchronizedMethodHasNoLineOfItsOwn() {
    assertThat(Samples.outcome(1, StallSamples::enterMethod).stalls().points())
        .extracting(StallPoint::place)
        .singleElement()
        .asString()
        .doesNotContain("StallSamples.java");
  }

  @Test
  void aRerunStallsAtEachPointThatTheFirstRunReturns() {
    List<StallPoint> points = Samples.outcome(1, () -> StallSamples.run(0)).stalls().points();

    assertThat(points)
        .extracting(point ->
            "%d %s %s"
                .formatted(
                    point.number(),
                    point.kind(),
                    Samples.result(() -> StallSamples.run(point.number()))))
        .containsExactly(
            "1 REDUNDANT [random]",
            "2 BASIC [first lock]",
            "1001 EXTRA [second lock]",
            "1002 EXTRA [concurrent map]",
            "1003 EXTRA [persister]",
            "1004 EXTRA [new thread]");
  }
}
