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

/** Runs samples of package simulated. Each test class prepares those that it needs. */
public final class Samples {

  private Samples() {}

  /** Runs a body twice with one seed. */
  static Outcome outcome(long seed, Simulation.Body body) {
    return Simulation.runTwice(seed, SimulationOptions.DEFAULT, body);
  }

  /** Runs a body twice with one seed: it must pass, and do the same. Returns the run's hash. */
  static long runTwice(long seed, Simulation.Body body) {
    return passed(seed, outcome(seed, body)).hash();
  }

  /** The same with faults. Returns the body's result. */
  static <T> T result(long seed, Set<Fault> faults, Callable<T> body) {
    AtomicReference<T> result = new AtomicReference<>();
    passed(
        seed,
        Simulation.runTwice(seed, new SimulationOptions(faults), () -> result.set(body.call())));
    return result.get();
  }

  /** The same with seed 1 and no faults. */
  static <T> T result(Callable<T> body) {
    return result(1, Set.of(), body);
  }

  private static Outcome passed(long seed, Outcome outcome) {
    assertThat(outcome.difference()).as("seed %d", seed).isEmpty();
    assertThat(outcome.failure()).as("seed %d", seed).isNull();
    return outcome;
  }

  /** The lines that a program prints in a JVM that simulates, and does not look for races. */
  public static Stream<String> printedInOtherJvm(Class<?> main)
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
