package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import labkit.simulator.CostWatch.Hotspot;
import labkit.simulator.CostWatch.Report;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import simulated.LoopSamples;

@Tag("simulated")
class CostWatchTest {

  private final List<Report> reports = new ArrayList<>();

  @BeforeAll
  static void prepare() {
    Simulation.prepare("simulated.LoopSamples");
  }

  private static long hashOf(Simulation.Body body) {
    return Simulation.run(1, SimulationOptions.DEFAULT, body).hash();
  }

  private static long runLoop() {
    return hashOf(() -> LoopSamples.computationMs(300_000));
  }

  @Test
  void namesTheLoopOnceAndLeavesTheRunAsItWas() {
    CostWatch watch = new CostWatch(Duration.ZERO, Duration.ZERO, reports::add);

    assertThat(watch.during(CostWatchTest::runLoop)).isEqualTo(runLoop());
    watch.during(CostWatchTest::runLoop);

    assertThat(reports).hasSize(1);
    assertThat(reports.getFirst().hotspots().getFirst().frames().getFirst().getMethodName())
        .isEqualTo("compute");
  }

  @Test
  void eachFinishedRunAddsToTheAllowance() {
    CostWatch watch = new CostWatch(Duration.ZERO, Duration.ofDays(1), reports::add);

    watch.during(() -> hashOf(() -> {}));
    watch.during(CostWatchTest::runLoop);

    assertThat(reports).isEmpty();
  }

  @Test
  void followsCallsInwardWhileTheyExplainMostSamples() {
    StackTraceElement spawn = frame("spawn", 1);
    List<StackTraceElement> saving = List.of(frame("save", 5), frame("trim", 10), spawn);
    List<StackTraceElement> trimming = List.of(frame("trim", 9), spawn);
    List<StackTraceElement> ticking = List.of(frame("tick", 20), spawn);

    assertThat(CostWatch.hotspotsOf(List.of(ticking, trimming, trimming, saving, List.of())))
        .containsExactly(new Hotspot(60, trimming), new Hotspot(20, ticking));
    assertThat(CostWatch.hotspotsOf(List.of(trimming, saving, saving, saving)))
        .containsExactly(new Hotspot(75, saving));
  }

  private static StackTraceElement frame(String method, int line) {
    return new StackTraceElement("rsm.Rsm", method, "Rsm.java", line);
  }
}
