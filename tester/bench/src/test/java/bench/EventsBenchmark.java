package bench;

import com.sun.management.OperatingSystemMXBean;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import labkit.cluster.RunSettings;
import labkit.cluster.internal.SimulatedTest;
import labkit.events.EventHooks;
import labkit.events.TraceLevel;
import labkit.execution.RunMonitors;
import labkit.monitors.Pace;
import labkit.simulator.Simulation;
import labkit.simulator.SimulationOptions;
import org.junit.jupiter.api.Test;

/**
 * Measures the cost of recording events. It simulates all tests of a lab on the same seeds at each
 * level of {@link TraceLevel}, from no events, as in a sweep, to everything that a timeline needs.
 *
 * <p>A simulation never waits, so these ratios are the worst case. Real-time tests mostly wait.
 */
public final class EventsBenchmark {

  private static final int WARM_UP_SEEDS = 1;
  private static final int SEEDS = 3;

  private static final List<TraceLevel> TRACE_LEVELS =
      List.of(TraceLevel.NONE, TraceLevel.MONITORS_ONLY, TraceLevel.EVENTS_ONLY, TraceLevel.FULL);

  private final PrintStream out = System.out;
  private final String testClass;
  private final List<String> tests;

  private EventsBenchmark(String testClass) throws ClassNotFoundException {
    this.testClass = testClass;
    tests =
        Arrays.stream(
                Class.forName(testClass, false, getClass().getClassLoader()).getDeclaredMethods())
            .filter(method -> method.isAnnotationPresent(Test.class))
            .map(Method::getName)
            .sorted()
            .toList();
    Simulation.prepare(testClass, SimulatedTest.class.getName());
    EventHooks.setListenerFactory(level -> RunMonitors.create(level, Pace.STEADY, _ -> {}));
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
  }

  /** The arguments are the lab's name, its test class, and any third one to print the header. */
  public static void main(String[] arguments) throws Exception {
    EventsBenchmark benchmark = new EventsBenchmark(arguments[1]);
    if (arguments.length > 2) {
      benchmark.out.println(
          "| lab | CPU s without events | watched | ratio | sketched | ratio | all kept | ratio |");
      benchmark.out.println("| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: |");
    }
    benchmark.printRow(arguments[0]);
    Runtime.getRuntime().halt(0);
  }

  private void printRow(String lab) {
    for (int seed = 1; seed <= WARM_UP_SEEDS; seed++) {
      for (TraceLevel level : TRACE_LEVELS) {
        timeAllTests(seed, level);
      }
    }
    Map<TraceLevel, List<Double>> seconds = new EnumMap<>(TraceLevel.class);
    for (int i = 0; i < SEEDS; i++) {
      for (int j = 0; j < TRACE_LEVELS.size(); j++) {
        TraceLevel level =
            TRACE_LEVELS.get((i + j) % TRACE_LEVELS.size()); // rotate the order for fairness
        seconds
            .computeIfAbsent(level, _ -> new ArrayList<>())
            .add(timeAllTests(WARM_UP_SEEDS + 1 + i, level));
      }
    }
    List<Double> without = Objects.requireNonNull(seconds.get(TraceLevel.NONE));
    List<Double> watched = Objects.requireNonNull(seconds.get(TraceLevel.MONITORS_ONLY));
    List<Double> sketched = Objects.requireNonNull(seconds.get(TraceLevel.EVENTS_ONLY));
    List<Double> kept = Objects.requireNonNull(seconds.get(TraceLevel.FULL));
    out.printf(
        Locale.ROOT,
        "| %s | %.2f | %.2f | %.2f | %.2f | %.2f | %.2f | %.2f |%n",
        lab,
        mean(without),
        mean(watched),
        medianRatio(watched, without),
        mean(sketched),
        medianRatio(sketched, without),
        mean(kept),
        medianRatio(kept, without));
  }

  private static double mean(List<Double> values) {
    return values.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
  }

  /** The median of the per-seed ratios. */
  private static double medianRatio(List<Double> numerators, List<Double> denominators) {
    return IntStream.range(0, numerators.size())
        .mapToDouble(seed -> numerators.get(seed) / denominators.get(seed))
        .sorted()
        .skip(numerators.size() / 2)
        .findFirst()
        .orElseThrow();
  }

  /** Returns CPU seconds rather than wall time, so that other load on the machine matters less. */
  private double timeAllTests(long seed, TraceLevel traces) {
    RunSettings settings = new RunSettings(seed, Set.of(), traces);
    long start = cpuNanos();
    for (String test : tests) {
      Simulation.Outcome outcome =
          Simulation.run(
              seed, SimulationOptions.DEFAULT, () -> SimulatedTest.run(testClass, test, settings));
      if (outcome.failure() != null) {
        throw new IllegalStateException(test + ", seed " + seed, outcome.failure());
      }
    }
    return (cpuNanos() - start) / 1e9;
  }

  private static long cpuNanos() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
  }
}
