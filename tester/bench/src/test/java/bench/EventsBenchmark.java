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
import labkit.cluster.SimulatedTest;
import labkit.events.EventLog;
import labkit.events.Traces;
import labkit.monitors.MonitorRunner;
import labkit.simulator.Simulation;
import labkit.simulator.SimulationOptions;
import org.junit.jupiter.api.Test;

/**
 * What it costs to look at a test: all tests of a lab, simulated with the same seeds, without
 * events as a sweep runs them, with monitors that are shown each event, and with all that a picture
 * needs besides, in turn. In a simulation nothing waits, so this is all work; in real time the
 * tests mostly wait.
 */
public final class EventsBenchmark {

  private static final int WARM_UP_SEEDS = 1;
  private static final int SEEDS = 3;

  private static final List<Traces> WAYS =
      List.of(Traces.NONE, Traces.WATCHED, Traces.SKETCHED, Traces.KEPT);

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
    EventLog.watchWith(() -> new MonitorRunner(MonitorRunner.Pace.STEADY));
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
  }

  /** Takes the lab's name and its test class, and whether to begin with the head of the table. */
  public static void main(String[] arguments) throws Exception {
    EventsBenchmark benchmark = new EventsBenchmark(arguments[1]);
    if (arguments.length > 2) {
      benchmark.out.println(
          "| lab | CPU s without events | watched | ratio | sketched | ratio | all kept | ratio |");
      benchmark.out.println("| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: |");
    }
    benchmark.row(arguments[0]);
    Runtime.getRuntime().halt(0);
  }

  private void row(String lab) {
    for (int seed = 1; seed <= WARM_UP_SEEDS; seed++) {
      for (Traces way : WAYS) {
        allTests(seed, way);
      }
    }
    Map<Traces, List<Double>> seconds = new EnumMap<>(Traces.class);
    for (int i = 0; i < SEEDS; i++) {
      for (int j = 0; j < WAYS.size(); j++) {
        Traces way = WAYS.get((i + j) % WAYS.size()); // none shall always come after the same one
        seconds
            .computeIfAbsent(way, _ -> new ArrayList<>())
            .add(allTests(WARM_UP_SEEDS + 1 + i, way));
      }
    }
    List<Double> without = Objects.requireNonNull(seconds.get(Traces.NONE));
    List<Double> watched = Objects.requireNonNull(seconds.get(Traces.WATCHED));
    List<Double> sketched = Objects.requireNonNull(seconds.get(Traces.SKETCHED));
    List<Double> kept = Objects.requireNonNull(seconds.get(Traces.KEPT));
    out.printf(
        Locale.ROOT,
        "| %s | %.2f | %.2f | %.2f | %.2f | %.2f | %.2f | %.2f |%n",
        lab,
        mean(without),
        mean(watched),
        ratio(watched, without),
        mean(sketched),
        ratio(sketched, without),
        mean(kept),
        ratio(kept, without));
  }

  private static double mean(List<Double> values) {
    return values.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
  }

  /** The median of the seeds' ratios. */
  private static double ratio(List<Double> some, List<Double> others) {
    return IntStream.range(0, some.size())
        .mapToDouble(seed -> some.get(seed) / others.get(seed))
        .sorted()
        .skip(some.size() / 2)
        .findFirst()
        .orElseThrow();
  }

  /** In seconds of all processors, so that it does not matter what else the machine does. */
  private double allTests(long seed, Traces traces) {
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
