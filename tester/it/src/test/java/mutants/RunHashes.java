package mutants;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.TestName;
import labkit.verdict.TaskResult;
import org.apache.commons.lang3.Validate;
import org.jspecify.annotations.Nullable;

/**
 * Hashes the reference's simulated runs and explorations, for {@code RunHashesTest}. A refactoring
 * changes none of them.
 */
public final class RunHashes {

  private RunHashes() {}

  /** One line of the golden file. */
  public record Run(
      String testClass, String test, int seed, TaskResult.Kind kind, @Nullable String hash) {

    private static final Pattern LINE = Pattern.compile("(\\S+) (\\S+) seed (\\d+): (\\w+) (\\w+)");

    public static Run parse(String line) {
      Matcher words = LINE.matcher(line);
      Validate.isTrue(words.matches(), "not a run and its hash: %s", line);
      return new Run(
          words.group(1),
          words.group(2),
          Integer.parseInt(words.group(3)),
          TaskResult.Kind.valueOf(words.group(4)),
          words.group(5));
    }

    /** Identifies the run, whatever its outcome. */
    public String name() {
      return "%s %s seed %d".formatted(testClass, test, seed);
    }

    @Override
    public String toString() {
      return "%s: %s %s".formatted(name(), kind, hash);
    }
  }

  /** One lab for each test class, followed by those of the explorations. */
  public static List<Lab> labs() throws IOException {
    List<Lab> all = Lab.all(ProjectLayout.CURRENT);
    Map<String, Lab> byTestClass = new LinkedHashMap<>();
    Stream.concat(
            all.stream(),
            Lab.explorable(all).stream().flatMap(lab -> lab.withScriptTestClass().stream()))
        .forEach(lab -> byTestClass.putIfAbsent(lab.testClass(), lab));
    return List.copyOf(byTestClass.values());
  }

  /** Runs each matching test of the reference with each seed. */
  public static List<Run> run(Lab lab, Pattern tests, int lastSeed) throws IOException {
    Predicate<String> isOwn = // a script class's other tests also belong to the lab's main class
        test -> !Lab.isScriptClass(lab.testClass()) || TestName.of(test).isExploration();
    List<Run> runs = new ArrayList<>();
    try (SimulationWorker process = new SimulationWorker(separateClasses(lab), lab.testClass())) {
      for (String test : process.tests().stream().filter(isOwn.and(tests.asPredicate())).toList()) {
        // An exploration chooses its own seeds.
        for (int seed = 1; seed <= (TestName.of(test).isExploration() ? 1 : lastSeed); seed++) {
          TaskResult result = process.run(test, seed);
          runs.add(new Run(lab.testClass(), test, seed, result.kind(), result.hash()));
        }
      }
    }
    return runs;
  }

  /** Compiles a lab's solution in src/solutions, since Maven builds only that lab's skeleton. */
  private static Optional<Path> separateClasses(Lab lab) throws IOException {
    Path folder = Path.of("target", "correct", lab.testClass());
    return lab.isSolvedSeparately()
        ? Optional.of(SolutionSources.compile(lab.defaultSolution(), folder))
        : Optional.empty();
  }
}
