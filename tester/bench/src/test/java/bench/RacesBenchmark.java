package bench;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import labkit.cluster.RunSettings;
import labkit.cluster.internal.SimulatedTest;
import labkit.events.TraceLevel;
import labkit.simulator.Simulation;
import labkit.simulator.SimulationOptions;
import org.junit.jupiter.api.Test;

/**
 * Measures the CPU cost of race detection. It is started twice on the same lab and seeds: first
 * without the detector, to store a baseline, and then with it, to print the comparison.
 */
public final class RacesBenchmark {

  private static final int WARM_UP_SEEDS = 1;
  private static final int SEEDS = 3;
  private static final double NANOS_PER_S = 1e9;

  private RacesBenchmark() {}

  private record Measured(double seconds, long switches, long hash) {

    static Measured read(Path file) throws IOException {
      String[] parts = Files.readString(file).split(" ", -1);
      return new Measured(
          Double.parseDouble(parts[0]), Long.parseLong(parts[1]), Long.parseLong(parts[2]));
    }

    void write(Path file) throws IOException {
      Files.writeString(file, seconds + " " + switches + " " + hash);
    }
  }

  /** The arguments are the lab's name, its test class, and the file for the baseline. */
  public static void main(String[] arguments) throws Exception {
    PrintStream out = System.out;
    Path file = Path.of(arguments[2]);
    Measured measured = measure(arguments[1]);
    if (Simulation.raceDetectionOffReason().isPresent()) {
      measured.write(file);
    } else {
      Measured without = Measured.read(file);
      out.printf(
          Locale.ROOT,
          "| %s | %.1f | %.1f | %.2f | %s |%n",
          arguments[0],
          without.seconds,
          measured.seconds,
          measured.seconds / without.seconds,
          without.hash == measured.hash ? "the same" : "OTHERS");
    }
    Runtime.getRuntime().halt(0);
  }

  private static Measured measure(String testClass) throws ClassNotFoundException {
    List<String> tests =
        Arrays.stream(
                Class.forName(testClass, false, RacesBenchmark.class.getClassLoader())
                    .getDeclaredMethods())
            .filter(method -> method.isAnnotationPresent(Test.class))
            .map(Method::getName)
            .sorted()
            .toList();
    Simulation.prepare(testClass, SimulatedTest.class.getName());
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
    run(testClass, tests, 0, WARM_UP_SEEDS);
    return run(testClass, tests, WARM_UP_SEEDS, WARM_UP_SEEDS + SEEDS);
  }

  private static Measured run(String testClass, List<String> tests, int seedOffset, int lastSeed) {
    OperatingSystemMXBean os = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    long start = os.getProcessCpuTime();
    long switches = 0;
    long hash = 0;
    for (int seed = seedOffset + 1; seed <= lastSeed; seed++) {
      for (String test : tests) {
        RunSettings settings = new RunSettings(seed, Set.of(), TraceLevel.NONE);
        Simulation.Outcome outcome =
            Simulation.run(
                seed,
                SimulationOptions.DEFAULT,
                () -> SimulatedTest.run(testClass, test, settings));
        if (outcome.failure() != null) {
          throw new IllegalStateException(test + ", seed " + seed, outcome.failure());
        }
        switches += outcome.switches();
        hash = 31 * hash + outcome.hash();
      }
    }
    return new Measured((os.getProcessCpuTime() - start) / NANOS_PER_S, switches, hash);
  }
}
