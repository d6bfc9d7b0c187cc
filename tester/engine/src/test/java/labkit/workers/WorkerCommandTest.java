package labkit.workers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import labkit.cluster.ProcessMode.Which;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.RaceDetection;
import labkit.verdict.WorkerSetup.SimulationSetup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkerCommandTest {

  @Test
  void hidesTheMachineFromASimulation() {
    assertThat(WorkerCommand.simulationOptions())
        .contains("-XX:ActiveProcessorCount=2")
        .containsAnyOf("-Xshare:off", "-XX:SharedArchiveFile=" + Jvm.Cache.SIM.file());
  }

  /** Without them, the JVM can hang when the simulator inspects a thread blocked on a monitor. */
  @Test
  void keepsVirtualThreadTransitionsInASimulation() {
    WorkerSetup setup =
        WorkerSetup.forSweep("some.Tests", SimulationSetup.defaults(Duration.ofSeconds(1)));
    String flag = "-XX:-DoJVMTIVirtualThreadTransitions";

    assertThat(WorkerCommand.forSingleWorker(setup, "classes", List.of())).doesNotContain(flag);
    for (Jit jit : Jit.values()) {
      assertThat(WorkerCommand.withJit(jit, WorkerCommand.forSweep(RaceDetection.OFF, "classes")))
          .doesNotContain(flag);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "6144, 8, NONE, 512",
    "6144, 4, NONE, 1280",
    "6144, 4, ALL, 768",
    "65536, 2, NONE, 3072"
  })
  void parallelWorkersShareTheMemory(long usableMb, int workers, Which processes, int heapMb) {
    assertThat(WorkerCommand.parallelHeapMb(usableMb, workers, processes)).isEqualTo(heapMb);
  }
}
