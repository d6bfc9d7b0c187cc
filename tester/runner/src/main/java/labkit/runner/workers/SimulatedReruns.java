package labkit.runner.workers;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.cluster.CheckFailedError;
import labkit.cluster.ProcessMode;
import labkit.cluster.RunSettings;
import labkit.cluster.environment.AttackPlan;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.RecordedEvent;
import labkit.events.RecordedRun;
import labkit.events.RuleId;
import labkit.events.ServerId;
import labkit.events.TestOutput;
import labkit.events.Traces;
import labkit.events.Violation;
import labkit.runner.execution.FailureText;
import labkit.runner.execution.SimulatedTestExecutor;
import labkit.runner.execution.TestOutcome;
import labkit.runner.workers.FailureMinimizer.Budget;
import labkit.runner.workers.TaskResult.NeededChoices;
import labkit.runner.workers.WorkerSetup.Monitors;
import labkit.runner.workers.WorkerSetup.Search;
import labkit.script.ScriptFile;
import labkit.simulator.AdverseChoice;
import labkit.simulator.AllowedChoices;
import labkit.simulator.ChoiceRecorder;
import labkit.simulator.Simulation;
import labkit.simulator.SimulationOptions;
import labkit.timeline.SimilarRun;
import org.apache.commons.lang3.StringUtils;

/**
 * Repeats the simulated run of a task: to see more of it, to do harm in it, or to explain its
 * failure. The whole report of a failure is about one run, as another one may have other servers:
 * each method leaves that run as the {@link LatestRun}.
 *
 * @param failure why a repeated run failed, if it did
 */
record SimulatedReruns(
    SimulatedTestExecutor executor,
    WorkerSetup setup,
    Task task,
    Function<Simulation.Outcome, Optional<Throwable>> failure) {

  private static final int MAX_ATTACKS = 4;

  /** Several times the usual, so that in usual runs no clock decides when a search ends. */
  private static final long SLOW_SWITCH_NANOS = 40_000;

  private static final Pattern BEFORE_3C = Pattern.compile(".*3[AB]");
  private static final String DIFFERS =
      "note: rerunning the same seed produced a different run; use -twice to see"
          + " where the two diverge";

  private SimulationOptions options() {
    return Objects.requireNonNull(setup.simulation()).options();
  }

  private Optional<Throwable> failureOf(RunSettings settings, SimulationOptions options) {
    return failure.apply(executor.again(task.test(), settings, options));
  }

  /**
   * Repeats a run that has failed, with all its traces. Most runs pass and need none; traces can
   * cost more than the run itself.
   *
   * @return what the repeated run has thrown; {@code thrown} if it was another run
   */
  Throwable withTraces(TestOutcome first, Throwable thrown) {
    LatestRun before = LatestRun.save();
    Simulation.Outcome run =
        executor.again(task.test(), setup.settings(task, Traces.KEPT), options());
    Optional<Throwable> again = failure.apply(run);
    if (Objects.equals(first.hash(), run.hash())) {
      return again.orElse(thrown);
    }
    before.restore();
    TestOutput.explain(Stream.concat(before.explanation().stream(), Stream.of(DIFFERS)).toList());
    return thrown;
  }

  // ---- Attacks

  /**
   * The violations of a passed run that an attack may follow from. An attack crashes servers. To
   * save their state is the task of 3C, so the tests of 3A and 3B, and scripts that somebody plays,
   * attack no solution that has not saved something.
   *
   * @param isPlayed whether the run is no test, but a script
   */
  static List<Violation> attackable(String test, boolean isPlayed, List<Violation> violations) {
    return (isPlayed || BEFORE_3C.matcher(test).matches())
            && violations.stream().anyMatch(Violation::isOfPersistence)
        ? List.of()
        : violations.stream().filter(Violation::isSure).toList();
  }

  /**
   * Repeats a run that has passed though a monitor is sure of a violation, and attacks the server
   * at that moment, until one attack does harm. Only what clients can see makes a test fail: a
   * solution may be right in another way than the monitor expects.
   *
   * @param violations the {@link #attackable} ones
   * @return a note that says what has happened
   */
  String attack(List<Violation> violations, TaskReport report) {
    LatestRun before = LatestRun.save();
    for (AttackPlan attack : attacks(violations)) {
      Optional<Throwable> thrown =
          failureOf(setup.settings(task, setup.traces()).with(attack), options());
      if (thrown.orElse(null) instanceof CheckFailedError check && check.isUnsafe()) {
        report.fail(LatestRun.failure(check));
        return String.format(
            Locale.ROOT,
            "note: the test passed, but failed when rerun with a targeted fault injected"
                + " at S%d at %.3f s",
            attack.violation().servers().getFirst(),
            attack.violation().nanos() / 1e9);
      }
    }
    before.restore();
    String note =
        "note: "
            + violations.getFirst().headline()
            + ", but targeted fault injection did not turn this into a failure";
    report.warn(note);
    return note;
  }

  private static List<AttackPlan> attacks(List<Violation> violations) {
    Set<RuleId> monitors = new HashSet<>();
    List<Violation> first = new ArrayList<>();
    List<Violation> later = new ArrayList<>();
    violations.stream()
        .filter(violation -> violation.isSure() && !violation.servers().isEmpty())
        .filter(violation -> ServerId.groupOf(violation.servers().getFirst()) == 0)
        .forEach(violation -> (monitors.add(violation.rule()) ? first : later).add(violation));
    return Stream.concat(first.stream(), later.stream())
        .flatMap(violation ->
            Stream.of(AttackPlan.Next.values()).map(next -> new AttackPlan(violation, next)))
        .limit(MAX_ATTACKS)
        .toList();
  }

  // ---- What a failure needs

  /** Searches for the few choices that the failure needs, or for the few lines of a script. */
  void search(Search search, TaskReport report) {
    LatestRun before = LatestRun.save();
    Optional<ScriptFile> script = setup.script(task.test());
    if (search == Search.ASKED && script.isPresent()) {
      new ShorterScript(this::likeness)
          .of(script.get())
          .map(lines -> new NeededChoices(lines, task.seed(), ""))
          .ifPresent(needed -> report.needs(needed, Optional.empty()));
      before.restore();
      return;
    }
    Budget budget = search == Search.ASKED ? Budget.PATIENT : Budget.SHORT;
    FailureExplanation why = FailureMinimizer.of(this::rerun, task.seed(), budget);
    if (why.only().isEmpty() && why.seed() == task.seed()) { // no simpler run was found
      before.restore();
      report.needs(choices(why), Optional.empty());
      return;
    }
    Optional<SimilarRun> similarRun = similarRun(why);
    Optional<Throwable> thrown = repeat(why.seed(), why.only());
    if (thrown.isEmpty()) {
      before.restore();
      return;
    }
    if (similarRun.isPresent()) {
      LatestRun.log().orElseThrow().needs(why.choices().getLast().nanos());
    }
    report.fail(LatestRun.failure(thrown.get()));
    report.needs(choices(why), similarRun);
  }

  /** Runs another script. Returns the same text for similar failures; empty if it passes. */
  private Optional<String> likeness(ScriptFile other) {
    RunSettings settings =
        new RunSettings(task.seed(), Set.of(), Traces.WATCHED).with(Optional.of(other));
    return failureOf(settings, options()).map(thrown -> LatestRun.failure(thrown).likeness());
  }

  private Optional<Throwable> repeat(long seed, String only) {
    return failureOf(
        new RunSettings(seed, Set.of(), Traces.KEPT).with(setup.script(task.test())),
        only.isEmpty() ? options() : options().with(ChoiceList.parse(only), ChoiceRecorder.NONE));
  }

  /** The run without the last choice, if it passes: until that choice both runs are the same. */
  private Optional<SimilarRun> similarRun(FailureExplanation why) {
    if (why.choices().isEmpty()) {
      return Optional.empty();
    }
    List<AdverseChoice> fewer = why.choices().subList(0, why.choices().size() - 1);
    String only = fewer.isEmpty() ? ChoiceList.NONE : ChoiceList.typed(fewer);
    return repeat(why.seed(), only).isPresent()
        ? Optional.empty()
        : RecordedRun.latest()
            .map(recording -> new SimilarRun(recording, "passes with ONLY=" + only));
  }

  private static NeededChoices choices(FailureExplanation why) {
    Map<String, String> messages = new HashMap<>();
    for (RecordedEvent entry : LatestRun.log().map(EventLog::entries).orElse(List.of())) {
      if (entry.event() instanceof Event.Sent sent) {
        messages.put(
            "RPC " + sent.rpc(),
            "%s from %s to S%d".formatted(sent.method(), sent.from(), sent.to()));
      }
    }
    return new NeededChoices(
        why.lines(name -> messages.getOrDefault(name, name)), why.seed(), why.only());
  }

  private FailureMinimizer.Result rerun(
      long seed, AllowedChoices allowed, ChoiceRecorder recorder, Duration limit) {
    Duration atMost = limit.compareTo(RunSettings.LIMIT) < 0 ? limit : RunSettings.LIMIT;
    Traces traces = setup.monitors() == Monitors.STRICT ? Traces.WATCHED : Traces.NONE;
    RunSettings settings =
        new RunSettings(seed, Set.of(), traces, ProcessMode.NONE, atMost)
            .with(setup.script(task.test()));
    long begin = cpuNanos();
    Simulation.Outcome run =
        executor.again(task.test(), settings, options().with(allowed, recorder));
    long switches = switchesFor(run.switches(), cpuNanos() - begin);
    // In similar failures the details after a semicolon may differ.
    Optional<String> kind =
        failure
            .apply(run)
            .map(thrown -> StringUtils.substringBefore(FailureText.of(thrown).likeness(), ";"));
    return new FailureMinimizer.Result(kind, run.virtualTime(), switches, run.choices());
  }

  /** The usual number of switches for this work: some runs do much between two of them. */
  static long switchesFor(long switches, long cpuNanos) {
    return Math.max(switches, cpuNanos / SLOW_SWITCH_NANOS);
  }

  /** Of this thread, which carries all simulated ones. */
  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }
}
