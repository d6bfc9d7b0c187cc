package bench;

import bench.ProcessCost.Meter.Usage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import labkit.FileTree;

/** The part of {@code make grade-bench} that grades on other hardware and with other threads. */
record LaptopBenchmark(BenchHandout handout, Optional<BenchHandout> baseline, Path folder) {

  private static final Laptop LARGE = new Laptop(8, 8);
  private static final Laptop SMALL = new Laptop(2, 2);

  /** Each process may have this much, which leaves a worker little beyond its heap of 1 GB. */
  private static final int MEMORY_LIMIT_KB = 1536 << 10;

  private record Pass(ProcessCost cost, List<Usage> processes) {}

  /** Prints rows of the benchmark's table. */
  void measurePasses(String lab) throws IOException, InterruptedException {
    String onTwoCores = GradeBenchmark.grade(lab);
    String command = "make RUN='-run %s' grade".formatted(lab);
    List<ProcessCost> costs = new ArrayList<>();
    Pass real = pass(handout, onTwoCores);
    costs.add(real.cost);
    if (baseline.isPresent()) {
      costs.add(pass(baseline.get(), onTwoCores).cost);
    }
    GradeBenchmark.printRow("Lab %s passes on two cores".formatted(lab), costs);

    Pass large = pass(handout, LARGE.run(command, folder));
    GradeBenchmark.printRow("With 8 cores and 8 GB faked", List.of(large.cost));
    GradeReplay.Estimate estimate =
        new GradeReplay(large.processes, handout.storedRuns(), real.processes).on(LARGE.cores());
    printRemark(
        String.format(
            Locale.ROOT,
            "Lab %s with 8 cores and 8 GB faked: %d threads, %d simulating JVMs in all, %.1f GB, and %.2f times the CPU time of two threads.",
            lab,
            GradeReplay.threadsOf(large.processes),
            large.processes.stream().filter(Usage::isSimulating).count(),
            large.cost.peakMb() / 1024,
            large.cost.cpuSeconds() / real.cost.cpuSeconds()));
    printRemark(
        String.format(
            Locale.ROOT,
            "An estimate for eight cores: %.1f s, or %.2f of the %s on two. That is %s.",
            estimate.seconds(),
            estimate.seconds() / costs.getLast().elapsedSeconds(),
            baseline.isPresent() ? "baseline's time" : "time",
            estimate.bounds()));
    if (lab.startsWith("4")) {
      ProcessCost small = pass(handout, SMALL.run(command, folder)).cost;
      GradeBenchmark.printRow("With 2 GB faked", List.of(small));
      printRemark(
          String.format(
              Locale.ROOT,
              "With 2 GB faked: %.2f times the usual CPU time.",
              small.cpuSeconds() / real.cost.cpuSeconds()));
    }
  }

  private static void printRemark(String text) {
    GradeBenchmark.printRow(text, List.of());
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
    printRemark(
        reports.stream().distinct().count() == 1
            ? "%s: the same with 1, 2 and 8 threads. %s"
                .formatted(name, reports.getFirst().getLast())
            : "%s: DIFFERENT with 1, 2 and 8 threads: %s".formatted(name, reports));
  }
}
