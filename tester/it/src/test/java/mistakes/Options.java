package mistakes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of all programs that print a table of solutions. */
public final class Options {

  @Parameters(description = "the titles of some; all if there is none")
  List<String> titles = List.of();

  @Option(names = "-j", description = "so many at once")
  int atOnce = 1;

  @Option(names = "-seeds", description = "the last seed")
  Optional<Integer> lastSeed = Optional.empty();

  @Option(names = "-of", description = "count those that fail of the seeds 1 to this one")
  Optional<Integer> counted = Optional.empty();

  @Option(names = "-tests", description = "other tests than usual")
  Optional<String> tests = Optional.empty();

  @Option(names = "-why", description = "search for long for the choices that a failure takes")
  boolean isWhyAsked;

  @Option(names = "-finished", description = "in solutions that have all parts of the lab")
  boolean isFinished;

  @Option(names = "-show", description = "also what a student sees")
  boolean isShown;

  @Option(names = "-race", description = "data races, which have a table of their own")
  boolean isOfRaces;

  /** A program; returns its exit status. */
  public interface Program {
    int run(Options options) throws Exception;
  }

  /** What is done with a solution. */
  public interface Work<S, R> {
    R with(S solution) throws Exception;
  }

  /** Runs a program and ends this process. */
  public static void run(String[] arguments, Program program) throws Exception {
    Options options = new Options();
    try {
      new CommandLine(options).parseArgs(arguments);
      System.exit(program.run(options)); // not for threads that wait for processes
    } catch (CommandLine.ParameterException | IllegalArgumentException e) {
      System.err.println(e.getMessage());
      System.exit(2);
    }
  }

  public Optional<Integer> lastSeed() {
    return lastSeed;
  }

  public Optional<String> tests() {
    return tests;
  }

  /**
   * The solutions that are asked for; all if there are no titles.
   *
   * @param all each is a title as text
   * @throws IllegalArgumentException if a title is none of theirs
   */
  public <S> List<S> chosen(List<S> all) {
    List<S> chosen = new ArrayList<>();
    for (String title : titles) {
      chosen.add(
          all.stream()
              .filter(each -> each.toString().equals(title))
              .findFirst()
              .orElseThrow(() -> new IllegalArgumentException("there is no solution " + title)));
    }
    return titles.isEmpty() ? all : chosen;
  }

  /** The mistakes that are asked for; without titles either the data races or all others. */
  List<EditedSolution> mistakes() {
    if (!titles.isEmpty()) {
      return chosen(Catalogue.mistakes());
    }
    return isOfRaces ? Catalogue.dataRaces() : Catalogue.otherMistakes();
  }

  /** Works on several solutions at once, and prints a row for each, in their order. */
  public <S, R> List<R> printRows(List<S> solutions, Work<S, R> work, Function<R, String> row)
      throws Exception {
    List<R> results = new ArrayList<>();
    try (ExecutorService workers = Executors.newFixedThreadPool(atOnce)) {
      List<Future<R>> started =
          solutions.stream().map(solution -> workers.submit(() -> work.with(solution))).toList();
      for (Future<R> each : started) {
        results.add(each.get());
        System.out.println(row.apply(results.getLast()));
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
    return results;
  }
}
