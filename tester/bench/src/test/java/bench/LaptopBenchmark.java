package bench;

import bench.ProcessCost.Meter.Usage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.files.FileTree;

/** The part of {@code make grade-bench} that grades on other hardware and with other threads. */
record LaptopBenchmark(BenchHandout handout, Optional<BenchHandout> baseline, Path folder) {

  private static final Laptop LARGE = new Laptop(8, 8);
  private static final Laptop SMALL = new Laptop(2, 2);

  /** Each process may have this much, which leaves a worker little beyond its heap of 1 GB. */
  private static final int MEMORY_LIMIT_KB = 1536 << 10;

  private record Pass(ProcessCost cost, List<Usage> processes) {}

  /** Prints rows of the benchmark's table: each round's, and then the medians of their ratios. */
  void measurePasses(String lab) throws IOException, InterruptedException {
    Map<String, List<Double>> ratios = new LinkedHashMap<>();
    for (int round = 0; round < GradeBenchmark.COMPARED_ROUNDS; round++) {
      measureRound(lab, round)
          .forEach(
              (what, ratio) -> ratios.computeIfAbsent(what, _ -> new ArrayList<>()).add(ratio));
    }
    ratios.forEach((what, values) ->
        printRemark(
            "Lab %s, %s: %.2f (%.2f to %.2f)",
            lab,
            what,
            GradeBenchmark.median(values),
            Collections.min(values),
            Collections.max(values)));
  }

  /** Returns ratios by their descriptions. The two checkouts take turns at going first. */
  private Map<String, Double> measureRound(String lab, int round)
      throws IOException, InterruptedException {
    String onTwoCores = GradeBenchmark.grade(lab);
    List<BenchHandout> both = Stream.concat(Stream.of(handout), baseline.stream()).toList();
    Map<BenchHandout, Pass> passes = new HashMap<>();
    for (BenchHandout each : round % 2 == 0 ? both : both.reversed()) {
      passes.put(each, pass(each, onTwoCores));
    }
    Pass real = Objects.requireNonNull(passes.get(handout));
    List<ProcessCost> costs = both.stream().map(passes::get).map(Pass::cost).toList();
    GradeBenchmark.printRow("Lab %s passes on two cores".formatted(lab), costs);

    String command = "make RUN='-run %s' grade".formatted(lab);
    Pass large = pass(handout, LARGE.run(command, folder));
    GradeBenchmark.printRow(
        "With 8 cores and 8 GB faked: %d threads, and %d simulating JVMs in all"
            .formatted(
                GradeReplay.threadsOf(large.processes),
                large.processes.stream().filter(Usage::isSimulating).count()),
        List.of(large.cost));
    GradeReplay.Estimate estimate =
        new GradeReplay(large.processes, handout.storedRuns(), real.processes).on(LARGE.cores());
    printRemark(
        "An estimate for eight cores: %.1f s. That is %s.", estimate.seconds(), estimate.bounds());

    Map<String, Double> ratios = new LinkedHashMap<>();
    double usualSeconds = costs.getLast().elapsedSeconds();
    String usual = baseline.isPresent() ? "the baseline's time on two" : "the time on two";
    if (baseline.isPresent()) {
      ratios.put("two cores, against " + usual, real.cost.elapsedSeconds() / usualSeconds);
    }
    ratios.put("the estimate for eight cores, against " + usual, estimate.seconds() / usualSeconds);
    ratios.put(
        "CPU time with 8 cores faked, against two threads",
        large.cost.cpuSeconds() / real.cost.cpuSeconds());
    if (lab.startsWith("4")) {
      ProcessCost small = pass(handout, SMALL.run(command, folder)).cost;
      GradeBenchmark.printRow("With 2 GB faked", List.of(small));
      ratios.put(
          "CPU time with 2 GB faked, against the usual",
          small.cpuSeconds() / real.cost.cpuSeconds());
    }
    return ratios;
  }

  private static void printRemark(String format, Object... arguments) {
    GradeBenchmark.printRow(String.format(Locale.ROOT, format, arguments), List.of());
  }

  private static Pass pass(BenchHandout in, String command)
      throws IOException, InterruptedException {
    FileTree.delete(in.graderFolder());
    try (BenchHandout.Command grade = in.start(command)) {
      ProcessCost.Meter meter = grade.finish();
      return new Pass(meter.sample(), meter.processes());
    }
  }

  /** Grades the handout's code with 1, 2 and 8 threads, and says whether the reports agree. */
  void compareThreads(String name, String lab) throws IOException, InterruptedException {
    List<List<String>> reports = new ArrayList<>();
    for (int threads : List.of(1, 2, 8)) {
      FileTree.delete(handout.graderFolder());
      String command = "sh lab J=%d grade -run %s 2>/dev/null".formatted(threads, lab);
      String limited = "sh -c 'ulimit -d %d && exec %s'".formatted(MEMORY_LIMIT_KB, command);
      // In a part that stops early, more threads may have found more of its other failures.
      reports.add(
          handout.outputOf(LARGE.run(limited, folder)).stream()
              .filter(it -> !it.contains("also failing:"))
              .toList());
    }
    if (reports.stream().distinct().count() == 1) {
      printRemark("%s: the same with 1, 2 and 8 threads. %s", name, reports.getFirst().getLast());
    } else {
      printRemark("%s: DIFFERENT with 1, 2 and 8 threads: %s", name, reports);
    }
  }
}
