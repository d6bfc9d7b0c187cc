package mutants;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import labkit.engine.Machine;
import labkit.engine.MemoryBudget;
import labkit.engine.Pool;
import labkit.engine.Runner;
import labkit.engine.WorkerJvm.Role;
import labkit.sandbox.Isolation;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.Validate;
import org.apache.commons.lang3.function.Failable;
import org.apache.commons.lang3.function.FailableBiFunction;
import org.apache.commons.lang3.function.FailableToIntFunction;
import org.apache.commons.lang3.math.NumberUtils;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line that all the table-printing programs share, such as {@link MutantTable}. */
public final class TableOptions {

  @Parameters(description = "the solutions to run; by default, all")
  List<String> titles = List.of();

  @Option(names = "-j", description = "how many solutions to run in parallel")
  int parallelism = 1;

  @Option(names = "-seeds", description = "the last seed")
  Optional<Integer> lastSeed = Optional.empty();

  @Option(names = "-of", description = "count the failures among this many seeds")
  Optional<Integer> seedsToCount = Optional.empty();

  @Option(names = "-tests", description = "run these tests instead of the usual ones")
  Optional<String> tests = Optional.empty();

  @Option(names = "-finished", description = "keep the later parts of each lab")
  boolean useCompleteSolutions;

  @Option(names = "-show", description = "also print what a student would see")
  boolean showOutput;

  @Option(names = "-race", description = "run the data races instead of the other mutants")
  boolean racesOnly;

  @Option(names = "-shard", description = "I/N: run every Nth solution, starting with the Ith")
  String shard = "1/1";

  /** Parses the arguments, runs the program, and exits with its status. */
  public static void run(String[] arguments, FailableToIntFunction<TableOptions, Exception> program)
      throws Exception {
    System.exit(exitStatus(program, arguments)); // don't wait for the threads that watch workers
  }

  static int exitStatus(FailableToIntFunction<TableOptions, Exception> program, String... arguments)
      throws Exception {
    TableOptions options = new TableOptions();
    try {
      new CommandLine(options).parseArgs(arguments);
      return program.applyAsInt(options);
    } catch (CommandLine.ParameterException | IllegalArgumentException e) {
      System.err.println(e.getMessage());
      return 2;
    }
  }

  /** Names what failed, if anything did, and returns the exit status. */
  static int reportFailures(String problem, List<?> failed) {
    if (failed.isEmpty()) {
      return 0;
    }
    System.out.println(problem + ": " + StringUtils.join(failed, ", "));
    return 1;
  }

  public int lastSeedOr(int defaultSeed) {
    int seed = lastSeed.orElse(defaultSeed);
    Validate.isTrue(seed >= 1, "LAST_SEED must be at least 1, not %d", seed);
    return seed;
  }

  public Optional<String> tests() {
    return tests;
  }

  /**
   * The solutions named on the command line, or all of them if none is named.
   *
   * @param all the candidates, whose {@code toString} is their title
   * @throws IllegalArgumentException if a title is unknown
   */
  public <S> List<S> select(List<S> all) {
    return inShard(
        titles.isEmpty()
            ? all
            : titles.stream().distinct().map(it -> PatchedSolution.named(it, all)).toList());
  }

  <S> List<S> inShard(List<S> all) {
    int index = NumberUtils.toInt(StringUtils.substringBefore(shard, "/"));
    int count = NumberUtils.toInt(StringUtils.substringAfter(shard, "/"));
    if (index < 1 || index > count) {
      throw new IllegalArgumentException("a shard looks like 2/4, not " + shard);
    }
    List<S> selected =
        IntStream.range(0, all.size())
            .filter(i -> i % count == index - 1)
            .mapToObj(all::get)
            .toList();
    // A table without rows would pass.
    Validate.isTrue(!selected.isEmpty(), "these settings select nothing to run");
    return selected;
  }

  /** The named mutants. If none is named, {@code -race} selects the races or all others. */
  List<PatchedSolution> selectedMutants() {
    if (!titles.isEmpty()) {
      return select(Catalog.mutants());
    }
    return select(racesOnly ? Catalog.raceMutants() : Catalog.nonRaceMutants());
  }

  /** Measures the solutions on the engine's pool, and prints their rows in the original order. */
  public <S, R> List<R> printRows(
      List<S> solutions,
      FailableBiFunction<S, Runner, R, Exception> measure,
      Function<R, String> row)
      throws InterruptedException {
    MemoryBudget memory = MemoryBudget.forOwnCode(Machine.LOCAL.memoryMb(), Role.SWEEP.heapMb());
    CompletableFuture<Exception> problem = new CompletableFuture<>();
    Pool pool =
        new Pool(
            memory, () -> new Runner(Machine.LOCAL, memory, Isolation.NONE), problem::complete);
    var _ = problem.thenRun(pool::stop);
    List<R> printed = new ArrayList<>();
    IdentityHashMap<S, R> waiting = new IdentityHashMap<>();
    Function<S, Pool.Job> jobFor =
        solution ->
            runner -> {
              R result = Failable.apply(measure, solution, runner);
              synchronized (printed) {
                waiting.put(solution, result);
                while (!waiting.isEmpty() && waiting.containsKey(solutions.get(printed.size()))) {
                  printed.add(waiting.remove(solutions.get(printed.size())));
                  row.apply(printed.getLast()).lines().forEach(System.out::println);
                }
              }
            };
    pool.run(
        solutions.stream().map(jobFor).toList(), Math.clamp(parallelism, 1, memory.maxThreads()));
    if (problem.isDone()) {
      throw Failable.rethrow(problem.join());
    }
    Validate.validState(printed.size() == solutions.size(), "a thread of the pool has died");
    return printed;
  }
}
