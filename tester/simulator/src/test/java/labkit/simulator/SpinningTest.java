package labkit.simulator;

import static labkit.simulator.Samples.result;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import simulated.LoopSamples;

/** A busy loop is one that its thread has chosen. */
@Tag("simulated")
class SpinningTest {

  private static final int SEEDS = 4;

  static {
    Simulation.prepare("simulated.LoopSamples");
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(ints = {500, 1500, 20_000})
  void aComputationThatIsPausedIsNoBusyLoop(int rounds) {
    for (int seed = 0; seed < SEEDS; seed++) {
      Set<Fault> faults = Set.of(Fault.PAUSE, Fault.CLOCK_SKEW);
      assertThat(result(seed, faults, () -> LoopSamples.computesNowAndThen(rounds))).isEmpty();
    }
  }

  @Tag("long")
  @Test
  void aLongLoopThatIsPausedIsNoBusyLoopEvenIfOthersCouldSeeIt() {
    for (int seed = 0; seed < SEEDS; seed++) {
      assertThat(result(seed, Set.of(Fault.PAUSE), LoopSamples::countsNowAndThen)).isEmpty();
    }
  }

  // It took fifty times as long, in which elections were lost.
  @Test
  void aComputationTakesTheTimeOfItsRounds() {
    for (int seed = 0; seed < SEEDS; seed++) {
      assertThat(result(seed, Set.of(), () -> LoopSamples.computationMs(1_000_000)))
          .isBetween(5L, 9L);
    }
  }

  @Test
  void aBusyLoopIsNamed() {
    for (Set<Fault> faults : List.of(Set.<Fault>of(), Set.of(Fault.PAUSE))) {
      List<List<String>> findings = new ArrayList<>();
      for (int seed = 0; seed < 2 * SEEDS; seed++) {
        findings.add(result(seed, faults, LoopSamples::asks));
      }
      findings.removeIf(List::isEmpty); // with some seeds threads are away too often to go round
      assertThat(findings).hasSizeGreaterThanOrEqualTo(SEEDS / 2);
      findings.forEach(SpinningTest::assertIsBusyLoop);
    }
  }

  @Test
  void soIsOneThatWaitsForAFieldThatIsNotVolatile() {
    assertIsBusyLoop(result(LoopSamples::asksUnseen));
  }

  private static void assertIsBusyLoop(List<String> findings) {
    assertThat(findings)
        .singleElement()
        .asString()
        .matches("busy loop: .* at LoopSamples.java:\\d+ .*");
  }
}
