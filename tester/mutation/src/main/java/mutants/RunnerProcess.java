package mutants;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.runner.BuiltKit;
import labkit.runner.ChildProcess;
import labkit.runner.Main;
import labkit.workers.Jvm;
import labkit.workers.Jvm.Cache;
import org.apache.commons.lang3.ArrayUtils;
import org.apache.commons.lang3.function.Failable;

/** Starts the runner in a separate process, to capture its output as a student would see it. */
public final class RunnerProcess {

  private static final List<Lab> LABS = Failable.get(() -> Lab.all(ProjectLayout.CURRENT));

  private RunnerProcess() {}

  /**
   * The lab with this make target.
   *
   * @throws IllegalArgumentException if there is none
   */
  static Lab lab(String target) {
    return LABS.stream()
        .filter(lab -> lab.name().equals(target))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("unknown lab: " + target));
  }

  /**
   * Runs tests, and returns the runner's output.
   *
   * @param classes the solution's class folder; empty for the reference
   * @param tests a regular expression
   * @param flags the runner's flags; without any, the tests run in real time
   */
  static List<String> run(Optional<Path> classes, Lab lab, String tests, String... flags) {
    List<String> options = new ArrayList<>(Cache.RUN.options());
    options.addAll(List.of("@build/jvm.args", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    String classPath = classes.map(BuiltKit::overriddenBy).orElse(BuiltKit.WITH_TESTS);
    List<String> command = Jvm.command(options, classPath, Main.class);
    command.addAll(List.of("-target", lab.name()));
    command.addAll(List.of(flags));
    command.addAll(List.of("-run", tests, lab.testClass()));
    return Failable.get(() -> {
      Process process = ChildProcess.of(command).redirectErrorStream(true).start();
      process.getOutputStream().close();
      return process.inputReader(StandardCharsets.UTF_8).lines().toList();
    });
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
    return run(Optional.of(classes), lab(target), "^(" + test + ")$", all);
  }
}
