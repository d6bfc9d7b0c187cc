package labkit.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import labkit.ProjectLayout;
import labkit.workers.Worker;

/**
 * Does what {@link Main} does, but in this JVM, which saves starting one. The tests still run in
 * real workers. It ignores signals, {@code -timeout} and {@code -list}, and does not capture
 * standard error.
 */
public final class InProcessRunner {

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final Reporter reporter;
  private final CommandRuns runs;

  /**
   * Parses a command line.
   *
   * @param classPath the workers' class path; see {@link BuiltKit}
   * @param variables these replace the environment
   */
  public InProcessRunner(String classPath, Map<String, String> variables, List<String> arguments) {
    Flags flags =
        Flags.parse(variables, arguments, Launch.of(ProjectLayout.CURRENT, classPath, List.of()));
    Console.Format format = flags.json ? Console.Format.JSON : Console.Format.TEXT;
    reporter = Reporter.of(flags, new Console(out, flags.packageName(), format));
    runs = CommandRuns.of(reporter);
    runs.simulator.close(); // Main does not simulate a real-time failure either
  }

  /** Runs the tests, and returns the exit status. */
  public int run() throws IOException, InterruptedException, Worker.NotStartedException {
    try {
      runs.boot();
      Suite suite = runs.findTests();
      reporter.commandStarted(suite);
      runs.runAll(suite);
      return new RunShutdown(reporter, runs, () -> {}).finishNormally();
    } finally {
      stop();
    }
  }

  /** Kills the workers. Any thread may call this. */
  void stop() {
    runs.pool.stop();
    runs.first.stop();
  }

  /** What the runner has printed to standard output. */
  public String output() {
    return out.toString(UTF_8);
  }
}
