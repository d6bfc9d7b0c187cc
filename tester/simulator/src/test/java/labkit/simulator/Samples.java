package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import labkit.simulator.Simulation.Outcome;
import labkit.simulator.choices.Fault;

/** Runs samples from the package {@code simulated}. Each test class prepares the ones it needs. */
public final class Samples {

  private Samples() {}

  /** Runs a body twice with the same seed. */
  static Outcome outcome(long seed, Simulation.Body body) {
    return Simulation.runTwice(seed, SimulationOptions.DEFAULT, body);
  }

  /** Asserts that a body passes twice with identical runs, and returns the run's hash. */
  static long runTwice(long seed, Simulation.Body body) {
    return assertPassed(seed, outcome(seed, body)).hash();
  }

  /** Like {@link #runTwice}, but injects faults and returns the body's result. */
  static <T> T result(long seed, Set<Fault> faults, Callable<T> body) {
    AtomicReference<T> result = new AtomicReference<>();
    assertPassed(
        seed,
        Simulation.runTwice(seed, new SimulationOptions(faults), () -> result.set(body.call())));
    return result.get();
  }

  /** Uses seed 1 and no faults. */
  static <T> T result(Callable<T> body) {
    return result(1, Set.of(), body);
  }

  private static Outcome assertPassed(long seed, Outcome outcome) {
    assertThat(outcome.difference()).as("seed %d", seed).isEmpty();
    assertThat(outcome.failure()).as("seed %d", seed).isNull();
    return outcome;
  }

  /** Runs a main class in a new simulator JVM without race detection, and returns its output. */
  public static Stream<String> outputInAnotherJvm(Class<?> main)
      throws IOException, InterruptedException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classPath = System.getProperty("java.class.path");
    List<String> command =
        List.of(java, "@build/jvm.args", "@build/sim.args", "-cp", classPath, main.getName());
    Process other = new ProcessBuilder(command).redirectErrorStream(true).start();
    String printed = new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(other.waitFor(1, TimeUnit.MINUTES)).isTrue();
    return printed.lines();
  }
}
