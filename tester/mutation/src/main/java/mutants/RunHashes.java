package mutants;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.runner.ShellCommand;
import labkit.runner.workers.TaskResult;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * {@code make hashes}: prints the hash of each simulated run of the reference. If a refactoring
 * leaves this output unchanged, users' saved replay commands still work. Exits with status 1 unless
 * every run passes.
 */
final class RunHashes {

  private static final int LAST_SEED = 1;

  private RunHashes() {}

  public static void main(String[] arguments) throws Exception {
    TableOptions.run(arguments, RunHashes::print);
  }

  /** One line of the output. */
  record Run(String testClass, String test, int seed, TaskResult.Kind kind, @Nullable String hash) {
    @Override
    public String toString() {
      return "%s %s seed %d: %s %s".formatted(testClass, test, seed, kind, hash);
    }
  }

  static int print(TableOptions options) throws Exception {
    int lastSeed = options.lastSeedOr(LAST_SEED);
    Pattern tests = Pattern.compile(options.tests.orElse(""));
    Map<String, Lab> byTestClass = new LinkedHashMap<>();
    Lab.all(ProjectLayout.CURRENT).forEach(lab -> byTestClass.putIfAbsent(lab.testClass(), lab));
    List<List<Run>> runs =
        options.printRows(
            options.inShard(List.copyOf(byTestClass.values())),
            lab -> run(lab, tests, lastSeed),
            ofLab -> StringUtils.join(ofLab, "\n"));
    return exitStatus(runs.stream().flatMap(List::stream).toList());
  }

  static int exitStatus(List<Run> runs) {
    return TableOptions.reportFailures(
        "did not pass",
        TableOptions.requireAny(runs).stream()
            .filter(run -> run.kind != TaskResult.Kind.PASSED)
            .map(Run::test)
            .distinct()
            .toList());
  }

  /** Runs each matching test with each seed. */
  static List<Run> run(Lab lab, Pattern tests, int lastSeed)
      throws IOException, InterruptedException {
    List<Run> runs = new ArrayList<>();
    try (SimulationWorker process = new SimulationWorker(separateClasses(lab), lab.testClass())) {
      for (String test : process.tests().stream().filter(tests.asPredicate()).toList()) {
        for (int seed = 1; seed <= lastSeed; seed++) {
          TaskResult result = process.run(test, seed);
          runs.add(new Run(lab.testClass(), test, seed, result.kind(), result.hash()));
        }
      }
    }
    return runs;
  }

  /** Compiles a lab's solution in src/solutions, since Maven builds only that lab's skeleton. */
  private static Optional<Path> separateClasses(Lab lab) throws IOException, InterruptedException {
    if (!lab.isSolvedSeparately()) {
      return Optional.empty();
    }
    ShellCommand.Result built = ShellCommand.run("sh lab class-path " + lab.name());
    Path cache = lab.project().target().resolve(lab.name());
    return Optional.of(
        Stream.of(built.text().strip().split(File.pathSeparator))
            .map(Path::of)
            .filter(entry -> built.status() == 0 && entry.startsWith(cache))
            .findFirst()
            .orElseThrow(
                () -> new IOException("cannot compile " + lab.name() + ":\n" + built.text())));
  }
}
