package labkit.junit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import labkit.events.Plurals;
import labkit.explain.minimize.FailureMinimizer;
import labkit.simulator.Simulation;
import labkit.simulator.Simulation.Body;
import labkit.simulator.Simulation.Outcome;
import labkit.simulator.choices.AllowedInjections;
import labkit.simulator.choices.InjectionRecordingLevel;
import labkit.simulator.hooks.WakeupHooks;
import labkit.usercode.RemoteThrowable;
import labkit.usercode.Standalone;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/** Runs a {@code @SimulatedTest} method with each seed until one fails, then explains why. */
final class SeedSweep {

  private static final String OUTSIDE_STATE =
      "look for state outside the simulation, such as files or the JDK's global settings";

  private final Job job;
  private final Settings settings;
  private final Duration limit; // per seed, in virtual time
  private final Harness harness;

  /** Calls that the simulator does not support, where the test swallowed the exception. */
  private final Set<String> unsupportedCalls = new LinkedHashSet<>();

  private volatile long currentSeed;
  private boolean hasWarmUpPassed;
  private int passed;
  private final List<Long> undecidedSeeds = new ArrayList<>();

  /** A digest of all runs, so that users can tell whether two sweeps behaved identically. */
  private long combinedHash;

  private @Nullable Throwable failedAssumption;

  SeedSweep(Job job) throws ClassNotFoundException {
    this.job = job;
    settings = job.settings();
    limit = Duration.ofSeconds(settings.limitSeconds());
    String testClass = job.test().classes().getFirst();
    harness =
        Standalone.hasLabHarness()
            ? new LabHarness(
                Class.forName(testClass, false, ClassLoader.getSystemClassLoader()),
                job.test().method())
            : new PlainHarness();
  }

  Verdict run(Runnable onWarmedUp) {
    if (settings.detectsRaces() && Simulation.raceDetectionOffReason().isPresent()) {
      throw new IllegalStateException(
          "cannot detect races: " + Simulation.raceDetectionOffReason().get());
    }
    WakeupHooks.setSpuriousWakeups(settings.injectsSpuriousWakeups());
    // The JDK and the test tools do some work only once per JVM. A warm-up run gets that out of the
    // way, so that a seed behaves the same alone as it does after other seeds.
    Outcome warmUp = runQuietly(settings.firstSeed());
    hasWarmUpPassed = failureOf(warmUp).isEmpty();
    onWarmedUp.run();
    if (settings.seeds() == 1 || !hasWarmUpPassed) {
      return rerunAndReport(warmUp);
    }
    for (int i = 0; i < settings.seeds(); i++) {
      Outcome outcome = runQuietly(settings.firstSeed() + i);
      if (failureOf(outcome).isPresent()) {
        return rerunAndReport(outcome);
      }
      tally(outcome);
    }
    return summarize();
  }

  /** The verdict for a simulation that is stuck in real time; {@code hang} has its stack trace. */
  Verdict hangVerdict(Throwable hang) {
    return failed(List.of(String.valueOf(hang.getMessage())), hang, /* isJvmReusable= */ false);
  }

  private Outcome runQuietly(long seed) {
    return Simulation.run(seed, harness.options(), prepare(seed, limit, /* isDetailed= */ false));
  }

  /** Resets global state, and wraps the test to fail on uncaught exceptions, races and timeouts. */
  private Body prepare(long seed, Duration timeLimit, boolean isDetailed) {
    currentSeed = seed;
    JvmState.resetGlobals(/* isOutputShown= */ isDetailed);
    TempDirs.reset(job.buildTool().simulatorFolder());
    return harness.supervised(TestLauncher.prepare(job), seed, timeLimit, isDetailed);
  }

  private static Optional<Throwable> failureOf(Outcome outcome) {
    return Optional.ofNullable(outcome.failure())
        .filter(thrown -> !(thrown instanceof TestAbortedException))
        .map(RemoteThrowable::safeToPrint); // copies a throwable whose own methods misbehave
  }

  private void tally(Outcome outcome) {
    unsupportedCalls.addAll(outcome.unsupportedCalls());
    combinedHash = 31 * combinedHash + outcome.hash();
    if (outcome.untimedWork().isOverBudget()) {
      undecidedSeeds.add(currentSeed);
    } else if (outcome.failure() == null) {
      passed++;
    } else {
      failedAssumption = outcome.failure();
    }
  }

  private Verdict summarize() {
    unsupportedCalls.forEach(call -> JvmState.printUnmuted("note: " + call));
    if (!undecidedSeeds.isEmpty()) {
      String message =
          "linearizability is undecided on %d of %s, because the search exceeded its budget\nreplay: %s"
              .formatted(
                  undecidedSeeds.size(),
                  Plurals.of(settings.seeds(), "seed", "seeds"),
                  job.replayCommand(undecidedSeeds.getFirst()));
      JvmState.printUnmuted(job.test().displayName() + ": " + message);
      return new Verdict(new TestAbortedException(message), /* isJvmReusable= */ true);
    }
    if (passed == 0 && failedAssumption != null) {
      return new Verdict(
          new TestAbortedException(failedAssumption.getMessage()), /* isJvmReusable= */ true);
    }
    JvmState.printUnmuted(
        "%s: %s passed%s (run hash %016x)"
            .formatted(
                job.test().displayName(),
                settings.seeds() == 1
                    ? "seed " + currentSeed
                    : passed + " of " + settings.seeds() + " seeds",
                passed < settings.seeds() ? ", and the others failed an assumption" : "",
                combinedHash));
    return Verdict.PASSED;
  }

  /** Repeats the latest seed with its output shown, and with stack traces for any races. */
  private Verdict rerunAndReport(Outcome earlier) {
    long seed = currentSeed;
    Outcome again =
        Simulation.rerunForRaceStacks(
            seed, harness.options(), earlier, prepare(seed, limit, /* isDetailed= */ true));
    Throwable failure = failureOf(again).or(() -> failureOf(earlier)).orElse(null);
    if (failure == null) {
      tally(again);
      return summarize();
    }
    List<String> lines = new ArrayList<>(harness.describe(failure, job.replayCommand(seed)));
    String report = String.join("\n", lines);
    again.unsupportedCalls().stream()
        .filter(it -> !report.contains(it))
        .forEach(it -> lines.add("note: " + it));
    if (failureOf(again).isEmpty()) {
      lines.add("note: the seed passed when rerun; " + OUTSIDE_STATE);
    } else if (hasWarmUpPassed && failsFirstSeedNow()) {
      lines.add(
          "note: seed %d passed at first but fails now; %s"
              .formatted(settings.firstSeed(), OUTSIDE_STATE));
    } else if (again.races().isEmpty() && !JvmCommand.isDebugged()) {
      lines.addAll(FailureMinimizer.explainSimulatedTest(this::rerunForMinimizer, seed));
    }
    lines.add("run hash: %016x".formatted(again.hash()));
    return failed(lines, failure, !(failure instanceof VirtualMachineError));
  }

  /** Whether the runs since the warm-up have left something behind that fails the test. */
  private boolean failsFirstSeedNow() {
    long failedSeed = currentSeed;
    boolean fails =
        failedSeed == settings.firstSeed()
            || (!JvmCommand.isDebugged()
                && failureOf(runQuietly(settings.firstSeed())).isPresent());
    currentSeed = failedSeed;
    return fails;
  }

  /** Reruns a seed with fewer injected faults and delays, to find those that the failure needs. */
  private FailureMinimizer.Result rerunForMinimizer(
      long seed, AllowedInjections allowed, InjectionRecordingLevel recording, Duration cutoff) {
    // The minimizer may set a cutoff below the test's limit. Reaching it counts as a pass.
    boolean hasCutoff = cutoff.compareTo(limit) < 0;
    Body body = prepare(seed, hasCutoff ? cutoff : limit, /* isDetailed= */ false);
    Outcome run = Simulation.run(seed, harness.options().with(allowed, recording), body);
    return new FailureMinimizer.Result(
        failureOf(run)
            .filter(_ -> !hasCutoff || run.virtualTime().compareTo(cutoff) < 0)
            .map(harness::groupingKey),
        run.virtualTime(),
        run.switches(),
        run.injections(),
        run.untimedWork());
  }

  private Verdict failed(List<String> lines, Throwable failure, boolean isJvmReusable) {
    String report = "seed " + currentSeed + ": " + String.join("\n", lines).strip();
    String replay = "replay: " + job.replayCommand(currentSeed);
    return Verdict.failed(report + "\n" + replay, failure, isJvmReusable);
  }
}
