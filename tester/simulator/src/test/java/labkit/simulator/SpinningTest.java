package labkit.simulator;

import static labkit.simulator.Samples.result;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import labkit.MoreOf;
import labkit.simulator.choices.Fault;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import simulated.LoopSamples;

/** Tests that spinning is reported as a busy loop, and that long or paused computations are not. */
@Tag("simulated")
class SpinningTest {

  private static final int SEEDS = 4;

  static {
    Simulation.prepare("simulated.LoopSamples");
  }

  @Test
  @MoreOf("PollingDetectorTest.aPausedComputationIsNotABusyLoop")
  void aPausedComputationIsNotABusyLoop() {
    assertThat(result(LoopSamples::computePeriodically)).isEmpty();
  }

  @Tag("long")
  @Test
  void aPausedLoopOnSharedStateIsNotABusyLoop() {
    for (int seed = 0; seed < SEEDS; seed++) {
      assertThat(result(seed, Set.of(), LoopSamples::countPeriodically)).isEmpty();
    }
  }

  // Solutions derive client IDs from the clock.
  @Test
  void timePassesBetweenTwoClockReads() {
    assertThat(result(LoopSamples::consecutiveClockReads)).doesNotHaveDuplicates();
  }

  @Test
  void timePassesWhileTheJdkSpinsOnTheClock() {
    assertThat(result(LoopSamples::briefWaitsTimeOut)).isTrue();
  }

  // Charging it like polling would make it fifty times slower, and cost solutions elections.
  @Test
  void chargesAComputationPerIteration() {
    for (int seed = 0; seed < SEEDS; seed++) {
      assertThat(result(seed, Set.of(), () -> LoopSamples.computationMs(1_000_000)))
          .isBetween(5L, 9L);
    }
  }

  @Test
  @Tag("long")
  void reportsSpinningOnAVolatileField() {
    for (Set<Fault> faults : List.of(Set.<Fault>of(), Set.of(Fault.PAUSE))) {
      List<List<String>> findings = new ArrayList<>();
      for (int seed = 0; seed < 2 * SEEDS; seed++) {
        findings.add(result(seed, faults, LoopSamples::spinOnVolatileField));
      }
      findings.removeIf(List::isEmpty); // some seeds stall the thread too often for it to spin
      assertThat(findings).hasSizeGreaterThanOrEqualTo(SEEDS / 2);
      findings.forEach(SpinningTest::assertIsBusyLoop);
    }
  }

  /** The loop takes a hundred million iterations to be reported, so this test runs it only once. */
  @Test
  @Tag("long")
  void reportsSpinningOnAPlainField() {
    List<String> findings = new ArrayList<>();
    Simulation.Outcome outcome =
        Simulation.run(
            1, SimulationOptions.DEFAULT, () -> findings.addAll(LoopSamples.spinOnPlainField()));
    assertThat(outcome.failure()).isNull();
    assertIsBusyLoop(findings);
  }

  @Test
  @MoreOf("reportsSpinningOnAPlainField")
  void reportsSpinningOnAPlainFieldAgainInASecondRun() {
    assertIsBusyLoop(result(LoopSamples::spinOnPlainField));
  }

  private static void assertIsBusyLoop(List<String> findings) {
    assertThat(findings)
        .singleElement()
        .asString()
        .matches("busy loop: .* in LoopSamples.* \\(LoopSamples.java:\\d+\\).*");
  }
}
