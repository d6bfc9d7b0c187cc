package labkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import labkit.events.TraceLevel;
import labkit.simulator.Simulation;
import labkit.simulator.SimulationOptions;
import org.junit.jupiter.api.function.Executable;

/**
 * The result of a lab test that a kit test has run.
 *
 * @param failure what the test failed with, if it failed
 * @param output what it printed
 */
public record Outcome(Optional<Throwable> failure, String output) {

  /** Test classes call this first, in case their JVM runs simulations. */
  public static void prepare(Class<?> testClass) {
    if (Simulation.isAvailable()) {
      Simulation.prepare(testClass.getName(), Outcome.class.getName());
    }
  }

  /** Runs a test to its end. */
  public static Outcome of(Executable body) {
    return of(RunSettings.LIMIT, body);
  }

  /** Checks that a test passes, and returns what it has printed. */
  public static String passes(Executable body) {
    Outcome outcome = of(body);
    assertThat(outcome.failure()).isEmpty();
    return outcome.output;
  }

  static Outcome of(Duration limit, Executable body) {
    // A simulation always uses the same seed, so that the run is repeatable.
    long seed = Simulation.isAvailable() ? 1 : RunSettings.withAnySeed().seed();
    return of(new RunSettings(seed, Set.of(), TraceLevel.FULL, ProcessMode.NONE, limit), body);
  }

  public static Outcome of(RunSettings settings, Executable body) {
    PrintStream console = System.out;
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
    Optional<Throwable> failure = Optional.empty();
    try {
      execute(settings, body);
    } catch (Throwable thrown) {
      failure = Optional.of(thrown);
    } finally {
      System.setOut(console);
    }
    return new Outcome(failure, withoutStalls(output.toString(StandardCharsets.UTF_8)));
  }

  // A busy machine can add these notes to any test.
  private static String withoutStalls(String printed) {
    return printed.replaceAll("(?m)^note: this machine stalled for .*\\R", "");
  }

  private static void execute(RunSettings settings, Executable body) throws Throwable {
    Executable test = () -> TestRun.execute("a lab test", settings, body);
    if (!Simulation.isAvailable()) {
      test.execute();
      return;
    }
    Throwable failure =
        Simulation.run(settings.seed(), SimulationOptions.DEFAULT, test::execute).failure();
    if (failure != null) {
      throw failure;
    }
  }

  /** Throws what the test failed with, if it failed. */
  public void rethrow() throws Throwable {
    if (failure.isPresent()) {
      throw failure.get();
    }
  }

  /** The failure's message; empty if the test has passed. */
  public String message() {
    return failure.map(Throwable::getMessage).orElse("");
  }
}
