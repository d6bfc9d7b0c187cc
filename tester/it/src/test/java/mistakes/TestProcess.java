package mistakes;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.monitors.GuardedMonitors;
import labkit.runner.execution.SimulatedTestExecutor.Runs;
import labkit.runner.execution.TestMethod;
import labkit.runner.workers.ReplayLine;
import labkit.runner.workers.Task;
import labkit.runner.workers.TaskResult;
import labkit.runner.workers.Worker;
import labkit.runner.workers.WorkerCommand;
import labkit.runner.workers.WorkerSetup;
import labkit.runner.workers.WorkerSetup.Races;
import labkit.runner.workers.WorkerSetup.Search;
import labkit.runner.workers.WorkerSetup.SimulationSetup;
import labkit.script.ScriptFile;

/**
 * A process that simulates tests and scripts on a solution, one after another, and what it costs.
 * If it dies, the next test gets another one.
 *
 * <p>Threading: one thread.
 */
final class TestProcess implements AutoCloseable {

  /** After so long without a step a run counts as hanging. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  static final Duration SILENCE = Duration.ofSeconds(60);

  /** Nobody reads it. */
  private static final ReplayLine NO_REPLAY = new ReplayLine(null, "", List.of(), "");

  private final List<String> command;
  private final WorkerSetup setup;
  private Worker worker;
  private long tasks;

  /** What was used by earlier workers, less what the start of this one has used. */
  private Duration otherCpu = Duration.ZERO;

  /**
   * Starts one for tests that nothing disturbs but what they do themselves.
   *
   * @param classes those of the solution; empty: of the reference
   */
  TestProcess(Optional<Path> classes, String testClass) {
    this(classes, testClass, simulation(Races.IGNORED, "", Search.NONE));
  }

  TestProcess(Optional<Path> classes, String testClass, SimulationSetup simulation) {
    this(command(classes, simulation.races()), testClass, simulation);
  }

  /** One with another command than {@link #command}. */
  TestProcess(List<String> command, String testClass, SimulationSetup simulation) {
    this.command = command;
    setup = WorkerSetup.ofManyRuns(testClass, simulation);
    worker = start();
  }

  /**
   * How tests are simulated.
   *
   * @param only the choices that may be adverse; empty: all
   */
  static SimulationSetup simulation(Races races, String only, Search search) {
    return new SimulationSetup(Set.of(), races, Runs.ONCE, PATIENCE.toMillis(), only, search);
  }

  /**
   * Starts one for scripts.
   *
   * @param labPackage such as {@code raft}
   */
  static TestProcess ofScripts(Optional<Path> classes, String labPackage, String only) {
    SimulationSetup simulation = simulation(Races.IGNORED, only, Search.NONE);
    return new TestProcess(classes, labPackage + Lab.SCRIPT_TEST, simulation);
  }

  /** The command of a sweep, with the solution's classes before all others. */
  static List<String> command(Optional<Path> classes, Races races) {
    List<String> command =
        new ArrayList<>(WorkerCommand.ofSweep(races, System.getProperty("java.class.path")));
    int classPath = command.indexOf("-cp") + 1;
    classes.ifPresent(folder -> command.set(classPath, folder + ":" + command.get(classPath)));
    return command;
  }

  private Worker start() {
    try {
      Worker started = Worker.start(command, setup, new Worker.Listener() {}, SILENCE);
      otherCpu = otherCpu.minus(started.cpu());
      return started;
    } catch (Worker.NotStartedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The names of the tests that there are. */
  List<String> tests() {
    return worker.tests().stream().map(TestMethod::name).toList();
  }

  /** Runs a test with a seed. */
  TaskResult run(String test, int seed) {
    return run(new Task(++tasks, test, seed, NO_REPLAY));
  }

  /** Runs a script with a seed; the class of this process must be one that runs scripts. */
  TaskResult run(ScriptFile script, int seed) {
    return run(new Task(++tasks, script.test(), seed, NO_REPLAY, script));
  }

  private TaskResult run(Task task) {
    if (worker.isSpent()) {
      worker = start();
    }
    Duration before = worker.cpu();
    Optional<TaskResult> result = worker.run(task);
    if (worker.isSpent()) {
      otherCpu = otherCpu.plus(before); // that of its last run went with it
      worker.close();
    }
    result.ifPresent(TestProcess::requireWorkingMonitors);
    return result.orElseGet(() -> TaskResult.ended(task.number(), worker.whyItDied()));
  }

  /** Users only get a note about a monitor that threw, but the kit's own tests must fail. */
  private static void requireWorkingMonitors(TaskResult result) {
    Stream.concat(result.warnings().stream(), result.details().explanation().stream())
        .filter(line -> line.startsWith(GuardedMonitors.NOTE))
        .findFirst()
        .ifPresent(note -> {
          throw new IllegalStateException(note);
        });
  }

  /** All that its runs have cost, without the start of processes. */
  Duration cpu() {
    return worker.isSpent() ? otherCpu : otherCpu.plus(worker.cpu());
  }

  @Override
  public void close() {
    worker.close();
  }
}
