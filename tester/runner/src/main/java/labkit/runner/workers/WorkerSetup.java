package labkit.runner.workers;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import labkit.Lab;
import labkit.cluster.ProcessMode;
import labkit.cluster.RunSettings;
import labkit.events.Traces;
import labkit.runner.execution.FailureArtifacts;
import labkit.runner.execution.SimulatedTestExecutor.Runs;
import labkit.script.ScriptFile;
import labkit.simulator.ChoiceRecorder;
import labkit.simulator.Fault;
import labkit.simulator.SimulationOptions;
import labkit.timeline.EventFormatter.Messages;
import org.jspecify.annotations.Nullable;

/**
 * Which tests a worker runs, and how.
 *
 * @param topics of the solution's own log that are printed
 * @param simulation null: the tests run in real time
 * @param scripts the tests, if the class runs scripts
 */
public record WorkerSetup(
    String testClass,
    Monitors monitors,
    Traces traces,
    Set<String> topics,
    FailureArtifacts artifacts,
    ProcessMode processes,
    @Nullable SimulationSetup simulation,
    List<ScriptFile> scripts) {

  public WorkerSetup {
    scripts = List.copyOf(scripts);
  }

  public enum Monitors {
    /** They explain failures. */
    EXPLAIN,
    /**
     * A simulated run that passes though they are sure of a violation is repeated, with an attack
     * at that moment: the test fails if that does harm.
     */
    ATTACK,
    /** A test fails with what they find, too. */
    STRICT;

    /**
     * The default for a test class. Torture tests and scripts are for mistakes that seldom do harm
     * and break a rule far more often: there a violation shows when to attack.
     */
    public static Monitors of(String testClass) {
      boolean attacks = Lab.isTortureClass(testClass) || Lab.isScriptClass(testClass);
      return attacks ? ATTACK : EXPLAIN;
    }

    /** What is kept of each of many runs: any of them can be repeated to see more. */
    public Traces tracesOfMany() {
      return this == EXPLAIN ? Traces.NONE : Traces.WATCHED;
    }
  }

  /**
   * How tests are simulated.
   *
   * @param patienceMillis after so long without a step in real time a run counts as hanging
   * @param only which choices may be adverse, as {@link ChoiceList} reads it
   */
  public record SimulationSetup(
      Set<Fault> faults, Races races, Runs runs, long patienceMillis, String only, Search search) {

    /** Each test once, without additional faults. */
    public static SimulationSetup usual(Duration patience) {
      return new SimulationSetup(
          Set.of(), Races.IGNORED, Runs.ONCE, patience.toMillis(), "", Search.NONE);
    }

    /** The same without a search for the choices that a failure needs. */
    private SimulationSetup quick(Runs itsRuns) {
      return new SimulationSetup(faults, races, itsRuns, patienceMillis, only, Search.NONE);
    }

    SimulationOptions options() {
      return new SimulationOptions(faults)
          .with(ChoiceList.parse(only), ChoiceRecorder.NONE)
          .with(
              races == Races.IGNORED
                  ? SimulationOptions.Turns.USUAL
                  : SimulationOptions.Turns.LOST_WITHOUT_LOCK);
    }
  }

  public enum Search {
    NONE,
    IF_CHEAP,
    ASKED
  }

  public enum Races {
    IGNORED,
    LOOKED_FOR,
    /** The same, and reads that race may find old values. */
    SHOWN
  }

  /** The setup of a worker that simulates many runs and reports only their results. */
  public static WorkerSetup ofManyRuns(String testClass, SimulationSetup simulation) {
    Monitors monitors = Monitors.of(testClass);
    return new WorkerSetup(
        testClass,
        monitors,
        monitors.tracesOfMany(),
        Set.of(),
        FailureArtifacts.NONE,
        ProcessMode.NONE,
        simulation,
        List.of());
  }

  /** The same for a class that runs scripts. */
  public WorkerSetup with(List<ScriptFile> itsScripts) {
    return new WorkerSetup(
        testClass, monitors, traces, topics, artifacts, processes, simulation, itsScripts);
  }

  /** The script that is a test; empty if the test has a plan of its own. */
  Optional<ScriptFile> script(String test) {
    return scripts.stream().filter(script -> script.test().equals(test)).findFirst();
  }

  /** The settings of a task's test. */
  RunSettings settings(Task task, Traces its) {
    return new RunSettings(task.seed(), topics, its, processes)
        .with(Optional.ofNullable(task.script()).or(() -> script(task.test())));
  }

  /**
   * The setup of a worker that runs scripts for a page, which gets the data of each run. Nothing
   * goes wrong in them but what a script says.
   *
   * @param patience after so long without a step a run counts as hanging
   */
  public WorkerSetup forPage(Path data, Duration patience) {
    return new WorkerSetup(
        testClass,
        Monitors.EXPLAIN,
        Traces.KEPT,
        topics,
        new FailureArtifacts(FailureArtifacts.Drawn.DATA, data.toString(), Messages.SHORT),
        ProcessMode.NONE,
        new SimulationSetup(
            Set.of(), Races.IGNORED, Runs.ONCE, patience.toMillis(), ChoiceList.NONE, Search.NONE),
        List.of());
  }

  /** The same setup for simulated runs of which only the results are wanted. */
  public WorkerSetup onlyResults() {
    SimulationSetup its = Objects.requireNonNull(simulation);
    return ofManyRuns(testClass, its.quick(its.runs)).with(scripts);
  }

  /** The setup of a worker that runs tests in real time, each server and each clerk a process. */
  public static WorkerSetup withProcesses(String testClass) {
    return new WorkerSetup(
        testClass,
        Monitors.EXPLAIN,
        Traces.NONE,
        Set.of(),
        FailureArtifacts.NONE,
        ProcessMode.of(ProcessMode.Which.ALL),
        null,
        List.of());
  }

  /** The setup of another worker that repeats each simulated run once, for its hash. */
  public WorkerSetup forComparison() {
    SimulationSetup its = Objects.requireNonNull(simulation);
    return new WorkerSetup(
        testClass,
        monitors,
        Traces.NONE,
        topics,
        FailureArtifacts.NONE,
        processes,
        its.quick(Runs.ONCE),
        scripts);
  }

  /** Whether only failures leave traces: a simulated run can be repeated for them. */
  boolean isRepeatedForTraces() {
    return traces == Traces.KEPT
        && simulation != null
        && simulation.runs == Runs.ONCE
        && simulation.races == Races.IGNORED
        && monitors == Monitors.EXPLAIN
        && !artifacts.areOfAll();
  }
}
