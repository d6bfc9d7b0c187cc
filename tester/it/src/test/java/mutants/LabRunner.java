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
