package mutants;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.Validate;
import org.apache.commons.lang3.function.FailableFunction;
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

  @Option(names = "-why", description = "spend longer on minimizing each failure")
  boolean minimizeThoroughly;

  @Option(names = "-finished", description = "keep the later parts of each lab")
  boolean useCompleteSolutions;

  @Option(names = "-show", description = "also print what a student would see")
  boolean showOutput;

  @Option(names = "-race", description = "run the data races instead of the other mutants")
  boolean racesOnly;

  @Option(names = "-shard", description = "I/N: run every Nth solution, starting with the Ith")
  String shard = "1/1";

  @Option(names = "-sample", description = "run only this many of the mechanical mutants")
  int sampleSize = Integer.MAX_VALUE;

  /** A program's body, which returns its exit status. */
  public interface Program {
    int run(TableOptions options) throws Exception;
  }

  /** Parses the arguments, runs the program, and exits with its status. */
  public static void run(String[] arguments, Program program) throws Exception {
    System.exit(exitStatus(program, arguments)); // don't wait for the threads that watch workers
  }

  static int exitStatus(Program program, String... arguments) throws Exception {
    TableOptions options = new TableOptions();
    try {
      new CommandLine(options).parseArgs(arguments);
      return program.run(options);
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

  /** Refuses an empty selection, because a table without rows would pass. */
  static <S> List<S> requireAny(List<S> selected) {
    Validate.isTrue(!selected.isEmpty(), "these settings select nothing to run");
    return selected;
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
            : titles.stream().map(it -> PatchedSolution.named(it, all)).toList());
  }

  <S> List<S> inShard(List<S> all) {
    int index = NumberUtils.toInt(StringUtils.substringBefore(shard, "/"));
    int count = NumberUtils.toInt(StringUtils.substringAfter(shard, "/"));
    if (index < 1 || index > count) {
      throw new IllegalArgumentException("a shard looks like 2/4, not " + shard);
    }
    return requireAny(
        IntStream.range(0, all.size())
            .filter(i -> i % count == index - 1)
            .mapToObj(all::get)
            .toList());
  }

  /** The named mutants. If none is named, {@code -race} selects the races or all others. */
  List<PatchedSolution> selectedMutants() {
    if (!titles.isEmpty()) {
      return select(Catalog.mutants());
    }
    return select(racesOnly ? Catalog.raceMutants() : Catalog.nonRaceMutants());
  }

  /** The selected mutants, except those that cause only a warning or a data race. */
  List<PatchedSolution> selectedFailingMutants() {
    return requireAny(
        selectedMutants().stream()
            .filter(mutant -> mutant.detector().failsWithoutRaceDetection())
            .toList());
  }

  /** Measures the solutions in parallel, and prints their rows in the original order. */
  public <S, R> List<R> printRows(
      List<S> solutions, FailableFunction<S, R, Exception> measurement, Function<R, String> row)
      throws Exception {
    List<R> results = new ArrayList<>();
    try (ExecutorService workers = Executors.newFixedThreadPool(parallelism)) {
      List<Future<R>> started =
          solutions.stream()
              .map(solution -> workers.submit(() -> measurement.apply(solution)))
              .toList();
      for (Future<R> each : started) {
        results.add(each.get());
        row.apply(results.getLast()).lines().forEach(System.out::println);
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
    return results;
  }
}
