package mutants;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.Lab;
import labkit.runner.BuiltKit;
import labkit.runner.InProcessRunner;
import org.apache.commons.lang3.ArrayUtils;
import org.apache.commons.lang3.function.Failable;

/** Runs a lab's tests, and captures the runner's output as a student would see it. */
public final class LabRunner {

  private LabRunner() {}

  /**
   * Runs tests, and returns the runner's output.
   *
   * @param classes the solution's class folder; empty for the reference
   * @param tests a regular expression
   * @param flags the runner's flags; without any, the tests run in real time
   */
  static List<String> run(Optional<Path> classes, Lab lab, String tests, String... flags) {
    String classPath = classes.map(BuiltKit::overriddenBy).orElse(BuiltKit.WITH_TESTS);
    List<String> arguments = new ArrayList<>(List.of("-target", lab.name()));
    arguments.addAll(List.of(flags));
    arguments.addAll(List.of("-run", tests, lab.testClass()));
    return run(classPath, arguments);
  }

  /**
   * Does what {@code make SIM=1 SEED=1} does for a solution, with this JVM's warm compiler, and
   * returns the output. This JVM mistakes the reference's classes for the kit's, and so does not
   * wrap their executor tasks. A test of what those throw must use make.
   *
   * @param target a make target, such as raft1
   * @param page where to write the timeline
   * @param flags must select a test or a script
   */
  public static String replay(PatchedSolution solution, String target, Path page, String... flags) {
    Lab lab = Catalog.lab(target);
    List<String> arguments = new ArrayList<>(List.of(flags));
    Lab tested = arguments.contains("-script") ? lab.withScriptTestClass().orElseThrow() : lab;
    arguments.addAll(
        List.of(
            "-sim",
            "-seed=1",
            "-target",
            target,
            "-vis-file",
            page.toString(),
            tested.testClass()));
    return String.join(
        "\n", run(BuiltKit.overriddenBy(solution.compileForReports(lab)), arguments));
  }

  private static List<String> run(String classPath, List<String> arguments) {
    InProcessRunner runner = new InProcessRunner(classPath, Map.of(), arguments);
    Failable.run(runner::run);
    return runner.output().lines().toList();
  }

  /**
   * Simulates a test on a range of seeds until one fails, and returns the runner's output.
   *
   * @param target a make target, such as raft1
   * @param flags extra flags for the runner
   */
  public static List<String> sweep(
      Path classes, String target, String test, int firstSeed, int lastSeed, String... flags) {
    String[] all =
        ArrayUtils.addAll(flags, "-seeds", firstSeed + "-" + lastSeed, "-j", "1", "-failfast");
    return run(Optional.of(classes), Catalog.lab(target), "^(" + test + ")$", all);
  }
}
