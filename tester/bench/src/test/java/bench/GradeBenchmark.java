package bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.files.FileTree;
import mutants.GradeSample;
import mutants.PatchedSolution;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code make grade-bench}: how long a student waits for {@code make grade}. Each step runs with
 * this checkout and then with the baseline, if there is one, so that both see a similar load.
 */
@Command(name = "grade-bench")
public final class GradeBenchmark implements Callable<Integer> {

  private static final Path OUTPUT = Path.of("target", "grade-bench").toAbsolutePath();
  private static final Path REFERENCE = Path.of("src", "main", "java");
  private static final int CORES = 2;
  static final int COMPARED_ROUNDS = 3;
  private static final List<String> LABS = List.of("3", "4", "5");
  private static final String VERDICT = "Test\\w+ (still )?fails\\.";
  private static final String REPLAY = "    replay: ";
  private static final String NOW_PASSES = "now passes";
  private static final String SERVER = "kvraft/KvServer.java";

  /** Roughly the time it takes to read a failure. */
  private static final Duration READING_TIME = Duration.ofSeconds(3);

  // The CPU time after which a command is given up on.
  private static final Duration MAX_CPU = Duration.ofMinutes(10);
  private static final Duration MAX_CPU_PER_MUTANT = Duration.ofSeconds(35);
  private static final Duration MAX_BASELINE_CPU_PER_MUTANT = Duration.ofSeconds(75);

  /** A baseline can be several times slower. This is coprime to the number of labs. */
  private static final int MUTANTS_PER_BASELINE = 5;

  /** With a limit this high, the planted bug has no effect. */
  private static final int HARMLESS_LIMIT = 2_000_000_000;

  @Option(names = "-solution")
  private Path solution = REFERENCE;

  @Option(names = "-baseline")
  private @Nullable Path baseline;

  @Option(names = "-mutants")
  private int mutants = 30;

  /**
   * Some of the words lab3, lab4, lab5 and mutants. The word passes leaves out the labs' failures.
   * The words laptops and threads select the steps of {@link LaptopBenchmark} instead.
   */
  @Option(names = "-only")
  private String only = "lab3 lab4 lab5 mutants";

  private final List<BenchHandout> handouts = new ArrayList<>();
  private @Nullable BenchHandout withBaselinesPlan;
  private int edits;

  /** Measures something in one handout, with a cost for each of the row's labels. */
  private interface Step {
    List<ProcessCost> measure(BenchHandout handout) throws IOException, InterruptedException;
  }

  private GradeBenchmark() {}

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new GradeBenchmark()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    FileTree.delete(OUTPUT);
    boolean isForLaptops = only.contains("laptops") || only.contains("threads");
    if (baseline != null) {
      handouts.add(BenchHandout.build(baseline, OUTPUT.resolve("baseline"), Optional.empty()));
      Path plan = handouts.getLast().exportPlan();
      withBaselinesPlan =
          BenchHandout.build(Path.of(""), OUTPUT.resolve("earlier-plan"), Optional.of(plan));
    }
    handouts.addFirst(
        isForLaptops && withBaselinesPlan != null
            ? withBaselinesPlan
            : BenchHandout.build(Path.of(""), OUTPUT.resolve("current"), Optional.empty()));
    System.out.println(
        baseline == null
            ? "| What | Elapsed s | CPU s | Peak MB |\n| --- | ---: | ---: | ---: |"
            : "| What | Elapsed s | CPU s | Peak MB | Baseline, elapsed s | CPU s | Peak MB | Ratio, elapsed | CPU |\n| --- |"
                + " ---: |".repeat(8));
    List<String> labs = LABS.stream().filter(it -> only.contains("lab" + it)).toList();
    if (isForLaptops) {
      measureLaptops(labs);
      return 0;
    }
    measurePasses(labs);
    Files.write(OUTPUT.resolve("yields.properties"), YieldTable.of(handouts.getFirst()));
    if (labs.contains("4") && !only.contains("passes")) {
      measureBugFixing();
    }
    if (labs.contains("5") && !only.contains("passes")) {
      measureHang();
    }
    if (only.contains("mutants")) {
      measureMutants(MUTANTS_PER_BASELINE);
    }
    handouts.getFirst().use(REFERENCE);
    handouts.getFirst().use(solution);
    for (String lab : labs) {
      System.out.println();
      new GradeAccount(handouts.getFirst(), OUTPUT.resolve("profile-" + lab))
          .measure(grade(lab), CORES)
          .forEach(System.out::println);
    }
    return 0;
  }

  static String grade(String lab) {
    return "make J=%d RUN='-run %s' grade".formatted(CORES, lab);
  }

  // ---- Steps

  private void measureLaptops(List<String> labs) throws IOException, InterruptedException {
    BenchHandout ours = handouts.getFirst();
    LaptopBenchmark laptops =
        new LaptopBenchmark(ours, handouts.stream().skip(1).findFirst(), OUTPUT);
    for (BenchHandout handout : handouts) {
      handout.use(solution);
    }
    for (String lab : only.contains("laptops") ? labs : List.<String>of()) {
      laptops.measurePasses(lab);
    }
    if (only.contains("threads")) {
      laptops.compareThreads(solution.toString(), "4A");
      for (PatchedSolution mutant : GradeSample.of("4").subList(0, 2)) {
        ours.use(REFERENCE);
        ours.use(written(mutant));
        laptops.compareThreads(mutant.toString(), "4");
      }
      ours.use(REFERENCE);
      ours.edit(
          "rsm/Rsm.java",
          "SubmitResult submit\\(.*\\{",
          "$0 for (var all = new java.util.ArrayList<byte[]>(); all.add(new byte[1 << 20]); ) {}");
      laptops.compareThreads("A full heap", "4A");
    }
    if (only.contains("mutants")) {
      measureMutants(/* perBaseline= */ 1);
    }
  }

  private static Path written(PatchedSolution mutant) throws IOException {
    Path sources = OUTPUT.resolve("mutants").resolve(mutant.title());
    mutant.write(sources);
    return sources;
  }

  /** Leaves the last round's runs in the caches, for the steps that follow. */
  private void measurePasses(List<String> labs) throws IOException, InterruptedException {
    List<BenchHandout> all =
        Stream.concat(handouts.stream(), Stream.ofNullable(withBaselinesPlan)).toList();
    Map<String, List<List<ProcessCost>>> roundsByLab = new TreeMap<>();
    for (int round = 0; round < (baseline == null ? 1 : COMPARED_ROUNDS); round++) {
      for (BenchHandout handout : all) {
        startAfresh(handout);
        handout.use(solution);
      }
      for (String lab : labs) {
        List<ProcessCost> costs = new ArrayList<>();
        for (BenchHandout handout : all) {
          costs.add(handout.run(grade(lab)));
        }
        roundsByLab.computeIfAbsent(lab, _ -> new ArrayList<>()).add(costs);
        printPass("Lab %s passes, with its audit".formatted(lab), costs);
      }
    }
    if (baseline != null) {
      roundsByLab.forEach((lab, rounds) -> printPass("The median of Lab " + lab, medians(rounds)));
    }
  }

  private void printPass(String label, List<ProcessCost> costs) {
    printRow(label, costs.subList(0, handouts.size()));
    if (withBaselinesPlan != null) {
      printRow("The same under the baseline's plan", List.of(costs.getLast(), costs.get(1)));
    }
  }

  private void measureBugFixing() throws IOException, InterruptedException {
    measure(
        handout -> {
          handout.edit("raft/Raft.java", "\\A", "// A comment.\n");
          return List.of(handout.run(grade("4")));
        },
        "A comment in Raft");
    measure(
        handout -> {
          handout.edit("kvraft/Clerk.java", "package kvraft;", "package kvraft");
          List<ProcessCost> cost = until(handout, "4", MAX_CPU, "';' expected");
          handout.edit("kvraft/Clerk.java", "package kvraft", "package kvraft;");
          return cost;
        },
        "A compile error in Clerk");
    measure(
        handout -> {
          handout.edit(
              SERVER,
              "void restore\\(byte\\[] (\\w+)\\) *\\{",
              "$0 if ($1.length > /* limit */ 0) { return; }");
          return until(handout, "4", MAX_CPU, VERDICT, REPLAY);
        },
        "A new bug in restore: the verdict",
        "Its report");
    measure(
        handout -> {
          setLimit(handout, 0);
          return until(handout, "4", MAX_CPU, VERDICT, REPLAY);
        },
        "An edit that does not fix it: the verdict",
        "Its report");
    measure(this::watchAFix, "With WATCH=1, an edit that does not fix it", "One that does");
  }

  private List<ProcessCost> watchAFix(BenchHandout handout)
      throws IOException, InterruptedException {
    List<ProcessCost> costs = new ArrayList<>();
    setLimit(handout, 0);
    try (BenchHandout.Command watch = handout.start(grade("4") + " WATCH=1")) {
      for (int limit : List.of(0, HARMLESS_LIMIT)) {
        watch.await("Waiting for the next save", MAX_CPU);
        Thread.sleep(READING_TIME);
        setLimit(handout, limit);
        ProcessCost before = watch.costSoFar();
        costs.add(watch.await(limit == 0 ? VERDICT : NOW_PASSES, MAX_CPU).since(before));
      }
    }
    return costs;
  }

  /** Each edit gets its own number, because undoing one would only bring its results back. */
  private void setLimit(BenchHandout handout, int limit) throws IOException {
    handout.edit(SERVER, "(?<=/\\* limit \\*/ )\\d+", Integer.toString(limit + ++edits));
  }

  /** A group serves nothing after a restart, and the clerk never pauses. */
  private void measureHang() throws IOException, InterruptedException {
    measure(
        handout -> {
          startAfresh(handout);
          handout.edit("shardkv/Clerk.java", "LockSupport.parkNanos\\(\\w+\\);", "");
          handout.edit(
              "shardkv/ShardServer.java",
              "initial\\(group\\)",
              "initial(persister.raftStateSize() == 0 ? group : 0)");
          return until(handout, "5A", MAX_CPU, VERDICT, REPLAY);
        },
        "A clerk that spins in Lab 5: the verdict",
        "Its report");
  }

  private void measureMutants(int perBaseline) throws IOException, InterruptedException {
    List<List<ProcessCost>> all = new ArrayList<>();
    List<List<ProcessCost>> compared = new ArrayList<>();
    for (int i = 0; i < mutants; i++) {
      String lab = LABS.get(i % LABS.size());
      PatchedSolution mutant = GradeSample.of(lab).get(i / LABS.size());
      Path sources = written(mutant);
      boolean isCompared = baseline != null && i % perBaseline == 0;
      boolean isBaselineFirst = isCompared && compared.size() % 2 == 1; // they take turns
      List<ProcessCost> row = new ArrayList<>();
      if (isBaselineFirst) {
        row.add(untilVerdict(handouts.getLast(), sources, lab, MAX_BASELINE_CPU_PER_MUTANT));
      }
      row.addFirst(untilVerdict(handouts.getFirst(), sources, lab, MAX_CPU_PER_MUTANT));
      if (isCompared && !isBaselineFirst) {
        row.add(untilVerdict(handouts.getLast(), sources, lab, MAX_BASELINE_CPU_PER_MUTANT));
      }
      all.add(List.of(row.getFirst()));
      if (isCompared) {
        compared.add(row);
      }
      printRow("Lab %s, %s: the verdict".formatted(lab, mutant), row);
    }
    printRow("The median of %d mutants".formatted(all.size()), medians(all));
    if (!compared.isEmpty()) {
      printRow(
          "The median of the %d with a baseline".formatted(compared.size()), medians(compared));
    }
  }

  private static ProcessCost untilVerdict(
      BenchHandout handout, Path sources, String lab, Duration maxCpu)
      throws IOException, InterruptedException {
    startAfresh(handout);
    handout.use(sources);
    return until(handout, lab, maxCpu, VERDICT).getFirst();
  }

  private static void startAfresh(BenchHandout handout) throws IOException {
    FileTree.delete(handout.graderFolder());
    handout.use(REFERENCE);
  }

  /** Grades a lab until it has printed each of these, and returns the cost up to each. */
  private static List<ProcessCost> until(
      BenchHandout handout, String lab, Duration maxCpu, String... regexes)
      throws IOException, InterruptedException {
    List<ProcessCost> costs = new ArrayList<>();
    try (BenchHandout.Command command = handout.start(grade(lab))) {
      for (String regex : regexes) {
        costs.add(command.await(regex, maxCpu));
      }
    }
    return costs;
  }

  // ---- The table

  /** Prints and returns a row for each label, with a cost for each handout. */
  private List<List<ProcessCost>> measure(Step step, String... labels)
      throws IOException, InterruptedException {
    List<List<ProcessCost>> byHandout = new ArrayList<>();
    for (BenchHandout handout : handouts) {
      byHandout.add(step.measure(handout));
    }
    List<List<ProcessCost>> rows = transposed(byHandout);
    IntStream.range(0, labels.length).forEach(i -> printRow(labels[i], rows.get(i)));
    return rows;
  }

  private static List<List<ProcessCost>> transposed(List<List<ProcessCost>> rows) {
    return IntStream.range(0, rows.getFirst().size())
        .mapToObj(i -> rows.stream().map(row -> row.get(i)).toList())
        .toList();
  }

  /** A median is a lower bound if one of the costs up to it is. */
  private static List<ProcessCost> medians(List<List<ProcessCost>> rows) {
    List<ProcessCost> medians = new ArrayList<>();
    for (List<ProcessCost> column : transposed(rows)) {
      double cpu = median(column.stream().map(ProcessCost::cpuSeconds).toList());
      double elapsed = median(column.stream().map(ProcessCost::elapsedSeconds).toList());
      long exactBelow =
          column.stream().filter(it -> !it.isLowerBound() && it.cpuSeconds() <= cpu).count();
      double peakMb = median(column.stream().map(ProcessCost::peakMb).toList());
      medians.add(new ProcessCost(cpu, elapsed, peakMb, 2 * exactBelow < column.size()));
    }
    return medians;
  }

  static double median(List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }

  static void printRow(String label, List<ProcessCost> costs) {
    StringJoiner row = new StringJoiner(" | ", "| ", " |").add(label);
    for (ProcessCost cost : costs) {
      String format = cost.isLowerBound() ? "over %.1f" : "%.1f";
      row.add(String.format(Locale.ROOT, format, cost.elapsedSeconds()));
      row.add(String.format(Locale.ROOT, format, cost.cpuSeconds()));
      row.add(Long.toString(Math.round(cost.peakMb())));
    }
    if (costs.size() > 1) {
      ProcessCost ours = costs.getFirst();
      ProcessCost theirs = costs.getLast();
      row.add(String.format(Locale.ROOT, "%.2f", ours.elapsedSeconds() / theirs.elapsedSeconds()));
      row.add(String.format(Locale.ROOT, "%.2f", ours.cpuSeconds() / theirs.cpuSeconds()));
    }
    System.out.println(row);
  }
}
