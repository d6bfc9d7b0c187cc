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
 * Which tests a worker runs, and how. It is sent to the worker as JSON.
 *
 * @param monitors what to do about invariant violations
 * @param traces how much of each run to record
 * @param topics which of the solution's trace messages to print
 * @param simulation null to run in real time
 * @param scripts if not empty, these run instead of the class's tests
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

  /** What to do when a monitor reports an invariant violation. */
  public enum Monitors {
    /** Violations only explain failures. */
    EXPLAIN,
    /**
     * If a simulated run passes despite a definite violation, it is rerun with a fault injected at
     * that moment, and fails if clients notice.
     */
    ATTACK,
    /** A definite violation fails the test. */
    STRICT;

    /**
     * Torture tests and scripts target bugs that violate an invariant far more often than they
     * cause visible harm, so they use the violations to decide when to inject a fault.
     */
    public static Monitors defaultFor(String testClass) {
      boolean attacks = Lab.isTortureClass(testClass) || Lab.isScriptClass(testClass);
      return attacks ? ATTACK : EXPLAIN;
    }

    /**
     * A sweep over many seeds records as little as possible, since any run can be repeated in full.
     */
    public Traces sweepTraces() {
      return this == EXPLAIN ? Traces.NONE : Traces.WATCHED;
    }
  }

  /**
   * How tests are simulated.
   *
   * @param patienceMillis the real time without progress after which a run counts as hung
   * @param only which faults and delays may be injected (see {@link ChoiceList})
   * @param search whether to minimize failures
   */
  public record SimulationSetup(
      Set<Fault> faults, Races races, Runs runs, long patienceMillis, String only, Search search) {

    /** Runs each test once, with no extra faults, race detection or minimization. */
    public static SimulationSetup defaults(Duration timeout) {
      return new SimulationSetup(
          Set.of(), Races.IGNORED, Runs.ONCE, timeout.toMillis(), "", Search.NONE);
    }

    public SimulationSetup with(Races newRaces, String newOnly, Search newSearch) {
      return new SimulationSetup(faults, newRaces, runs, patienceMillis, newOnly, newSearch);
    }

    private SimulationSetup withoutSearch(Runs newRuns) {
      return new SimulationSetup(faults, races, newRuns, patienceMillis, only, Search.NONE);
    }

    SimulationOptions options() {
      return new SimulationOptions(faults)
          .with(ChoiceList.parse(only), ChoiceRecorder.NONE)
          .with(
              races == Races.IGNORED
                  ? SimulationOptions.Preemption.STANDARD
                  : SimulationOptions.Preemption.BEFORE_UNLOCKED_ACCESS);
    }
  }

  /** How hard to search for the fewest injected faults and delays that cause a failure. */
  public enum Search {
    NONE,
    /** A quick search, which gives up on long runs. */
    IF_CHEAP,
    /** A thorough search, which the user requests with {@code why}. */
    ASKED
  }

  /** Whether the simulator detects data races. */
  public enum Races {
    IGNORED,
    LOOKED_FOR,
    /** Races are detected, and racy reads may return stale values. */
    SHOWN
  }

  /** For a worker that simulates many runs and reports only their results. */
  public static WorkerSetup forSweep(String testClass, SimulationSetup simulation) {
    Monitors monitors = Monitors.defaultFor(testClass);
    return new WorkerSetup(
        testClass,
        monitors,
        monitors.sweepTraces(),
        Set.of(),
        FailureArtifacts.NONE,
        ProcessMode.NONE,
        simulation,
        List.of());
  }

  public WorkerSetup withScripts(List<ScriptFile> newScripts) {
    return new WorkerSetup(
        testClass, monitors, traces, topics, artifacts, processes, simulation, newScripts);
  }

  /** The script with this test name; empty if the test is an ordinary method. */
  Optional<ScriptFile> script(String test) {
    return scripts.stream().filter(script -> script.testName().equals(test)).findFirst();
  }

  RunSettings settings(Task task, Traces runTraces) {
    return new RunSettings(task.seed(), topics, runTraces, processes)
        .with(Optional.ofNullable(task.script()).or(() -> script(task.test())));
  }

  /**
   * For the playground, which gets each run's timeline data. Nothing is injected beyond what the
   * script says.
   *
   * @param timeout the real time without progress after which a run counts as hung
   */
  public WorkerSetup forPlayground(Path timelineFile, Duration timeout) {
    return new WorkerSetup(
        testClass,
        Monitors.EXPLAIN,
        Traces.KEPT,
        topics,
        new FailureArtifacts(
            FailureArtifacts.Timelines.DATA, timelineFile.toString(), Messages.SHORT),
        ProcessMode.NONE,
        SimulationSetup.defaults(timeout).with(Races.IGNORED, ChoiceList.NONE, Search.NONE),
        List.of());
  }

  /** A copy that skips traces, timelines and minimization. */
  public WorkerSetup resultsOnly() {
    SimulationSetup current = Objects.requireNonNull(simulation);
    return forSweep(testClass, current.withoutSearch(current.runs)).withScripts(scripts);
  }

  /** For a real-time worker that runs each server and clerk as a separate process. */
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

  /** For a second worker that repeats each run, so that the hashes can be compared. */
  public WorkerSetup forComparison() {
    SimulationSetup current = Objects.requireNonNull(simulation);
    return new WorkerSetup(
        testClass,
        monitors,
        Traces.NONE,
        topics,
        FailureArtifacts.NONE,
        processes,
        current.withoutSearch(Runs.ONCE),
        scripts);
  }

  /** Whether to skip full tracing at first, and rerun a test with it only if it fails. */
  boolean rerunsForTraces() {
    return traces == Traces.KEPT
        && simulation != null
        && simulation.runs == Runs.ONCE
        && simulation.races == Races.IGNORED
        && monitors == Monitors.EXPLAIN
        && !artifacts.includesPassingRuns();
  }
}
