package mutants;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import fixtures.BrokenMonitors;
import java.util.Optional;
import labkit.monitors.GuardedMonitors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class BrokenMonitorsTest {

  @Test
  void mutationTestingFailsIfAMonitorThrows() {
    try (SimulationWorker process =
        new SimulationWorker(Optional.empty(), BrokenMonitors.class.getName())) {
      assertThatThrownBy(() -> process.run("TestFails", 1))
          .hasMessageContaining(GuardedMonitors.NOTE_PREFIX);
    }
  }
}
