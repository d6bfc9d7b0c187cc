package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import simulated.HostSamples;

/** An outside observer sees a frozen simulation, and does not change the run. */
@Tag("simulated")
class HaltGateTest {

  private static final int INSPECTIONS = 10;
  private static final long PAUSE_NANOS = 5_000_000;

  static {
    Simulation.prepare("simulated.HostSamples");
  }

  private static long run() {
    Simulation.Outcome outcome =
        Simulation.run(1, SimulationOptions.DEFAULT, HostSamples::startThreads);
    assertThat(outcome.failure()).isNull();
    return outcome.hash();
  }

  @Test
  void startsNoThreadWhileHalted() throws InterruptedException {
    long undisturbed = run();
    List<Boolean> results = new ArrayList<>();
    Thread observer =
        Thread.ofPlatform()
            .start(() -> {
              for (int i = 0; i < INSPECTIONS; i++) {
                LockSupport.parkNanos(PAUSE_NANOS);
                results.add(Simulation.whileHalted(HaltGateTest::areThreadsUnchanged));
              }
            });

    assertThat(run()).isEqualTo(undisturbed);
    observer.join();
    assertThat(results).hasSize(INSPECTIONS).containsOnly(true);
  }

  private static boolean areThreadsUnchanged() {
    List<Thread> threads = Simulation.threads().toList();
    LockSupport.parkNanos(PAUSE_NANOS);
    return Simulation.threads().toList().equals(threads);
  }

  @Test
  void listsNoThreadsBetweenRuns() {
    assertThat(Simulation.whileHalted(() -> Simulation.threads().toList())).isEmpty();
  }
}
