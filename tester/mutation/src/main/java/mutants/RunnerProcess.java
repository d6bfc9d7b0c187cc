package mutants;

import java.io.IOException;
import java.io.UncheckedIOException;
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

/** Starts the runner in a separate process, to capture its output as a student would see it. */
final class RunnerProcess {

  private static final List<Lab> LABS = labs();

  private RunnerProcess() {}

  private static List<Lab> labs() {
    try {
      return Lab.all(ProjectLayout.CURRENT);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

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
    try {
      Process process = ChildProcess.of(command).redirectErrorStream(true).start();
      process.getOutputStream().close();
      return process.inputReader(StandardCharsets.UTF_8).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
