package labkit.verdict;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import labkit.TestName;
import labkit.cluster.ProcessMode;
import labkit.cluster.RunSettings;
import labkit.events.MessageDetail;
import labkit.events.TraceLevel;
import labkit.execution.SimulatedTestExecutor.Runs;
import labkit.script.ScriptFile;
import labkit.simulator.SimulationOptions;
import labkit.simulator.choices.Fault;
import labkit.simulator.choices.InjectionList;
import labkit.simulator.choices.InjectionRecordingLevel;
import labkit.simulator.fields.FieldQuery;
import org.jspecify.annotations.Nullable;

/**
 * Which tests a worker (a child JVM) runs, and how. It is sent to the worker as JSON.
 *
 * @param monitorMode null to let each test's name decide
 * @param topics which of the solution's trace messages to print
 * @param processes whether servers and clerks run in separate processes
 * @param simulation null to run in real time
 * @param scripts if not empty, these run instead of the class's tests
 */
public record WorkerSetup(
    String testClass,
    @Nullable MonitorMode monitorMode,
    Tracing tracing,
    Set<String> topics,
    WantedFiles artifacts,
    ProcessMode processes,
    @Nullable SimulationSetup simulation,
    List<ScriptFile> scripts) {

  public WorkerSetup {
    scripts = List.copyOf(scripts);
  }

  /** For simulating a class's own tests. */
  public WorkerSetup(
      String testClass,
      @Nullable MonitorMode monitorMode,
      Tracing tracing,
      WantedFiles files,
      SimulationSetup simulation) {
    this(testClass, monitorMode, tracing, Set.of(), files, ProcessMode.NONE, simulation, List.of());
  }

  /** What to do when a monitor reports an invariant violation. */
  public enum MonitorMode {
    /** A violation does not fail a test, but may explain why it failed. */
    EXPLAIN,
    /**
     * If a simulated run passes despite a definite violation, it is rerun with a fault injected at
     * that moment, and fails if clients notice.
     */
    ATTACK,
    /** A definite violation fails the test. */
    STRICT
  }

  /** How much of its runs a worker records. Tracing can cost more than the run itself. */
  public enum Tracing {
    /** Nothing, and no monitor runs. */
    NONE,
    /** Like {@link #FOR_VERDICTS}, but a failure is not repeated to find its first violation. */
    FOR_BARE_VERDICTS,
    /** What a verdict needs. That is enough for a sweep, since any seed can be rerun in full. */
    FOR_VERDICTS,
    /** Everything about a run that fails, for which the run may have to be repeated. */
    FOR_FAILURES,
    /** Everything, at the first attempt. */
    ALWAYS
  }

  /**
   * How tests are simulated.
   *
   * @param runs whether each seed runs once, or twice to check determinism
   * @param hangTimeoutMillis the real time without progress after which a run counts as hung
   * @param only the {@code ONLY=} option: which faults and delays may be injected; empty for all
   * @param fields null unless {@code FIELD=} or {@code STOP=} is set
   */
  public record SimulationSetup(
      Set<Fault> faults,
      RaceDetection raceDetection,
      Runs runs,
      long hangTimeoutMillis,
      String only,
      Minimization minimization,
      @Nullable FieldQuery fields) {

    /** Runs each test once, with no extra faults, race detection or minimization. */
    public static SimulationSetup defaults(Duration hangTimeout) {
      return new SimulationSetup(
          Set.of(),
          RaceDetection.OFF,
          Runs.ONCE,
          hangTimeout.toMillis(),
          "",
          Minimization.NONE,
          null);
    }

    public SimulationSetup with(RaceDetection races, String newOnly, Minimization search) {
      return new SimulationSetup(faults, races, runs, hangTimeoutMillis, newOnly, search, fields);
    }

    private SimulationSetup withoutMinimization(Runs newRuns) {
      return new SimulationSetup(
          faults, raceDetection, newRuns, hangTimeoutMillis, only, Minimization.NONE, null);
    }

    public SimulationOptions options() {
      return new SimulationOptions(faults)
          .with(InjectionList.parse(only), InjectionRecordingLevel.NONE)
          .with(
              raceDetection == RaceDetection.OFF
                  ? SimulationOptions.Preemption.STANDARD
                  : SimulationOptions.Preemption.BEFORE_UNLOCKED_ACCESS);
    }
  }

  /** How hard to search for the fewest injected faults and delays that cause a failure. */
  public enum Minimization {
    NONE,
    /** A quick search, which gives up on long runs. */
    IF_CHEAP,
    /** A thorough search, which the user requests with {@code make why}. */
    THOROUGH
  }

  public enum RaceDetection {
    OFF,
    ON,
    /** Races are detected, and racy reads may return stale values. */
    WITH_STALE_READS
  }

  /** For a worker that simulates many runs and reports only their results. */
  public static WorkerSetup forSweep(String testClass, SimulationSetup simulation) {
    return forSweep(testClass, simulation, Tracing.FOR_VERDICTS);
  }

  public static WorkerSetup forSweep(
      String testClass, SimulationSetup simulation, Tracing tracing) {
    return new WorkerSetup(
        testClass, /* monitorMode= */ null, tracing, WantedFiles.NO_FILES, simulation);
  }

  public Optional<FieldQuery> fields() {
    return Optional.ofNullable(simulation).map(SimulationSetup::fields);
  }

  /** The script with this test name; empty if the test is an ordinary method. */
  public Optional<ScriptFile> script(String test) {
    return scripts.stream().filter(script -> script.testName().equals(test)).findFirst();
  }

  /** The user's script or the explored scenario; empty if the task runs a test method. */
  public Optional<ScriptFile> script(Task task) {
    return Optional.ofNullable(task.script()).or(() -> script(task.test()));
  }

  public RunSettings settings(Task task, TraceLevel runTraces) {
    return new RunSettings(task.seed(), topics, runTraces, processes).with(script(task));
  }

  /**
   * Torture tests, scripts and explorations default to {@link MonitorMode#ATTACK}, because their
   * bugs violate an invariant far more often than clients notice.
   */
  public MonitorMode monitorMode(Task task) {
    if (monitorMode != null) {
      return monitorMode;
    }
    TestName test = task.name();
    boolean attacks =
        test.isTorture() || test.isScript() || test.isExploration() || script(task).isPresent();
    return attacks ? MonitorMode.ATTACK : MonitorMode.EXPLAIN;
  }

  /** For the browser playground, which displays each run and injects only scripted faults. */
  public WorkerSetup forPlayground(Path timelineFile, Duration hangTimeout) {
    return new WorkerSetup(
        testClass,
        MonitorMode.EXPLAIN,
        Tracing.FOR_FAILURES,
        topics,
        new WantedFiles(
            WantedFiles.TimelinePolicy.PLAYGROUND_JSON,
            timelineFile.toString(),
            MessageDetail.SHORT),
        ProcessMode.NONE,
        SimulationSetup.defaults(hangTimeout)
            .with(RaceDetection.OFF, InjectionList.NONE, Minimization.NONE),
        List.of());
  }

  /** For a simulated run that is known to fail. */
  public WorkerSetup forKnownFailure(Duration hangTimeout, WantedFiles files) {
    return forDiagnosis(hangTimeout, Tracing.ALWAYS, files);
  }

  /** For simulating a test that has failed, with a full report. */
  public WorkerSetup forDiagnosis(Duration hangTimeout, Tracing diagnosis, WantedFiles files) {
    return new WorkerSetup(
        testClass, monitorMode, diagnosis, files, SimulationSetup.defaults(hangTimeout));
  }

  /** For a student's own test that cannot be simulated. */
  public WorkerSetup inRealTime() {
    return new WorkerSetup(
        testClass, monitorMode, tracing, topics, artifacts, processes, null, scripts);
  }

  /** Runs and judges the tests in the same way, but records no more than a sweep does. */
  public WorkerSetup resultsOnly() {
    return withoutReports(Tracing.FOR_VERDICTS, Set.of(), Objects.requireNonNull(simulation).runs);
  }

  /** For a real-time worker that runs each server and clerk as a separate process. */
  public static WorkerSetup forProcessMode(String testClass) {
    return new WorkerSetup(
        testClass,
        MonitorMode.EXPLAIN,
        Tracing.NONE,
        Set.of(),
        WantedFiles.NO_FILES,
        ProcessMode.of(ProcessMode.Which.ALL),
        null,
        List.of());
  }

  /**
   * For a second worker that repeats a run. It records nothing if this one runs each seed twice.
   */
  public WorkerSetup forDeterminismCheck() {
    return Objects.requireNonNull(simulation).runs == Runs.TWICE
        ? withoutReports(Tracing.NONE, topics, Runs.ONCE_FOR_COMPARISON)
        : this;
  }

  private WorkerSetup withoutReports(Tracing newTracing, Set<String> newTopics, Runs runs) {
    return new WorkerSetup(
        testClass,
        monitorMode,
        newTracing,
        newTopics,
        WantedFiles.NO_FILES,
        processes,
        Objects.requireNonNull(simulation).withoutMinimization(runs),
        scripts);
  }

  /** Whether a failure gets a full report, with the solution's own output. */
  public boolean reportsInFull() {
    return tracing == Tracing.FOR_FAILURES || tracing == Tracing.ALWAYS;
  }

  /** Whether a failure is worth a search for its suspect lines. Sweeps and grading skip that. */
  public boolean investigatesFailures() {
    return reportsInFull()
        && simulation != null
        && simulation.raceDetection == RaceDetection.OFF
        && artifacts.timelinePolicy() != WantedFiles.TimelinePolicy.PLAYGROUND_JSON;
  }

  /** What a run records if the task's report may describe it. */
  TraceLevel traces(Task task) {
    return switch (tracing) {
      case NONE -> TraceLevel.NONE;
      case FOR_BARE_VERDICTS, FOR_VERDICTS ->
          monitorMode(task) == MonitorMode.EXPLAIN ? TraceLevel.NONE : TraceLevel.MONITORS_ONLY;
      case FOR_FAILURES, ALWAYS -> TraceLevel.FULL;
    };
  }

  /** What a task's first run records. A failure is rerun if its explanation needs more. */
  public TraceLevel tracesForVerdict(Task task) {
    if (rerunsForTraces(task)) {
      return TraceLevel.EVENTS_ONLY;
    }
    TraceLevel traces = traces(task);
    return traces == TraceLevel.MONITORS_ONLY && isCheapToRerun()
        ? TraceLevel.INVARIANTS_ONLY
        : traces;
  }

  private boolean isCheapToRerun() {
    return simulation != null
        && simulation.runs == Runs.ONCE
        && simulation.raceDetection == RaceDetection.OFF;
  }

  /** Whether to skip full tracing at first, and rerun a test with it only if it fails. */
  public boolean rerunsForTraces(Task task) {
    return tracing == Tracing.FOR_FAILURES
        && isCheapToRerun()
        && monitorMode(task) == MonitorMode.EXPLAIN
        && !artifacts.includesPassingRuns();
  }
}
