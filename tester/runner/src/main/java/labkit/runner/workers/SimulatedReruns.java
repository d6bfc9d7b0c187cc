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
import java.util.stream.Stream;
import labkit.cluster.CheckFailedError;
import labkit.cluster.ProcessMode;
import labkit.cluster.RunSettings;
import labkit.cluster.environment.AttackPlan;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.Notice;
import labkit.events.RecordedEvent;
import labkit.events.RuleId;
import labkit.events.ServerId;
import labkit.events.TraceLevel;
import labkit.events.Violation;
import labkit.runner.execution.Failure;
import labkit.runner.execution.FailureText;
import labkit.runner.execution.RunEvidence;
import labkit.runner.execution.SimulatedTestExecutor;
import labkit.runner.execution.SimulatedTestExecutor.Rerun;
import labkit.runner.execution.TestOutcome;
import labkit.runner.workers.FailureMinimizer.Budget;
import labkit.runner.workers.TaskResult.MinimizedFailure;
import labkit.runner.workers.WorkerSetup.Minimization;
import labkit.runner.workers.WorkerSetup.MonitorMode;
import labkit.script.ScriptFile;
import labkit.simulator.AllowedInjections;
import labkit.simulator.FieldRecording;
import labkit.simulator.Injection;
import labkit.simulator.InjectionRecordingLevel;
import labkit.simulator.Investigation;
import labkit.simulator.Simulation;
import labkit.simulator.SimulationOptions;
import labkit.timeline.SimilarRun;
import org.apache.commons.lang3.StringUtils;

/**
 * Reruns a task's simulation to record full traces, to inject targeted faults ("attacks"), or to
 * minimize its failure. A failure report must describe a single run, so a method that finds a
 * better one hands it to the {@link TaskReport}.
 *
 * @param failureExtractor extracts the failure, if any, from a rerun's outcome
 */
record SimulatedReruns(
    SimulatedTestExecutor executor,
    WorkerSetup setup,
    Task task,
    Function<Rerun, Optional<Throwable>> failureExtractor) {

  static final String NOT_ATTACKED = "this violation did not fail the run";
  static final String NO_DAMAGE = "the test passed even with extra faults at that moment";

  private static final int MAX_ATTACKS = 4;

  /**
   * The CPU time that counts as one thread switch. It is several times a switch's normal cost, so
   * that CPU time, which varies by machine, rarely decides when minimization ends.
   */
  private static final long SLOW_SWITCH_NANOS = 40_000;

  /** A run that takes more CPU time than this is minimized only on request. */
  private static final Duration COSTLY_RUN = Duration.ofSeconds(5);

  /** Likewise for recording a full trace, which takes several times as long as the run did. */
  private static final Duration MAX_RUN_TO_TRACE = Duration.ofSeconds(20);

  private static final String NONDETERMINISM_NOTE =
      "note: rerunning the same seed produced a different run; use -twice to see"
          + " where the two diverge";

  private static final String MINIMIZED_NOTE =
      "this report shows that minimized run, so its times and values may differ from the original's";

  private record Attempt(
      Simulation.Outcome outcome, RunEvidence evidence, Optional<Throwable> thrown) {

    Optional<Failure> failure() {
      return thrown.map(evidence::describeFailure);
    }
  }

  static Worker.Verdict verdict(Failure failure, TaskReport report) {
    return new Worker.Verdict(
        failure.headlines().getLast(), report.runCpuTime().compareTo(COSTLY_RUN) > 0);
  }

  /** Whether to spare the user a rerun, and if so says how to get it. {@code make why} insists. */
  private boolean skipIfCostly(Duration limit, TaskReport report, String skipped) {
    if (report.runCpuTime().compareTo(limit) <= 0
        || Objects.requireNonNull(setup.simulation()).minimization() == Minimization.THOROUGH) {
      return false;
    }
    report.addNote(
        "note: this run took %d s of CPU time, so it was not %s; for that, use make why"
            .formatted(report.runCpuTime().toSeconds(), skipped));
    return true;
  }

  private SimulationOptions options() {
    return Objects.requireNonNull(setup.simulation()).options();
  }

  private Attempt attempt(RunSettings settings, SimulationOptions options) {
    Rerun run = executor.rerun(task.test(), settings, options);
    return new Attempt(run.outcome(), run.evidence(), failureExtractor.apply(run));
  }

  /**
   * Reruns a failed test with full tracing. The first run skips tracing, because most runs pass and
   * it can cost more than the run itself.
   *
   * @return what the rerun threw, or {@code thrown} if the rerun diverged or was skipped
   */
  Throwable rerunWithTraces(TestOutcome firstRun, Throwable thrown, TaskReport report) {
    if (skipIfCostly(MAX_RUN_TO_TRACE, report, "checked for invariant violations")) {
      return thrown;
    }
    Attempt again = attempt(setup.settings(task, TraceLevel.FULL), options());
    if (Objects.equals(firstRun.hash(), again.outcome.hash())) {
      report.describe(again.evidence);
      return again.thrown.orElse(thrown);
    }
    report.addNote(NONDETERMINISM_NOTE);
    return thrown;
  }

  /**
   * Repeats the run that the report describes, to record its fields. Doing this last spares the
   * other reruns the cost, and a debugger stops only once.
   */
  void recordFields(RunEvidence described) {
    described
        .log()
        .ifPresent(log ->
            log.details().setFieldHistory(FieldRecording.record(() -> executor.repeat(log))));
  }

  /** Repeats the run that the report describes, to find the lines behind its failure. */
  void investigate(TaskReport report) {
    report
        .evidence()
        .log()
        .filter(log -> log.diagnosis().hasListener()) // else the run was too long to trace
        .ifPresent(log ->
            report.amendFailure(failure ->
                failure.withOwnLines(
                    answer(
                        FailureInvestigation.questionAbout(
                            failure, setup.testClass(), task.test(), log),
                        log,
                        report))));
  }

  /** The same for a violation in a run that has passed. Returns the lines to print. */
  List<String> investigate(Violation violation, TaskReport report) {
    EventLog log = report.evidence().log().orElseThrow();
    return answer(
        FailureInvestigation.questionAbout(violation, setup.testClass(), task.test(), log),
        log,
        report);
  }

  private List<String> answer(Investigation.Question question, EventLog log, TaskReport report) {
    return FailureInvestigation.explain(
        setup,
        log,
        question,
        report,
        () -> executor.repeatWithMonitorsOnly(log).flatMap(failureExtractor));
  }

  // ---- Attacks

  /**
   * The invariant violations in a passing run that justify an attack. Attacks crash servers, so
   * they spare a solution that does not persist its state and need not yet. Attacks target Raft, so
   * Rsm's contract violations do not count.
   */
  static List<Violation> attackableViolations(List<Violation> violations, boolean mustPersist) {
    return !mustPersist && violations.stream().anyMatch(Violation::isAboutPersistence)
        ? List.of()
        : violations.stream()
            .filter(it -> it.isSure() && !it.rule().equals(RuleId.CONTRACTS))
            .toList();
  }

  /**
   * Reruns a test that passed despite {@link #attackableViolations}, with a fault injected at the
   * violating server at that moment, and returns a note about the outcome. The test fails only if
   * safety is then visibly violated, because a correct solution may work differently than the
   * monitor expects.
   */
  Optional<String> attack(List<Violation> violations, TaskReport report) {
    List<Violation> founded = report.evidence().foundedViolations();
    for (AttackPlan attack : attacks(violations)) {
      Attempt run = attempt(setup.settings(task, setup.traces(task)).with(attack), options());
      if (run.thrown.orElse(null) instanceof CheckFailedError check && check.isSafetyViolation()) {
        report.describe(run.evidence);
        report.fail(run.evidence.describeFailure(check));
        return Optional.of(
            String.format(
                Locale.ROOT,
                "note: the test passed, but failed when rerun with extra faults at %.3f s, when S%d %s an invariant",
                attack.violation().nanos() / 1e9,
                attack.violation().servers().getFirst(),
                founded.contains(attack.violation()) ? "had violated" : "might have violated"));
      }
    }
    Optional<Notice> note =
        violations.stream()
            .filter(founded::contains)
            .findFirst()
            .map(it ->
                Notice.note(it.headline() + ", but " + NO_DAMAGE).about(Notice.Subject.VIOLATION));
    note.ifPresent(report::warn);
    return note.map(Notice::line);
  }

  /**
   * The attacks to try, starting with the first violation of each invariant. Each violation gets
   * two: its server crashes in one and keeps running briefly in the other. Only the first Raft
   * group's servers are attacked.
   */
  private static List<AttackPlan> attacks(List<Violation> violations) {
    Set<RuleId> seenRules = new HashSet<>();
    List<Violation> first = new ArrayList<>();
    List<Violation> later = new ArrayList<>();
    violations.stream()
        .filter(violation -> violation.isSure() && !violation.servers().isEmpty())
        .filter(violation -> ServerId.groupOf(violation.servers().getFirst()) == 0)
        .forEach(violation -> (seenRules.add(violation.rule()) ? first : later).add(violation));
    return Stream.concat(first.stream(), later.stream())
        .flatMap(violation ->
            Stream.of(AttackPlan.Next.values()).map(fate -> new AttackPlan(violation, fate)))
        .limit(MAX_ATTACKS)
        .toList();
  }

  // ---- Minimization

  /** Reports a small set of faults and delays, or of script lines, that causes the failure. */
  void minimize(Minimization effort, TaskReport report) {
    if (skipIfCostly(COSTLY_RUN, report, "minimized")) {
      return;
    }
    Optional<ScriptFile> script = setup.script(task.test());
    if (effort == Minimization.THOROUGH && script.isPresent()) {
      new ScriptMinimizer(this::groupingKeyOf)
          .minimize(script.get())
          .map(lines -> new MinimizedFailure(lines, task.seed(), ""))
          .ifPresent(minimized -> report.setMinimized(minimized, Optional.empty()));
      return;
    }
    Budget budget = effort == Minimization.THOROUGH ? Budget.THOROUGH : Budget.QUICK;
    FailureExplanation explanation = FailureMinimizer.minimize(this::rerun, task.seed(), budget);
    // only() is the ONLY= value that limits the injected faults and delays; empty allows them all.
    boolean hasSimplerRun = !explanation.only().isEmpty() || explanation.seed() != task.seed();
    if (!hasSimplerRun) {
      report.setMinimized(describeMinimization(explanation, report.evidence()), Optional.empty());
      return;
    }
    Optional<SimilarRun> similarRun = similarRun(explanation);
    Attempt simpler = rerunWithFullTraces(explanation.seed(), explanation.only());
    if (simpler.thrown.isEmpty()) {
      return;
    }
    if (similarRun.isPresent()) {
      simpler
          .evidence
          .log()
          .orElseThrow()
          .diagnosis()
          .ranker()
          .setTriggeringFaultTime(explanation.injections().getLast().nanos());
    }
    report.describe(simpler.evidence);
    report.fail(simpler.failure().orElseThrow());
    MinimizedFailure found = describeMinimization(explanation, simpler.evidence);
    List<String> lines = Stream.concat(found.lines().stream(), Stream.of(MINIMIZED_NOTE)).toList();
    report.setMinimized(new MinimizedFailure(lines, found.seed(), found.only()), similarRun);
  }

  /** Runs a script, and returns a key that similar failures share; empty if it passes. */
  private Optional<String> groupingKeyOf(ScriptFile script) {
    RunSettings settings =
        new RunSettings(task.seed(), Set.of(), TraceLevel.MONITORS_ONLY)
            .with(task.rules())
            .with(Optional.of(script));
    return attempt(settings, options()).failure().map(Failure::groupingKey);
  }

  private Attempt rerunWithFullTraces(long seed, String onlyFaults) {
    return attempt(
        new RunSettings(seed, Set.of(), TraceLevel.FULL)
            .with(task.rules())
            .with(setup.script(task.test())),
        onlyFaults.isEmpty()
            ? options()
            : options().with(InjectionList.parse(onlyFaults), InjectionRecordingLevel.NONE));
  }

  /**
   * The run without the last injected fault or delay, if that run passes. The two runs are
   * identical up to that point.
   */
  private Optional<SimilarRun> similarRun(FailureExplanation explanation) {
    if (explanation.injections().isEmpty()) {
      return Optional.empty();
    }
    List<Injection> allButLast =
        explanation.injections().subList(0, explanation.injections().size() - 1);
    String only = allButLast.isEmpty() ? InjectionList.NONE : InjectionList.format(allButLast);
    Attempt run = rerunWithFullTraces(explanation.seed(), only);
    return run.thrown.isPresent()
        ? Optional.empty()
        : run.evidence
            .recording()
            .map(recording -> new SimilarRun(recording, "passes with ONLY=" + only));
  }

  private static MinimizedFailure describeMinimization(
      FailureExplanation explanation, RunEvidence run) {
    Map<String, String> rpcDescriptions = new HashMap<>();
    for (RecordedEvent entry : run.log().map(EventLog::entries).orElse(List.of())) {
      if (entry.event() instanceof Event.Sent sent) {
        rpcDescriptions.put(
            "RPC " + sent.rpc(),
            "%s from %s to S%d".formatted(sent.method(), sent.from(), sent.to()));
      }
    }
    return new MinimizedFailure(
        explanation.lines(name -> rpcDescriptions.getOrDefault(name, name)),
        explanation.seed(),
        explanation.only());
  }

  private FailureMinimizer.Result rerun(
      long seed, AllowedInjections allowed, InjectionRecordingLevel recording, Duration limit) {
    Duration cappedLimit = limit.compareTo(RunSettings.LIMIT) < 0 ? limit : RunSettings.LIMIT;
    TraceLevel traces =
        setup.monitorMode(task) == MonitorMode.STRICT ? TraceLevel.MONITORS_ONLY : TraceLevel.NONE;
    RunSettings settings =
        new RunSettings(seed, Set.of(), traces, ProcessMode.NONE, cappedLimit)
            .with(task.rules())
            .with(setup.script(task.test()));
    long begin = cpuNanos();
    Attempt attempt = attempt(settings, options().with(allowed, recording));
    Simulation.Outcome run = attempt.outcome;
    long switches = effectiveSwitches(run.switches(), cpuNanos() - begin);
    // The key omits the details after a semicolon, which differ between similar failures.
    Optional<String> key =
        attempt.thrown.map(
            thrown -> StringUtils.substringBefore(FailureText.of(thrown).groupingKey(), ";"));
    return new FailureMinimizer.Result(
        key, run.virtualTime(), switches, run.injections(), run.untimedWork());
  }

  /** A run's cost in thread switches, or its CPU time converted to switches if that is more. */
  static long effectiveSwitches(long switches, long cpuNanos) {
    return Math.max(switches, cpuNanos / SLOW_SWITCH_NANOS);
  }

  /** The CPU time of this thread, which runs all simulated threads. */
  static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }
}
