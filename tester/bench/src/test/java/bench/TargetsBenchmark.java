package bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import labkit.files.FileTree;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code make targets-bench}: what whole commands cost, from JVM startup to the last line of
 * output. Given another checkout as a baseline, it alternates between the two. Both then grade with
 * the baseline's default plan and the same key, so that they do the same runs.
 */
@Command(name = "targets-bench")
public final class TargetsBenchmark implements Callable<Integer> {

  private static final Path HERE = Path.of("").toAbsolutePath();
  private static final Path OUTPUT = Path.of("target", "targets-bench");
  private static final Path PLAN = HERE.resolve(OUTPUT).resolve("plan.json");
  private static final Path SUBMISSIONS = PLAN.resolveSibling("submissions");
  private static final Path GRADES = PLAN.resolveSibling("grades");
  private static final Path LOG = PLAN.resolveSibling("last-command.log");

  /** The arguments for make, and how many copies of the solution it grades. */
  private record Target(String arguments, int submissions) {
    String label() {
      return "`" + arguments + "`" + (submissions == 0 ? "" : ", class of " + submissions);
    }
  }

  private static final List<Target> TARGETS =
      List.of(
          new Target("SIM=1 SEED=1 kvraft1", 0),
          new Target("J=2 SEEDS=1-20 kvraft1", 0),
          new Target("J=2 SEEDS=1-20 raft1", 0),
          new Target("J=2 grade", 1),
          new Target("J=2 grade", 2));

  @Option(names = "-solution")
  private @Nullable Path solution;

  @Option(names = "-baseline")
  private @Nullable Path baseline;

  @Option(names = "-rounds")
  private int rounds = 3;

  @Option(names = "-only")
  private String filter = "";

  private TargetsBenchmark() {}

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new TargetsBenchmark()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<Path> checkouts = baseline == null ? List.of(HERE) : List.of(baseline, HERE);
    FileTree.delete(OUTPUT);
    Files.createDirectories(OUTPUT);
    run(checkouts.getFirst(), List.of("sh", "build/grade", "plan", PLAN.toString()));
    System.out.println("| make | CPU s | elapsed s | baseline's CPU s | ratio |");
    System.out.println("| --- | ---: | ---: | ---: | ---: |");
    for (Target target : TARGETS) {
      if (target.label().contains(filter)) {
        compare(checkouts, target);
      }
    }
    return 0;
  }

  /** Each copy gets its own comment, or the grader would run only one of them. */
  private void writeSubmissions(int count) throws IOException {
    FileTree.delete(SUBMISSIONS);
    Path sources = solution == null ? Path.of("src", "main", "java") : solution;
    for (int i = 1; i <= count; i++) {
      Path copy = SUBMISSIONS.resolve("student" + i);
      for (String name : List.of("raft", "rsm", "kvraft")) {
        FileTree.copy(sources.resolve(name), copy.resolve(name));
      }
      Files.writeString(copy.resolve("raft/Raft.java"), "// copy " + i, StandardOpenOption.APPEND);
    }
  }

  private void compare(List<Path> checkouts, Target target)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(("make " + target.arguments).split(" ")));
    boolean isGrading = target.submissions > 0;
    if (isGrading) {
      writeSubmissions(target.submissions);
      command.addAll(List.of("PLAN=" + PLAN, "SUBMISSIONS=" + SUBMISSIONS, "OUT=" + GRADES));
    } else if (solution != null) {
      command.add("SOLUTION=" + solution.toAbsolutePath());
    }
    for (Path checkout : checkouts) { // one-time work, which is not measured
      run(checkout, List.of("sh", "lab", "record-caches"));
      if (!isGrading) {
        run(checkout, Stream.concat(command.stream(), Stream.of("RUN=-list .")).toList());
      }
    }
    List<List<ProcessCost>> costs = new ArrayList<>();
    for (int i = 0; i < rounds; i++) {
      List<ProcessCost> round = new ArrayList<>();
      for (Path checkout : checkouts) {
        FileTree.delete(GRADES);
        round.add(run(checkout, command));
      }
      costs.add(round);
    }
    System.out.printf(
        "| %s | %s | %s | %s | %s |%n",
        target.label(),
        summarize(costs, it -> it.getLast().cpuSeconds()),
        summarize(costs, it -> it.getLast().elapsedSeconds()),
        baseline == null ? "" : summarize(costs, it -> it.getFirst().cpuSeconds()),
        baseline == null
            ? ""
            : summarize(costs, it -> it.getFirst().cpuSeconds() / it.getLast().cpuSeconds()));
  }

  /** The median and the range. */
  private static <T> String summarize(List<T> samples, ToDoubleFunction<T> figure) {
    double[] sorted = samples.stream().mapToDouble(figure).sorted().toArray();
    int last = sorted.length - 1;
    double median = (sorted[last / 2] + sorted[sorted.length / 2]) / 2;
    return String.format(Locale.ROOT, "%.2f (%.2f to %.2f)", median, sorted[0], sorted[last]);
  }

  private static ProcessCost run(Path checkout, List<String> command)
      throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(checkout.toFile())
            .redirectErrorStream(true)
            .redirectOutput(LOG.toFile());
    // Otherwise the variables given to this benchmark would apply to the command too.
    builder.environment().keySet().retainAll(List.of("PATH", "HOME", "JAVA_HOME", "LANG"));
    Process process = builder.start();
    ProcessCost cost = ProcessCost.awaitExit(process);
    if (process.exitValue() != 0) {
      throw new IOException(String.join(" ", command) + " failed; see " + LOG);
    }
    return cost;
  }
}
