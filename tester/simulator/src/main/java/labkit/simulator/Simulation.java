package labkit.simulator;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.ThreadNames;
import labkit.simulator.choices.AllowedInjections;
import labkit.simulator.choices.ChoiceKind;
import labkit.simulator.choices.Fault;
import labkit.simulator.choices.Injection;
import labkit.simulator.choices.ScheduleParameters;
import labkit.simulator.choices.ScheduleParameters.SchedulingPolicy;
import labkit.simulator.hooks.DataRace;
import labkit.simulator.hooks.HappensBeforeHooks;
import labkit.simulator.hooks.Hooks;
import labkit.simulator.hooks.IdentityHashes;
import labkit.simulator.hooks.InitializerHooks;
import labkit.simulator.hooks.JdkInternals;
import labkit.simulator.hooks.RaceDetector;
import labkit.simulator.rewriting.ClassRewriter;
import labkit.simulator.rewriting.StaticState;
import labkit.usercode.Standalone;
import org.jspecify.annotations.Nullable;

/**
 * Runs multithreaded code on a single thread, in virtual time, with every nondeterministic choice
 * drawn from a seed. A seed produces the same run on every machine.
 *
 * <p>A process can run only one simulation at a time.
 */
public final class Simulation {

  @FunctionalInterface
  public interface Body {
    void run() throws Throwable;
  }

  /**
   * The result of a run.
   *
   * @param failure what the body threw, or why it could not finish; null if it returned normally
   * @param switches the number of context switches
   * @param hash a hash of the run's log; always the same for a given seed
   * @param snapshotHash a hash of the persisted snapshots, which {@code hash} omits
   * @param difference where the run first diverged from an earlier one, if they were compared
   * @param injections the injected faults and delays, if the options ask to record them
   * @param races the data races found, if race detection is on
   * @param unsupportedCalls the first few calls that cannot be simulated, even if the code under
   *     test swallowed their exceptions
   * @param stalls where a script could stall a thread, and where it did
   */
  public record Outcome(
      @Nullable Throwable failure,
      Duration virtualTime,
      long switches,
      long hash,
      long snapshotHash,
      Optional<String> difference,
      List<Injection> injections,
      List<DataRace> races,
      Set<String> unsupportedCalls,
      UntimedWork.Cost untimedWork,
      ThreadStall.Summary stalls) {}

  /** The system property that enables race detection at JVM startup. */
  public static final String RACES_PROPERTY = "simulator.races";

  /** The system property that makes race detection let racing reads return stale values. */
  public static final String STALE_PROPERTY = "simulator.stale";

  /**
   * The system property that holds the seed during a run. The kit's randomized reference solution
   * uses it to pick among correct designs. A graded solution cannot read it, because the grader
   * rejects code that uses system properties.
   */
  public static final String SEED_PROPERTY = "simulator.seed";

  private static @Nullable StaticState preparedStaticState;
  private static volatile @Nullable Scheduler current;

  static final HaltGate HALT_GATE = new HaltGate();

  private Simulation() {}

  /** Whether this JVM was started with the flags of build/sim.args. */
  public static boolean isAvailable() {
    return Agent.isPresent();
  }

  /** Why race detection is off in this JVM; empty if it is on. */
  public static Optional<String> raceDetectionOffReason() {
    return Agent.RACE_DETECTION_OFF_REASON;
  }

  /** Whether the calling thread is simulated, not just whether a simulation is in progress. */
  public static boolean isRunning() {
    return Hooks.isActive();
  }

  /**
   * Initializes the code under test. Call this before the first run, and again before running
   * different code.
   *
   * @param rootClasses the entry points; every class reachable from them is initialized. {@link
   *     Standalone} mode ({@code @SimulatedTest}) needs none, because it initializes classes on
   *     first use.
   */
  public static void prepare(String... rootClasses) {
    if (isRunning()) {
      return; // already prepared: the caller is a static initializer, which each run executes again
    }
    ThreadNames.setNumbers(Simulation::numberOf);
    if (!isAvailable()) {
      throw new IllegalStateException(
          "this JVM is not set up for simulation; start it from the project directory"
              + " with @build/sim.args");
    }
    ClassLoader loader = ClassLoader.getSystemClassLoader();
    if (Standalone.hasLabHarness()) {
      ClassRewriter.checkKitMethods(loader);
    }
    StaticState state = new StaticState(loader, List.of(rootClasses));
    Outcome outcome =
        simulate(
            0, SimulationOptions.DEFAULT, state, RunLog.hashing(), List.of(), state::initialize);
    if (outcome.failure != null) {
      throw new IllegalStateException("failed to initialize a class", outcome.failure);
    }
    preparedStaticState = state;
  }

  /** Makes later runs reset an earlier {@link #prepare}'s classes instead of the latest one's. */
  public static void switchTo(StaticState earlier) {
    preparedStaticState = earlier;
  }

  /** The static fields of the prepared classes, which each run resets; empty before prepare(). */
  public static Optional<StaticState> staticState() {
    return Optional.ofNullable(preparedStaticState);
  }

  /** Runs the body as the first thread of a new simulation, until it returns or throws. */
  public static Outcome run(long seed, SimulationOptions options, Body body) {
    return run(seed, options, RunLog.hashing(), List.of(), body);
  }

  /** Repeats a run to collect stack traces for the races that it found. */
  public static Outcome rerunForRaceStacks(
      long seed, SimulationOptions options, Outcome earlier, Body body) {
    return run(seed, options, RunLog.hashing(), earlier.races, body);
  }

  /** Runs the body twice, and returns the second outcome, with any difference between the runs. */
  public static Outcome runTwice(long seed, SimulationOptions options, Body body) {
    RunLog firstLog = RunLog.recording();
    run(seed, options, firstLog, List.of(), body);
    return run(seed, options, RunLog.comparing(firstLog), List.of(), body);
  }

  private static Outcome run(
      long seed, SimulationOptions options, RunLog log, List<DataRace> knownRaces, Body body) {
    StaticState state = preparedStaticState;
    if (state == null) {
      throw new IllegalStateException("call prepare first");
    }
    Body resetThenRun =
        () -> {
          state.reset();
          if (raceDetectionOffReason().isEmpty()) {
            SharedFieldWatch.onStaticsReset();
          }
          body.run();
        };
    return simulate(seed, options, state, log, knownRaces, resetThenRun);
  }

  private static Outcome simulate(
      long seed,
      SimulationOptions options,
      StaticState state,
      RunLog log,
      List<DataRace> knownRaces,
      Body body) {
    AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    Thread.UncaughtExceptionHandler savedHandler = Thread.getDefaultUncaughtExceptionHandler();
    Properties savedProperties = (Properties) System.getProperties().clone();
    System.setProperty(SEED_PROPERTY, Long.toString(seed));
    if (raceDetectionOffReason().isEmpty()) {
      RaceDetector.beginRun(knownRaces);
      SharedFieldWatch.beginRun();
    }
    Scheduler scheduler = new Scheduler(seed, options, log);
    current = scheduler;
    IdentityHashes.beginRun(seed);
    InitializerHooks.beginRun();
    Hooks.handler = new SimulationHookHandler(scheduler, state, options.preemption());
    HALT_GATE.begin();
    try {
      Thread mainThread = JdkInternals.newThread("main", () -> runCapturingFailure(failure, body));
      mainThread.start();
      if (!scheduler.run(mainThread, Inspection.cpuDeadlineNanos)) {
        failure.set(new DeadlockException());
      }
    } finally {
      RaceDetector.setRunning(null);
      Hooks.handler = Hooks.REAL;
      current = null;
      Thread.setDefaultUncaughtExceptionHandler(savedHandler);
      System.setProperties(savedProperties);
      HALT_GATE.end();
    }
    return new Outcome(
        failure.get(),
        Duration.ofNanos(scheduler.elapsedNanos()),
        log.switches(),
        log.hash(),
        log.snapshotHash(),
        log.difference(),
        scheduler.choices.recorded(),
        RaceDetector.races(),
        scheduler.warnings.unsupportedCalls(),
        new UntimedWork.Cost(scheduler.untimedSteps, scheduler.isUntimedWorkOverBudget),
        ThreadStall.summaryOf(scheduler.stall));
  }

  private static void runCapturingFailure(AtomicReference<@Nullable Throwable> failure, Body body) {
    try {
      body.run();
    } catch (Throwable thrown) {
      failure.set(thrown);
    }
  }

  // ---- Called from outside the simulation

  /** Pauses the current simulation, if any, so that the inspection sees a consistent state. */
  public static <T> T whileHalted(Supplier<T> inspection) {
    return isRunning() ? inspection.get() : HALT_GATE.whileHalted(inspection);
  }

  // ---- Called by the kit on a simulated thread

  /** Runs kit code whose locking must not order the solution's threads, and so hide a data race. */
  public static <T> T withoutSynchronizing(Supplier<T> observation) {
    HappensBeforeHooks.ignoreEdges();
    try {
      return observation.get();
    } finally {
      HappensBeforeHooks.stopIgnoringEdges();
    }
  }

  /** Sets the typical message latency for the rest of the run. */
  public static void setMessageLatency(Duration time) {
    scheduler().messageNanos = time.toNanos();
  }

  /** Virtual nanoseconds since the start of the run, ignoring clock skew. */
  public static long nanosSinceStart() {
    return scheduler().timers.sinceStartNanos();
  }

  /** The live threads; none if no simulation is running. */
  public static Stream<Thread> threads() {
    Scheduler scheduler = current;
    return scheduler == null
        ? Stream.empty()
        : scheduler.threads.alive().map(SimulatedThread::thread);
  }

  /** Creates a host: a simulated machine, whose threads share a clock and crash together. */
  public static SimulatedHost newHost(String name) {
    return new SimulatedHost(name, OptionalInt.empty(), scheduler());
  }

  /** Creates a host for a server, which reports identify by its number. */
  public static SimulatedHost newHost(String name, int server) {
    return new SimulatedHost(name, OptionalInt.of(server), scheduler());
  }

  /**
   * The extra faults, such as pauses, that this run injects: those that the options request plus
   * those that the seed selects. The test harness, not the simulator, injects the network faults.
   */
  public static Set<Fault> faults() {
    return scheduler().faults;
  }

  /**
   * Stops injecting server pauses, slow writes and one-way partitions. Those in progress end within
   * a second.
   *
   * @return an action that ends this suspension; run it once
   */
  public static Runnable suspendFaults() {
    Scheduler scheduler = scheduler();
    scheduler.faultSuspensions++;
    return () -> scheduler.faultSuspensions--;
  }

  public static boolean areFaultsSuspended() {
    return scheduler().faultSuspensions > 0;
  }

  /** Whether the scheduling policy runs some threads so rarely that they fall behind. */
  public static boolean isScheduleUnfair() {
    SchedulingPolicy policy = scheduler().parameters.policy();
    return policy == SchedulingPolicy.WEIGHTS || policy == SchedulingPolicy.THREAD_PRIORITIES;
  }

  /** The cap on the stalls that this run's seed injects; 0 if it injects none. */
  public static long longestStallNanos() {
    ScheduleParameters parameters = scheduler().parameters;
    return Double.isInfinite(parameters.stepsPerStall()) ? 0 : parameters.longestStallNanos();
  }

  /** Describes what the seed selected. Omits faults that only the options request. */
  public static String describeSchedule() {
    Scheduler scheduler = scheduler();
    String faults =
        scheduler.faults.stream()
            .filter(scheduler.parameters::injectsFault)
            .map(Fault::label)
            .collect(Collectors.joining(", "));
    return scheduler.parameters + (faults.isEmpty() ? "" : "; " + faults);
  }

  /**
   * Makes a seeded choice for the calling thread, such as a delay or whether to inject a fault.
   *
   * @param defaultValue the result if {@link AllowedInjections} rules this fault or delay out
   * @param draw computes the seeded value from a generator dedicated to this choice
   */
  public static int choose(ChoiceKind kind, int defaultValue, ToIntFunction<Random> draw) {
    Scheduler scheduler = scheduler();
    return scheduler.choices.choose(scheduler.chooser(), kind, defaultValue, draw);
  }

  /**
   * Seeded random numbers for a test, with a sequence per thread. They stay the same when a failure
   * is minimized, that is, rerun with fewer faults and delays.
   */
  public static Random perThreadRandom() {
    Scheduler scheduler = scheduler();
    return scheduler.choices.perThreadRandom(scheduler::chooser);
  }

  /** The bugs found so far that do not fail a test, such as busy loops and deadlocks. */
  public static List<Event.Warned> warnings() {
    return scheduler().warnings.all();
  }

  /** The first few calls by the code under test that cannot be simulated. */
  public static Set<String> unsupportedCalls() {
    return scheduler().warnings.unsupportedCalls();
  }

  /** Explains why threads are making no progress; empty if no cause is found. */
  public static Optional<Event.Warned> noProgressCause() {
    return scheduler().warnings.noProgressCause();
  }

  /** The data races found so far; none if race detection is off. */
  public static List<RaceReport> races() {
    return RaceDetector.races().stream().map(RaceReport::of).toList();
  }

  /** Excludes the rest of the run, such as cleanup, from the test's duration. */
  public static void markEndOfTest() {
    scheduler().markEndOfTest();
  }

  /** Blocked threads that hold up others, because they hold a lock or occupy an executor. */
  public static List<Event.Warned> blockers() {
    return scheduler().warnings.blockers();
  }

  static Scheduler scheduler() {
    Scheduler scheduler = current;
    if (scheduler == null) {
      throw new IllegalStateException("no simulation is running");
    }
    return scheduler;
  }

  private static long numberOf(Thread thread) {
    return Optional.ofNullable(current)
        .flatMap(it -> it.threads.find(thread))
        .map(it -> (long) it.number())
        .orElse(thread.threadId());
  }

  static @Nullable Scheduler schedulerOrNull() {
    return current;
  }
}
