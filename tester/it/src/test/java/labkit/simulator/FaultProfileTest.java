package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;
import labkit.cluster.RunSettings;
import labkit.events.TraceLevel;
import labkit.execution.SimulatedTestExecutor;
import labkit.execution.SimulatedTestExecutor.Runs;
import labkit.simulator.choices.Fault;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import simulated.FaultProfiles;

/** A test class's fault profile determines which faults its seeds may inject. */
@Tag("simulated")
@Tag("long")
class FaultProfileTest {

  private static final int SEEDS = 24;

  private static Set<Fault> faultsOf(Class<?> type, String test) {
    SimulatedTestExecutor executor =
        new SimulatedTestExecutor(type, SimulationOptions.DEFAULT, Runs.ONCE);
    Set<Fault> faults = EnumSet.noneOf(Fault.class);
    for (int seed = 1; seed <= SEEDS; seed++) {
      RunSettings settings = new RunSettings(seed, Set.of(), TraceLevel.NONE);
      assertThat(executor.execute(test, settings).failure()).isNull();
      faults.addAll(FaultProfiles.SEEN); // the simulator resets SEEN before each run
    }
    return faults;
  }

  @Test
  void onlyTheTortureProfileInjectsFaults() {
    assertThat(faultsOf(FaultProfiles.Mild.class, "TestMild")).isEmpty();
    assertThat(faultsOf(FaultProfiles.Hard.class, "TestHard")).containsExactly(Fault.values());
  }
}
