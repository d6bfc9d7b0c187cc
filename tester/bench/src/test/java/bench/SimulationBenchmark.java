package bench;

import com.sun.management.OperatingSystemMXBean;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import labkit.cluster.LabTest;
import labkit.cluster.RunSettings;
import labkit.cluster.internal.SimulatedTest;
import labkit.cluster.raft.PlaysScript;
import labkit.events.TraceLevel;
import labkit.simulator.Simulation;
import labkit.simulator.SimulationOptions;
import org.junit.jupiter.api.Test;

/**
 * Measures how fast a lab's course tests are simulated on one core, after warm-up. Each lab gets
 * its own JVM, which must have the simulator's agent.
 */
public final class SimulationBenchmark {

  /** Whether to measure the steady state of a long sweep, whose JVM uses the full JIT. */
  private static final boolean IS_LONG_SWEEP = Boolean.getBoolean("bench.long");

  private static final int WARM_UP_SEEDS = IS_LONG_SWEEP ? 25 : 3;
  private static final int SEEDS = 20;
  private static final int[] MEMORY_AFTER_SEEDS = {100, 1000};
  private static final double NANOS_PER_S = 1e9;

  private final PrintStream out = System.out;
  private final List<LabMethod> tests = new ArrayList<>();
  private final Map<String, List<Double>> cpuByTest = new TreeMap<>();
  private long nextSeed = 1;

  private record LabMethod(String testClass, String name) {}

  private SimulationBenchmark(String testClass) throws ClassNotFoundException {
    addTests(Class.forName(testClass, false, getClass().getClassLoader()));
    Simulation.prepare(testClass, SimulatedTest.class.getName());
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
  }

  /** The arguments are the lab's name, its test class, and any third one to print the header. */
  public static void main(String[] arguments) throws Exception {
    SimulationBenchmark benchmark = new SimulationBenchmark(arguments[1]);
    if (arguments.length > 2 && !IS_LONG_SWEEP) {
      benchmark.printHeader();
    }
    benchmark.printRow(arguments[0] + (IS_LONG_SWEEP ? ", long" : ""));
    Runtime.getRuntime().halt(0);
  }

  /** Adds the course's tests from this class and from those that its {@link LabTest} includes. */
  private void addTests(Class<?> testClass) {
    Arrays.stream(testClass.getDeclaredMethods())
        .filter(method -> method.isAnnotationPresent(Test.class))
        .filter(method -> !method.isAnnotationPresent(PlaysScript.class))
        .map(Method::getName)
        .filter(name -> !name.startsWith("TestContract"))
        .sorted()
        .forEach(name -> tests.add(new LabMethod(testClass.getName(), name)));
    for (Class<?> included : testClass.getAnnotation(LabTest.class).with()) {
      addTests(included);
    }
  }

  private record Measured(double virtualS, double cpuS, long switches) {}

  private void printHeader() {
    out.println(
        "| lab | tests | virtual s for a seed | CPU s for a seed | most CPU s for a test | virtual"
            + " s/CPU s | switches/CPU s | heap after 100 and 1,000 runs, MB |");
    out.println("| --- | ---: | ---: | ---: | --- | ---: | ---: | ---: |");
  }

  private void printRow(String lab) {
    for (int i = 0; i < WARM_UP_SEEDS; i++) {
      runAllTests();
    }
    cpuByTest.clear();
    List<Measured> measurements = new ArrayList<>();
    for (int i = 0; i < SEEDS; i++) {
      measurements.add(runAllTests());
    }
    double virtualS = measurements.stream().mapToDouble(Measured::virtualS).average().orElseThrow();
    double switches = measurements.stream().mapToLong(Measured::switches).average().orElseThrow();
    double cpuS = median(measurements.stream().map(Measured::cpuS).toList());
    out.printf(
        Locale.ROOT,
        "| %s | %d | %,.1f | %.2f | %s | %,.0f | %,.0f | %s |%n",
        lab,
        tests.size(),
        virtualS,
        cpuS,
        slowestTest(),
        virtualS / cpuS,
        switches / cpuS,
        measureHeap());
  }

  private static double median(List<Double> values) {
    return values.stream().sorted().skip(values.size() / 2).findFirst().orElseThrow();
  }

  /** The median CPU time and name of the slowest test. */
  private String slowestTest() {
    return cpuByTest.entrySet().stream()
        .max(Comparator.comparingDouble(test -> median(test.getValue())))
        .map(test -> String.format(Locale.ROOT, "%.2f %s", median(test.getValue()), test.getKey()))
        .orElseThrow();
  }

  private Measured runAllTests() {
    long seed = nextSeed++;
    double virtualS = 0;
    long switches = 0;
    long start = cpuNanos();
    for (LabMethod test : tests) {
      long begin = cpuNanos();
      Simulation.Outcome outcome = run(test, seed);
      cpuByTest
          .computeIfAbsent(test.name, _ -> new ArrayList<>())
          .add((cpuNanos() - begin) / NANOS_PER_S);
      virtualS += outcome.virtualTime().toNanos() / NANOS_PER_S;
      switches += outcome.switches();
    }
    return new Measured(virtualS, (cpuNanos() - start) / NANOS_PER_S, switches);
  }

  /** For the whole process, including the JIT compiler and the garbage collector. */
  private static long cpuNanos() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
  }

  private Simulation.Outcome run(LabMethod test, long seed) {
    RunSettings settings = new RunSettings(seed, Set.of(), TraceLevel.NONE); // as in a sweep
    Simulation.Outcome outcome =
        Simulation.run(
            seed,
            SimulationOptions.DEFAULT,
            () -> SimulatedTest.run(test.testClass, test.name, settings));
    if (outcome.failure() != null) {
      throw new IllegalStateException(test + ", seed " + seed, outcome.failure());
    }
    return outcome;
  }

  private LabMethod shortestTest() {
    return tests.stream()
        .min(Comparator.comparingLong(test -> run(test, nextSeed).switches()))
        .orElseThrow();
  }

  /** Repeats a short test many times. The heap must not grow, or runs are leaking memory. */
  private String measureHeap() {
    LabMethod shortest = shortestTest();
    List<String> used = new ArrayList<>();
    int runs = 0;
    for (int goal : MEMORY_AFTER_SEEDS) {
      for (; runs < goal; runs++) {
        run(shortest, nextSeed++);
      }
      System.gc();
      Runtime runtime = Runtime.getRuntime();
      used.add(Long.toString((runtime.totalMemory() - runtime.freeMemory()) >> 20));
    }
    return String.join(", ", used);
  }
}
