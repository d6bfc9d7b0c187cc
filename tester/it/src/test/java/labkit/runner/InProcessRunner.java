package labkit.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import labkit.ProjectLayout;
import labkit.workers.Worker;

/**
 * Runs a command in this JVM, which saves starting one. The tests still run in real workers. It
 * ignores signals and {@code -timeout}, and does not capture standard error.
 */
public final class InProcessRunner {

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final TestCommand command;

  /**
   * Parses a command line.
   *
   * @param classPath the workers' class path; see {@link BuiltKit}
   * @param variables these replace the environment
   */
  public InProcessRunner(String classPath, Map<String, String> variables, List<String> arguments) {
    Flags flags =
        Flags.parse(variables, arguments, Launch.of(ProjectLayout.CURRENT, classPath, List.of()));
    command = TestCommand.embedded(flags, out);
  }

  /** Runs the tests, and returns the exit status. */
  public int run() throws IOException, InterruptedException, Worker.NotStartedException {
    try {
      return command.run(Main.Hooks.NONE);
    } finally {
      stop();
    }
  }

  /** Kills the workers. Any thread may call this. */
  void stop() {
    command.stopWorkers();
  }

  /** What the runner has printed to standard output. */
  public String output() {
    return out.toString(UTF_8);
  }
}
