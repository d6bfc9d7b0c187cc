package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import simulated.HostSamples;

/** Who looks at a run from outside sees it stand still, and does not change it. */
@Tag("simulated")
class HaltTest {

  private static final int LOOKS = 10;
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
  void noThreadStartsWhileSomebodyListsThem() throws InterruptedException {
    long alone = run();
    List<Boolean> looks = new ArrayList<>();
    Thread outside =
        Thread.ofPlatform()
            .start(() -> {
              for (int look = 0; look < LOOKS; look++) {
                LockSupport.parkNanos(PAUSE_NANOS);
                looks.add(Simulation.whileHalted(HaltTest::standsStill));
              }
            });

    assertThat(run()).isEqualTo(alone);
    outside.join();
    assertThat(looks).hasSize(LOOKS).containsOnly(true);
  }

  private static boolean standsStill() {
    List<Thread> threads = Simulation.threads().toList();
    LockSupport.parkNanos(PAUSE_NANOS);
    return Simulation.threads().toList().equals(threads);
  }

  @Test
  void betweenTwoRunsThereAreNoThreads() {
    assertThat(Simulation.whileHalted(() -> Simulation.threads().toList())).isEmpty();
  }
}
