package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The watchdog on a real thread. {@link HangTimerTest} has the cases of its decision. */
@Tag("simulated")
@Tag("long")
class WatchdogTest {

  static {
    Simulation.prepare();
  }

  @Test
  void namesTheNativeCallThatBlocksASimulatedThread() throws IOException {
    Process silent = new ProcessBuilder("cat").start();
    CompletableFuture<Throwable> reported = new CompletableFuture<>();
    Watchdog.start(
        Duration.ofSeconds(1),
        hang -> {
          reported.complete(hang);
          silent.toHandle().destroy(); // ends the read
        });

    try (InputStream output = silent.getInputStream()) {
      Simulation.run(1, SimulationOptions.DEFAULT, () -> assertThat(output.read()).isNegative());
    } finally {
      silent.destroy();
    }

    assertThat(reported).isDone();
    assertThat(reported.resultNow())
        .hasMessageContainingAll(
            "is stuck: it has been blocked in java.io.FileInputStream.read",
            "for 1 s of real time");
  }
}
