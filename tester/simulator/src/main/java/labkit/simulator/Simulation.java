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
import labkit.Standalone;
import labkit.events.Event;
import labkit.simulator.ScheduleParameters.SchedulingPolicy;
import labkit.simulator.hooks.DataRace;
import labkit.simulator.hooks.Hooks;
import labkit.simulator.hooks.IdentityHashes;
import labkit.simulator.hooks.InitializerHooks;
import labkit.simulator.hooks.JdkInternals;
import labkit.simulator.hooks.RaceDetector;
import labkit.simulator.hooks.ReferenceHooks;
import labkit.simulator.rewriting.ClassRewriter;
import labkit.simulator.rewriting.StaticState;
import org.jspecify.annotations.Nullable;

/**
 * Runs code with all its threads on one thread, in virtual time, every choice drawn from a seed:
 * the same seed gives the same run, always and everywhere.
 *
 * <p>One simulation at a time; further ones need processes of their own.
 */
public final class Simulation {

  /** What is run. */
  @FunctionalInterface
  public interface Body {
    void run() throws Throwable;
  }

  /**
   * The result of a run.
   *
   * @param failure what the body has thrown, or why it could not end; null if it returned
   * @param virtualTime how long it took for the code under test
   * @param switches how often a thread was resumed
   * @param hash of the log of all that happened; the same for the same seed
   * @param difference the first one from the log of an earlier run, if it was compared with one
   * @param parameters the conditions that the seed drew
   * @param choices the adverse ones, if they were asked for
   * @param races that were found, if they were looked for
   */
  public record Outcome(
      @Nullable Throwable failure,
      Duration virtualTime,
      long switches,
      long hash,
      Optional<String> difference,
      ScheduleParameters parameters,
      List<AdverseChoice> choices,
      List<DataRace> races) {}

  /** The system property by which a JVM is told at its start to look for races. */
  public static final String RACES = "simulator.races";

  /** The system property that lets racing reads find old values, too. */
  public static final String STALE = "simulator.stale";

  /**
   * The system property that holds the seed during a run. The kit's drawn solution takes its design
   * from it. A graded solution cannot read it, because the verifier refuses system properties.
   */
  public static final String SEED = "simulator.seed";

  private static @Nullable StaticState statics;
  private static volatile @Nullable Scheduler current;

  static final Halt HALT = new Halt();

  private Simulation() {}

  /** Whether this JVM was started with the flags of build/sim.args. */
  public static boolean isAvailable() {
    return Agent.isPresent();
  }

  /** Why this JVM does not look for races; empty if it does. */
  public static Optional<String> whyNoRaces() {
    return Agent.whyNoRaces();
  }

  /** Whether the calling thread is simulated. */
  public static boolean isRunning() {
    return Hooks.isActive();
  }

  /**
   * Initializes the code under test. Must be called before the first run, and again before runs of
   * other code.
   *
   * @param rootClasses where each run begins; the code under test is what they refer to, directly
   *     or not. {@link Standalone} mode needs none, because it initializes classes on first use.
   */
  public static void prepare(String... rootClasses) {
    if (isRunning()) {
      return; // a static initializer has called this before, and each run repeats it
    }
    if (!isAvailable()) {
      throw new IllegalStateException(
          "this JVM is not set up for simulation; start it from the project directory"
              + " with @build/sim.args");
    }
    ClassLoader loader = ClassLoader.getSystemClassLoader();
    if (Standalone.hasHarness()) {
      ClassRewriter.checkKitMethods(loader);
    }
    StaticState state = new StaticState(loader, List.of(rootClasses));
    Outcome outcome =
        simulate(
            0, SimulationOptions.DEFAULT, state, RunLog.hashing(), List.of(), state::initialize);
    if (outcome.failure != null) {
      throw new IllegalStateException("failed to initialize a class", outcome.failure);
    }
    statics = state;
  }

  /** Runs the body as the first thread of a new simulation, until it returns or throws. */
  public static Outcome run(long seed, SimulationOptions options, Body body) {
    return run(seed, options, RunLog.hashing(), List.of(), body);
  }

  /** Repeats a run, to learn more about the races that it has shown. */
  public static Outcome runAgain(long seed, SimulationOptions options, Outcome earlier, Body body) {
    return run(seed, options, RunLog.hashing(), earlier.races, body);
  }

  /** Runs the body twice and compares the runs, event by event. */
  public static Outcome runTwice(long seed, SimulationOptions options, Body body) {
    RunLog first = RunLog.keeping();
    run(seed, options, first, List.of(), body);
    return run(seed, options, RunLog.comparing(first), List.of(), body);
  }

  private static Outcome run(
      long seed, SimulationOptions options, RunLog log, List<DataRace> earlier, Body body) {
    StaticState state = statics;
    if (state == null) {
      throw new IllegalStateException("call prepare first");
    }
    Body afterReset =
        () -> {
          state.reset();
          body.run();
        };
    return simulate(seed, options, state, log, earlier, afterReset);
  }

  private static Outcome simulate(
      long seed,
      SimulationOptions options,
      StaticState state,
      RunLog log,
      List<DataRace> earlier,
      Body body) {
    AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
    Properties properties = (Properties) System.getProperties().clone();
    System.setProperty(SEED, Long.toString(seed));
    if (whyNoRaces().isEmpty()) {
      RaceDetector.begin(earlier);
    }
    Scheduler scheduler = new Scheduler(seed, options, log);
    current = scheduler;
    IdentityHashes.begin(seed);
    InitializerHooks.beginRun();
    ReferenceHooks.releaseReferents();
    Hooks.handler = new SimulationHookHandler(scheduler, state, options.turns());
    HALT.begin();
    try {
      Thread first = JdkInternals.newThread("main", () -> runInto(failure, body));
      first.start();
      if (!scheduler.run(first)) {
        failure.set(new DeadlockException());
      }
    } finally {
      RaceDetector.resumed(null);
      Hooks.handler = Hooks.REAL;
      current = null;
      Thread.setDefaultUncaughtExceptionHandler(handler);
      System.setProperties(properties);
      HALT.end();
    }
    return new Outcome(
        failure.get(),
        Duration.ofNanos(scheduler.takenNanos()),
        log.switches(),
        log.hash(),
        log.difference(),
        scheduler.parameters,
        scheduler.choices.taken(),
        RaceDetector.races());
  }

  private static void runInto(AtomicReference<@Nullable Throwable> failure, Body body) {
    try {
      body.run();
    } catch (Throwable thrown) {
      failure.set(thrown);
    }
  }

  // ---- for the kit, on a thread outside of the simulation

  /** Looks at the running simulation, if there is one, while it stands still. */
  public static <T> T whileHalted(Supplier<T> look) {
    return isRunning() ? look.get() : HALT.during(look);
  }

  // ---- for the kit, on a simulated thread

  /** From now on this is the typical latency of a message. */
  public static void messagesTake(Duration time) {
    running().messageNanos = time.toNanos();
  }

  /** Virtual nanoseconds since the start of the run, whatever a host's clock says. */
  public static long nanosSinceStart() {
    return running().timers.sinceStartNanos();
  }

  /** The threads that have started and not ended; none if no simulation runs. */
  public static Stream<Thread> threads() {
    Scheduler scheduler = current;
    return scheduler == null
        ? Stream.empty()
        : scheduler.threads.alive().map(SimulatedThread::thread);
  }

  /** A new host, on which there are no threads yet. */
  public static SimulatedHost newHost(String name) {
    return new SimulatedHost(name, OptionalInt.empty(), running());
  }

  /** The same for a server, which reports call by its number. */
  public static SimulatedHost newHost(String name, int server) {
    return new SimulatedHost(name, OptionalInt.of(server), running());
  }

  /** The faults that are to happen; the kit makes those of the network. */
  public static Set<Fault> faults() {
    return running().faults;
  }

  /**
   * Starts no more pauses, slow writes or one-way cuts. Those in progress end within a second.
   *
   * @return ends this suspension; to be called once
   */
  public static Runnable suspendFaults() {
    Scheduler scheduler = running();
    scheduler.faultSuspensions++;
    return () -> scheduler.faultSuspensions--;
  }

  /** Whether a call of {@link #suspendFaults} is in effect. */
  public static boolean areFaultsSuspended() {
    return running().faultSuspensions > 0;
  }

  /** Whether some threads run much less often than others, so that they fall behind. */
  public static boolean neglectsThreads() {
    SchedulingPolicy policy = running().parameters.policy();
    return policy == SchedulingPolicy.WEIGHTS || policy == SchedulingPolicy.PRIORITIES;
  }

  /** What the seed has drawn for the whole run, in words. */
  public static String schedule() {
    Scheduler scheduler = running();
    String faults =
        scheduler.faults.stream()
            .filter(fault -> scheduler.parameters.brings(fault.ordinal()))
            .map(Fault::label)
            .collect(Collectors.joining(", "));
    return scheduler.parameters + (faults.isEmpty() ? "" : "; " + faults);
  }

  /**
   * Makes a choice that may be adverse, on behalf of the calling thread. It does not change what
   * other choices draw.
   *
   * @param usual the result if the choice may not be adverse
   * @param draw draws the result from a generator that only this choice uses
   */
  public static int choose(ChoiceKind kind, int usual, ToIntFunction<Random> draw) {
    Scheduler scheduler = running();
    return scheduler.choices.choose(scheduler.chooser(), kind, usual, draw);
  }

  /** Random numbers for a test, with a sequence for each thread. They are no adverse choices. */
  public static Random numbersByThread() {
    Scheduler scheduler = running();
    return scheduler.choices.numbersByThread(scheduler::chooser);
  }

  /** Deadlocks, busy loops and locks held across an RPC that the run has shown until now. */
  public static List<Event.Warned> findings() {
    return running().findings.all();
  }

  /** What the code under test has called until now and a simulation does not support. */
  public static Set<String> refusals() {
    return running().findings.refusals();
  }

  /** Why threads stand still; empty if no reason is found. */
  public static Optional<Event.Warned> standstill() {
    return running().findings.standstill();
  }

  /** The races that have been found until now, if they are looked for. */
  public static List<RaceReport> races() {
    return RaceDetector.races().stream().map(RaceReport::of).toList();
  }

  /** The test is over: the time that it took does not include what follows. */
  public static void stopClock() {
    running().stopClock();
  }

  /** The threads that wait while others wait for their locks, or to run on them. */
  public static List<Event.Warned> inDemand() {
    return running().findings.inDemand();
  }

  static Scheduler running() {
    Scheduler scheduler = current;
    if (scheduler == null) {
      throw new IllegalStateException("no simulation is running");
    }
    return scheduler;
  }

  static @Nullable Scheduler currentOrNull() {
    return current;
  }
}
