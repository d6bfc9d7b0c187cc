package labkit.runner;

import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import labkit.engine.Program;
import labkit.engine.RunRequest;
import labkit.engine.Runner;
import labkit.execution.Failure;
import labkit.execution.ScriptSupport;
import labkit.runner.RunList.Run;
import labkit.script.Grammar;
import labkit.script.Script;
import labkit.script.ScriptException;
import labkit.script.ScriptFile;
import labkit.script.Syntax;
import labkit.verdict.WorkerSetup;
import labkit.workers.Jvm;
import labkit.workers.Worker;
import org.apache.commons.io.IOUtils;

/**
 * Runs scripts (scenarios of faults and client requests) on a compiled solution, for the playground
 * web page. They run in a worker process, which is replaced if the solution hangs or kills it.
 *
 * <p>One thread runs scripts; any thread may call {@link #close}.
 */
public final class ScriptPlayer implements AutoCloseable {

  /** How long a thread may run before it counts as hung. Short, because the user is waiting. */
  private static final Duration HANG_TIMEOUT = Duration.ofSeconds(3);

  private static final int MAX_OUTPUT_LINES = 200;

  /**
   * The result of a script.
   *
   * @param failureLines why the script failed or could not run; empty if it passed
   * @param printed the first lines of the solution's output
   * @param timelineJson the timeline's JSON, for the playground's page; empty if there is none
   */
  public record Result(List<String> failureLines, List<String> printed, String timelineJson) {

    public Result {
      failureLines = List.copyOf(failureLines);
      printed = List.copyOf(printed);
    }

    public static Result notRun(List<String> errors) {
      return new Result(errors, List.of(), "");
    }
  }

  private final Flags flags;
  private final Path timelineFile;
  private final Runner runner;
  private final Program program;
  private final Requests requests;
  private Grammar grammar = Grammar.ALL_LABS;

  /**
   * Starts the worker, which can boot while the solution is still compiling.
   *
   * @param flags must name the lab's test class for scripts, and put the solution on the class path
   */
  public ScriptPlayer(Flags flags, Path tempFolder) {
    this.flags = flags;
    timelineFile =
        tempFolder.resolve("run-" + ProcessHandle.current().pid() + ".json").toAbsolutePath();
    timelineFile.toFile().deleteOnExit();
    WorkerSetup setup = flags.workerSetup().forPlayground(timelineFile, HANG_TIMEOUT);
    program = flags.workers().alone(setup);
    requests = new Requests(flags, List.of());
    runner = Runner.alone(flags.launch.machine());
    runner.boot(program);
  }

  /** Prepares to run scripts. Call it once the solution has been compiled. */
  public void open() throws IOException, Worker.NotStartedException {
    grammar = loadGrammar();
    runner.tests(program, Worker.Listener.NONE);
  }

  /** The forms of script line that this lab supports. */
  public List<Syntax> syntax() {
    return grammar.syntaxes();
  }

  private Grammar loadGrammar() throws IOException {
    // The test class is trusted, and is not initialized, so no solution code runs here.
    try (URLClassLoader loader = Jvm.classLoader(flags.launch.classPath())) {
      return ScriptSupport.grammarOf(Class.forName(flags.testClass, false, loader));
    } catch (ClassNotFoundException e) {
      throw new IOException(flags.testClass + " was not compiled", e);
    }
  }

  /**
   * Runs a script with seed 1 and no faults but the script's own, so that editing a line never
   * changes what the earlier lines do.
   */
  public Result play(ScriptFile script) throws IOException, Worker.NotStartedException {
    try {
      Script _ = Script.parse(script, grammar);
    } catch (ScriptException e) {
      return Result.notRun(List.of(String.valueOf(e.getMessage())));
    }
    // A new worker starts here, so that its startup output is discarded.
    runner.tests(program, Worker.Listener.NONE);
    Files.deleteIfExists(timelineFile);
    List<String> printed = new ArrayList<>();
    Worker.Listener output =
        new Worker.Listener() {
          @Override
          public void printed(String line) {
            if (printed.size() < MAX_OUTPUT_LINES) {
              printed.add(line);
            }
          }
        };
    RunRequest request = requests.of(program, new Run(script.testName(), 1), script);
    Failure failure = runner.runOnce(request, output).result().failure();
    return new Result(
        failure == null ? List.of() : failure.lines(),
        printed,
        Files.exists(timelineFile) ? Files.readString(timelineFile) : "");
  }

  @Override
  public void close() {
    IOUtils.closeQuietly(runner); // it has no files to delete
  }
}
