package labkit.execution;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Stream;
import labkit.TestName;
import labkit.cluster.LabTest;
import labkit.cluster.RunSettings;
import labkit.cluster.internal.SimulatedTest;
import labkit.events.EventHooks;
import labkit.events.EventLog;
import labkit.events.RecordedRun;
import labkit.events.TraceLevel;
import labkit.monitors.Pace;
import labkit.script.Action;
import labkit.script.Script;
import labkit.script.ScriptException;
import labkit.script.ScriptFile;
import labkit.simulator.SharedFieldWatch;
import labkit.simulator.Simulation;
import labkit.simulator.Simulation.Body;
import labkit.simulator.Simulation.Outcome;
import labkit.simulator.SimulationOptions;
import labkit.simulator.choices.ScheduleParameters.FaultProfile;
import labkit.simulator.rewriting.StaticState;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.jspecify.annotations.Nullable;

/** Runs tests under the simulator, one at a time, because a process has only one simulation. */
public final class SimulatedTestExecutor implements TestExecutor {

  public enum Runs {
    ONCE,
    /** Runs each seed twice, and fails if the runs differ. The hash also covers snapshots. */
    TWICE,
    /** Runs each seed once, for a hash to compare with another process's {@link #TWICE} run. */
    ONCE_FOR_COMPARISON
  }

  public record Rerun(Outcome outcome, RunEvidence evidence) {}

  private static final int MAX_INITIALIZER_NOTES = 3;

  private final Class<?> testClass;
  private final SimulationOptions options;
  private final Runs runsPerSeed;

  /** The monitors' notes, held back because printing them during a run could affect that run. */
  private final Set<String> pendingNotes = new LinkedHashSet<>();

  /** How to repeat each run that a report may still describe. */
  private final Map<EventLog, Replay> replays = new WeakHashMap<>();

  private record Replay(String test, RunSettings settings, SimulationOptions options, long hash) {}

  /** The {@code @BeforeEach} and {@code @AfterEach} methods by class, which each seed needs. */
  private final Map<Class<?>, Lifecycle> lifecycles = new HashMap<>();

  private record Lifecycle(List<Method> before, List<Method> after) {}

  // The student's own tests have their own static state, so that they cannot change a lab's runs.
  private @Nullable StaticState labState;
  private @Nullable StaticState ownState;

  private boolean isPrepared;
  private @Nullable Throwable initializationFailure;
  private volatile boolean isSilentRerun;

  /** Whether the running test's script pauses a server. */
  private volatile boolean scriptHasPause;

  public SimulatedTestExecutor(Class<?> testClass, SimulationOptions options, Runs runsPerSeed) {
    this.testClass = testClass;
    this.options = options;
    this.runsPerSeed = runsPerSeed;
    RunMonitors.load();
    EventHooks.setListenerFactory(
        traces -> RunMonitors.create(traces, pace(), this::addMonitorNote));
  }

  /** Tells the monitors if servers may pause, so that they do not blame the solution for it. */
  private Pace pace() {
    return Simulation.faults().isEmpty() && !scriptHasPause ? Pace.STEADY : Pace.MAY_PAUSE;
  }

  private static boolean hasPause(ScriptFile script) {
    try {
      return Script.parse(script).lines().stream()
          .anyMatch(line ->
              line.action() instanceof Action.Pause
                  || line.action() instanceof Action.StallPoint
                  || line.action() instanceof Action.HoldAll
                  || line.action() instanceof Action.HoldRequests);
    } catch (ScriptException _) {
      return false; // running the script will report the error
    }
  }

  /** The class that runs a test. For a user's script, which has no method, the main test class. */
  private Class<?> ownerOf(String test) {
    return TestFinder.findByName(test, testClass)
        .<Class<?>>map(LoadedTest::owner)
        .orElse(testClass);
  }

  private Optional<ScriptFile> bundledScript(String test) {
    return TestFinder.findByName(test, testClass).flatMap(LoadedTest::script);
  }

  @Override
  public Execution execute(String test, RunSettings settings) {
    Class<?> type = ownerOf(test);
    String skipReason =
        TestFinder.findByName(test, testClass)
            .flatMap(it -> LoadedTest.disabledReason(it.method()))
            .or(() -> LoadedTest.disabledReason(type))
            .orElse(null);
    prepare();
    // The student's own classes are initialized last, and cannot stop the lab's tests.
    Throwable failure = labState == null ? initializationFailure : null;
    if (skipReason != null || failure != null) {
      return Execution.notRun(skipReason, skipReason == null ? failure : null);
    }
    try {
      return simulate(type, test, settings);
    } catch (Throwable e) { // thrown by the simulator itself
      return Execution.notRun(/* skipReason= */ null, e);
    }
  }

  @Override
  public boolean isOwn(String test) {
    return TestFinder.isOwn(test, testClass);
  }

  @Override
  public Optional<TestExecutor> fallbackFor(String test) {
    LoadedTest own = TestFinder.findByName(test, testClass).filter(LoadedTest::isOwn).orElse(null);
    if (own == null || own.describe().disabledReason() != null) {
      return Optional.empty();
    }
    prepare(); // first, or this test could change the order in which classes are initialized
    if (own.needsJUnit()) {
      return Optional.of(new JUnitTestExecutor(testClass));
    }
    return SimulationLimits.refusalOf(own)
        .<Throwable>map(why -> FailureText.withoutStack(why, null))
        .or(() -> Optional.ofNullable(initializationFailure))
        .map(failure -> (_, _) -> Execution.notRun(/* skipReason= */ null, failure));
  }

  @Override
  public ScriptFile withPart(ScriptFile script) {
    return TestFinder.load(testClass).stream()
        .filter(test -> script.part() == null && test.plays(script))
        .findFirst()
        .map(test -> new ScriptFile(script.name(), script.text(), TestName.of(test.name()).part()))
        .orElse(script);
  }

  @Override
  public boolean isSilentRerun() {
    return isSilentRerun;
  }

  /** Initializes the test classes once. A failure is kept, because the JVM never retries. */
  private void prepare() {
    if (isPrepared) {
      return;
    }
    isPrepared = true;
    try {
      labState = initialize(TestFinder.withIncluded(testClass));
      List<Class<?>> ownClasses =
          TestFinder.load(testClass).stream()
              .filter(test -> test.isOwn() && !test.needsJUnit())
              .<Class<?>>map(LoadedTest::owner)
              .distinct()
              .toList();
      ownState = ownClasses.isEmpty() ? null : initialize(ownClasses);
    } catch (Throwable e) {
      initializationFailure = e;
    }
  }

  private static StaticState initialize(Collection<Class<?>> testClasses) {
    Simulation.prepare(
        Stream.concat(testClasses.stream(), Stream.of(SimulatedTest.class))
            .map(Class::getName)
            .toArray(String[]::new));
    return Simulation.staticState().orElseThrow();
  }

  /** The static fields that each run resets; empty if the test classes fail to initialize. */
  public Optional<StaticState> staticState() {
    prepare();
    return Optional.ofNullable(labState).filter(_ -> canRerun());
  }

  /** False until the lab's test classes have been initialized, and for good if that failed. */
  public boolean canRerun() {
    return labState != null;
  }

  /** Silently reruns a test with different options. Call this after {@link #execute}. */
  public Rerun rerun(String test, RunSettings settings, SimulationOptions rerunOptions) {
    Class<?> type = ownerOf(test);
    isSilentRerun = true;
    try {
      SimulationOptions runOptions = withFaultProfile(type, rerunOptions);
      Outcome run = Simulation.run(settings.seed(), runOptions, body(type, test, settings));
      remember(new Replay(test, settings, rerunOptions, run.hash()));
      addNotes(run);
      return new Rerun(run, RunEvidence.collect());
    } finally {
      isSilentRerun = false;
    }
  }

  private void remember(Replay replay) {
    RecordedRun.latest()
        .map(RecordedRun::log)
        .filter(EventLog::retainsEvents)
        .ifPresent(log -> replays.put(log, replay));
  }

  /** Silently repeats the run that produced a log, and returns whether it went the same way. */
  public boolean repeat(EventLog log) {
    Replay replay = replays.get(log);
    return replay != null
        && rerun(replay.test, replay.settings, replay.options).outcome.hash() == replay.hash;
  }

  /** Like {@link #repeat}, but cheaper, for a caller that may change or abandon the run. */
  public Optional<Rerun> repeatWithMonitorsOnly(EventLog log) {
    return Optional.ofNullable(replays.get(log))
        .map(it -> rerun(it.test, it.settings.with(TraceLevel.MONITORS_ONLY), it.options));
  }

  private Body body(Class<?> type, String test, RunSettings settings) {
    Optional<ScriptFile> script =
        settings.script().map(this::withPart).or(() -> bundledScript(test));
    scriptHasPause = script.filter(SimulatedTestExecutor::hasPause).isPresent();
    boolean isOwn = isOwn(test);
    Optional.ofNullable(isOwn ? ownState : labState).ifPresent(Simulation::switchTo);
    String method = isOwn ? test.substring(test.lastIndexOf('.') + 1) : test;
    Lifecycle around =
        lifecycles.computeIfAbsent(
            type,
            _ ->
                new Lifecycle(SimulationLimits.beforeEach(type), SimulationLimits.afterEach(type)));
    return () ->
        SimulatedTest.run(
            type.getName(), method, settings.with(script), around.before, around.after);
  }

  private Execution simulate(Class<?> type, String test, RunSettings settings) {
    Body body = body(type, test, settings);
    SimulationOptions runOptions = withFaultProfile(type, options);
    Outcome run =
        switch (runsPerSeed) {
          case ONCE, ONCE_FOR_COMPARISON -> Simulation.run(settings.seed(), runOptions, body);
          case TWICE -> simulateTwice(settings.seed(), runOptions, body);
        };
    if (run.difference().isPresent()) {
      Throwable difference =
          FailureText.withoutStack("not deterministic: " + run.difference().get(), run.failure());
      return new Execution(
          null, difference, run.virtualTime(), null, RunEvidence.collect(), run.stalls());
    }
    if (!run.races().isEmpty()) {
      run = withRaceStacks(settings.seed(), runOptions, run, body);
    }
    remember(new Replay(test, settings, options, run.hash()));
    addNotes(run);
    long hash = runsPerSeed == Runs.ONCE ? run.hash() : run.hash() ^ run.snapshotHash();
    return new Execution(
        null, run.failure(), run.virtualTime(), hash, RunEvidence.collect(), run.stalls());
  }

  private void addMonitorNote(String note) {
    if (Simulation.isRunning()) {
      pendingNotes.add(note);
    } else {
      RunEvidence.addNote(note);
    }
  }

  private void addNotes(Outcome run) {
    pendingNotes.forEach(RunEvidence::addNote);
    pendingNotes.clear();
    if (run.failure() == null) {
      RecordedRun.latest()
          .ifPresent(it -> it.log().diagnosis().notices().forEach(RunEvidence::addNote));
      SharedFieldWatch.notices().forEach(RunEvidence::addNote);
    }
    // Classes are initialized before the first run, so the run itself sees only a
    // NoClassDefFoundError. A library often has classes that fail this way and are never used, so
    // those are mentioned only if such an error has failed the run.
    boolean isUnlinked = ExceptionUtils.indexOfType(run.failure(), LinkageError.class) >= 0;
    StaticState.failedInitializers().stream()
        .filter(failed -> isUnlinked || !failed.isInLibrary())
        .limit(MAX_INITIALIZER_NOTES)
        .forEach(failed -> RunEvidence.addNote(failed.describe()));
  }

  /** Reruns the test to capture each data race's first stack, now that the races are known. */
  private Outcome withRaceStacks(long seed, SimulationOptions runOptions, Outcome run, Body body) {
    isSilentRerun = true;
    Outcome again = Simulation.rerunForRaceStacks(seed, runOptions, run, body);
    isSilentRerun = false;
    return again.hash() == run.hash() ? again : run;
  }

  private Outcome simulateTwice(long seed, SimulationOptions runOptions, Body body) {
    isSilentRerun = true;
    boolean[] isFirstRun = {true};
    return Simulation.runTwice(
        seed,
        runOptions,
        () -> {
          isSilentRerun = isFirstRun[0]; // only the second run prints its output
          isFirstRun[0] = false;
          body.run();
        });
  }

  /** Switches to the torture tests' mix of faults if the class's {@link LabTest} asks for it. */
  public static SimulationOptions withFaultProfile(Class<?> type, SimulationOptions runOptions) {
    LabTest labTest = LabTest.Extension.annotationOf(type).orElse(null);
    return labTest != null && labTest.faultProfile() == LabTest.FaultProfile.TORTURE
        ? runOptions.withProfile(FaultProfile.TORTURE)
        : runOptions;
  }
}
