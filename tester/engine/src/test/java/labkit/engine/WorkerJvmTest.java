package labkit.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import labkit.engine.WorkerJvm.Role;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.SimulationSetup;
import labkit.workers.Jit;
import labkit.workers.Jvm;
import org.junit.jupiter.api.Test;

class WorkerJvmTest {

  @Test
  void hidesTheMachineFromASimulation() {
    assertThat(WorkerJvm.simulationOptions())
        .contains("-XX:ActiveProcessorCount=2")
        .containsAnyOf("-Xshare:off", "-XX:SharedArchiveFile=" + Jvm.Cache.SIM.file());
  }

  /** Without them, the JVM can hang when the simulator inspects a thread blocked on a monitor. */
  @Test
  void keepsVirtualThreadTransitionsInASimulation() {
    WorkerSetup setup =
        WorkerSetup.forSweep("some.Tests", SimulationSetup.defaults(Duration.ofSeconds(1)));
    String flag = "-XX:-DoJVMTIVirtualThreadTransitions";

    for (Role role : Role.values()) {
      for (Jit jit : Jit.values()) {
        assertThat(WorkerJvm.of(role).command(setup, "classes", jit)).doesNotContain(flag);
      }
    }
  }
}
