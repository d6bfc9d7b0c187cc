package labkit.runner;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import labkit.report.RunPage;
import labkit.runner.RunList.Run;
import labkit.runner.execution.Failure;
import labkit.runner.execution.ScriptRunner;
import labkit.runner.workers.Worker;
import labkit.runner.workers.WorkerCommand;
import labkit.script.Forms;
import labkit.script.Script;
import labkit.script.ScriptException;
import labkit.script.ScriptFile;
import labkit.script.Syntax;
import org.apache.commons.lang3.StringUtils;

/**
 * Runs one script after another on a compiled solution, for a page that shows them. They run in a
 * process of their own, which is replaced if the solution hangs or ends it.
 *
 * <p>Threading: one thread runs scripts; any may call {@link #close}.
 */
public final class ScriptPlayer implements AutoCloseable {

  /** So long a thread may go on without letting others run: somebody looks at the page. */
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private static final int MAX_PRINTED = 200;

  /**
   * What a run has shown.
   *
   * @param problem why the script has failed, or could not run; empty if it has passed
   * @param printed by the solution
   * @param data of the run for {@link RunPage}, as JSON; empty if there are none
   */
  public record Played(List<String> problem, List<String> printed, String data) {

    public Played {
      problem = List.copyOf(problem);
      printed = List.copyOf(printed);
    }

    /** Nothing has run. */
    public static Played refused(List<String> why) {
      return new Played(why, List.of(), "");
    }
  }

  private final Flags flags;
  private final Path data;
  private final List<String> printed = new ArrayList<>();
  private final WorkerSlot slot;
  private Forms forms = Forms.OF_ALL_LABS;

  /**
   * Starts the process. The classes need not be there yet: so both take the same second.
   *
   * @param flags of the lab's class for scripts, with the solution on the class path
   * @param folder for files
   */
  public ScriptPlayer(Flags flags, Path folder) throws Worker.NotStartedException {
    this.flags = flags;
    data = folder.resolve("run-" + ProcessHandle.current().pid() + ".json").toAbsolutePath();
    data.toFile().deleteOnExit();
    List<String> command = WorkerCommand.single(flags.setup(), flags.classPath, List.of());
    slot = new WorkerSlot(flags, command, flags.setup().forPage(data, PATIENCE), new Output());
    slot.startEarly();
  }

  /** The solution has been compiled, and scripts can run. */
  public void open() throws IOException, Worker.NotStartedException {
    forms = formsOf(flags);
    slot.ready();
  }

  /** What a line of a script for this lab can say. */
  public List<Syntax> forms() {
    return forms.all();
  }

  private static Forms formsOf(Flags flags) throws IOException {
    List<URL> places = new ArrayList<>();
    for (String place : StringUtils.split(flags.classPath, File.pathSeparator)) {
      places.add(Path.of(place).toUri().toURL());
    }
    // The test's class is the kit's. It is not initialized, so no class of the solution is loaded.
    try (URLClassLoader loader = new URLClassLoader(places.toArray(URL[]::new))) {
      Class<?> test = Class.forName(flags.testClass, false, loader);
      return ScriptRunner.formsOf(test);
    } catch (ClassNotFoundException e) {
      throw new IOException(flags.testClass + " was not compiled", e);
    }
  }

  /** Runs a script in the calm run of seed 1: a changed line changes nothing before it. */
  public Played play(ScriptFile script) throws IOException, Worker.NotStartedException {
    try {
      Script _ = Script.parse(script, forms);
    } catch (ScriptException e) {
      return Played.refused(List.of(String.valueOf(e.getMessage())));
    }
    slot.ready(); // what a new worker prints at its start belongs to no script
    synchronized (printed) {
      printed.clear();
    }
    Files.deleteIfExists(data);
    Failure failure = slot.run(new Run(script.test(), 1), script).failure();
    synchronized (printed) {
      return new Played(
          failure == null ? List.of() : failure.lines(),
          printed,
          Files.exists(data) ? Files.readString(data) : "");
    }
  }

  @Override
  public void close() {
    slot.close();
  }

  private final class Output implements Worker.Listener {

    @Override
    public void printed(String line) {
      synchronized (printed) {
        if (printed.size() < MAX_PRINTED) {
          printed.add(line);
        }
      }
    }
  }
}
