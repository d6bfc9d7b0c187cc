package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import simulated.LambdaNames;
import simulated.LostUpdates;

/** Parts of the JDK that libraries use more often than solutions do. */
@Tag("simulated")
class JdkFeaturesTest {

  private static final int SEEDS = 30;

  @BeforeAll
  static void prepare() {
    Simulation.prepare("simulated.LostUpdates", "simulated.LambdaNames");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "VarHandle",
        "array VarHandle",
        "MethodHandle",
        "field updater",
        "atomic array",
        "subclass",
        "method reference",
        "lock reference",
        "StringBuffer",
        "Stack"
      })
  void threadsSwitchBetweenAtomicAccesses(String style) {
    Set<Integer> counts = new HashSet<>();
    for (int seed = 1; seed <= SEEDS; seed++) {
      Samples.runTwice(seed, () -> counts.add(LostUpdates.count(style)));
    }

    assertThat(counts).containsExactlyInAnyOrder(1, 2);
  }

  @Test
  void threadsSwitchAtAReferenceToAnAtomicsGetter() {
    Set<Boolean> results = new HashSet<>();
    for (int seed = 1; seed <= SEEDS; seed++) {
      Samples.runTwice(seed, () -> results.add(LostUpdates.changesBetweenGetterCalls()));
    }

    assertThat(results).containsExactlyInAnyOrder(false, true);
  }

  @Test
  void aLoopOverASynchronizedStreamIsNotMistakenForPolling() {
    int count = 200_000;

    assertThat(Samples.result(() -> LostUpdates.nanosToWriteBytes(count)))
        .isLessThan(10L * count * OperationCosts.LOOP_ITERATION_NANOS);
  }

  @Test
  void lambdaClassNamesHaveAFixedAddress() {
    assertThat(Samples.result(LambdaNames::all))
        .containsOnly("simulated.LambdaNames$$Lambda/0x0000000000000000");
  }
}
