package labkit.verdict;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import labkit.TestName;
import labkit.events.Plurals;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.events.Violation;
import labkit.events.WorkDone;
import labkit.execution.Failure;
import labkit.script.Scenario;
import labkit.script.ScriptFile;
import labkit.simulator.StallPoint;
import labkit.verdict.ExplorationNotices.Noticed;
import labkit.verdict.Search.Scope;
import org.jspecify.annotations.Nullable;

/**
 * One test of {@code make explore}: runs its scenarios, simplest first, and then reruns some of
 * them with a thread stalled at each point in turn. Every scenario has a fixed seed, so the task's
 * own seed does not matter, and the same code always gets the same result.
 */
public final class Exploration {

  /** A solution that fails this often has enough to fix, and failing runs are the slow ones. */
  private static final int MAX_FAILED_RUNS = 10;

  private static final int MAX_FAILURES_SHOWN = 3;

  /** Together they take about as long as a torture test. */
  private static final int FIRST_SCENARIOS = 10;

  /** A few runs are unreachable by chance. A larger share of them needs an explanation. */
  private static final double NOTABLE_UNREACHABLE_SHARE = 0.25;

  /** The same for scenarios, which the reference solutions reach with very few exceptions. */
  private static final double NOTABLE_UNREACHABLE_SCENARIO_SHARE = 0.05;

  /** With a smaller share of its scenarios reached, a test says too little to count as passed. */
  private static final double MIN_REACHED_SHARE = 0.25;

  /** Extra stall points are many, so the scenarios that reach one take turns at trying it. */
  private static final int SCENARIOS_PER_EXTRA_STALL = 3;

  /**
   * Says that a run has finished.
   *
   * @param planned the runs that have been added to the plan since the previous step
   * @param forOwner null unless the search helps another worker, and the run has not failed
   */
  public record Step(
      String activity,
      double shareDone,
      Search.Run finished,
      List<Search.Run> planned,
      @Nullable ExploredRun forOwner) {}

  private record Attempt(Task task, Search.Run run) {}

  private final Task task;
  private final List<Scenario> scenarios;
  private final Function<Task, Trial> runner;
  private final Consumer<Step> progress;
  private final Supplier<List<ExploredRun>> inbox;

  private final SequencedMap<String, Failure> distinctFailures = new LinkedHashMap<>();
  private final ExplorationNotices allNotices = new ExplorationNotices();
  private final Map<String, Integer> scenariosByExtraPlace = new HashMap<>();
  private final Set<String> symptoms = new HashSet<>();
  private final Map<Search.Run, ExploredRun> fromHelpers = new HashMap<>();
  private final List<Search.Run> plan = new ArrayList<>(); // of a whole exploration, so far
  private int announced; // a prefix of the plan
  private int passed;
  private int undecided;
  private int unreachable;
  private int unreachableScenarios;
  private int failed;
  private long nanos;
  private long hash;
  private WorkDone work = WorkDone.NONE;
  private volatile @Nullable Attempt running;

  /** The failed run's result, unless the search is thorough and goes on after it. */
  private @Nullable TaskResult verdict;

  /** Before each run, it asks {@code inbox} for the runs that helpers have made meanwhile. */
  public Exploration(
      Task task,
      List<Scenario> scenarios,
      Function<Task, Trial> runner,
      Consumer<Step> progress,
      Supplier<List<ExploredRun>> inbox) {
    this.task = task;
    this.scenarios = scenarios;
    this.runner = runner;
    this.progress = progress;
    this.inbox = inbox;
  }

  public TaskResult run() {
    return switch (task.search().scope()) {
      case THOROUGH, UNTIL_FAILURE -> runAll();
      case FIRST_SCENARIOS ->
          runUntilFailure(scenarios.stream().limit(FIRST_SCENARIOS).map(Exploration::withoutStall));
      case AROUND_SUSPECT -> runAround(task.search().runs().getFirst());
      case SUSPECT -> runOnly(task.search().runs().getFirst());
      case HELP -> runUntilFailure(task.search().runs().stream());
    };
  }

  private TaskResult runAll() {
    scenarios.stream().map(Exploration::withoutStall).forEach(plan::add);
    for (int i = 0; i < plan.size() && failed < MAX_FAILED_RUNS && verdict == null; i++) {
      ExploredRun run = run(plan.get(i));
      int number = run.id().scenario();
      if (i < scenarios.size() && !run.result().isFailure()) {
        worthTrying(scenarios.get(i), run.points())
            .forEach(point -> plan.add(new Search.Run(number, point.number())));
      }
    }
    return verdict == null ? result() : verdict;
  }

  private static Search.Run withoutStall(Scenario scenario) {
    return new Search.Run(scenario.number(), Scenario.NO_STALL);
  }

  private TaskResult runUntilFailure(Stream<Search.Run> runs) {
    runs.forEach(this::runUnlessFailed);
    return verdict == null ? result() : verdict;
  }

  /** Passes only if the suspect's scenario could be set up. */
  private TaskResult runAround(Search.Run suspect) {
    // Whether a scenario tries an extra point depends on all the scenarios before it.
    boolean triesExtra = suspect.stallPoint() >= StallPoint.FIRST_EXTRA;
    for (Scenario scenario : scenarios) {
      boolean isSuspect = scenario.number() == suspect.scenario();
      if (verdict == null && (isSuspect || triesExtra)) {
        ExploredRun run = run(withoutStall(scenario));
        List<StallPoint> points = worthTrying(scenario, run.points());
        if (isSuspect) {
          points.stream()
              .filter(point -> triesExtra || point.kind() != StallPoint.Kind.EXTRA)
              .map(StallPoint::number)
              .sorted(Comparator.comparingInt(point -> Math.abs(point - suspect.stallPoint())))
              .forEach(point -> runUnlessFailed(new Search.Run(scenario.number(), point)));
          return verdict == null ? run.result() : verdict;
        }
      }
    }
    return verdict == null ? noSuchScenario() : verdict;
  }

  private void runUnlessFailed(Search.Run id) {
    if (verdict == null) {
      run(id);
    }
  }

  private TaskResult runOnly(Search.Run suspect) {
    return scenarioOf(suspect).isPresent() ? run(suspect).result() : noSuchScenario();
  }

  private Optional<Scenario> scenarioOf(Search.Run id) {
    return scenarios.stream().filter(it -> it.number() == id.scenario()).findFirst();
  }

  private TaskResult noSuchScenario() {
    return TaskResult.of(task.number(), TaskResult.Kind.SKIPPED, "no such scenario", null, 0);
  }

  private List<StallPoint> worthTrying(Scenario scenario, List<StallPoint> points) {
    // The same place can fare differently on a leader and on a follower.
    String servers = scenario.stalledServers() + " ";
    points.stream()
        .filter(point -> point.kind() == StallPoint.Kind.EXTRA)
        .map(point -> servers + point.place())
        .distinct()
        .forEach(place -> scenariosByExtraPlace.merge(place, 1, Integer::sum));
    return points.stream()
        .filter(point ->
            switch (point.kind()) {
              case BASIC -> true;
              case REDUNDANT -> false;
              case EXTRA ->
                  scenariosByExtraPlace.getOrDefault(servers + point.place(), 0)
                          % SCENARIOS_PER_EXTRA_STALL
                      == 1;
            })
        .toList();
  }

  /** Adds a run to the result, and makes it unless a helper has. */
  private ExploredRun run(Search.Run id) {
    Scenario scenario = scenarioOf(id).orElseThrow();
    ScriptFile script = scenario.script(id.stallPoint());
    inbox.get().forEach(it -> fromHelpers.put(it.id(), it));
    ExploredRun run =
        Objects.requireNonNullElseGet(fromHelpers.remove(id), () -> make(id, scenario, script));
    TaskResult result = run.result();
    if (!result.isFailure()) {
      boolean isStalled = id.stallPoint() != Scenario.NO_STALL;
      if (result.kind() == TaskResult.Kind.UNDECIDED) {
        undecided++;
      } else if (result.kind() == TaskResult.Kind.PASSED && (run.hasStalled() || !isStalled)) {
        passed++;
      } else {
        unreachable++;
        unreachableScenarios += isStalled ? 0 : 1;
      }
      allNotices.collect(script.name(), run);
    }
    nanos += result.nanos();
    hash = 31 * hash + Objects.hashCode(result.hash());
    work = work.plus(result.work());
    announce(run);
    return run;
  }

  private void announce(ExploredRun run) {
    int done = Math.min(passed + undecided + unreachable + failed + fromHelpers.size(), planned());
    boolean isForOwner = task.search().scope() == Scope.HELP && !run.result().isFailure();
    progress.accept(
        new Step(
            "%s %d/%d".formatted(task.test(), done, planned()),
            (double) done / planned(),
            run.id(),
            List.copyOf(plan.subList(announced, plan.size())),
            isForOwner ? run : null));
    announced = plan.size();
  }

  private int planned() {
    return Math.max(scenarios.size(), plan.size());
  }

  private ExploredRun make(Search.Run id, Scenario scenario, ScriptFile script) {
    TestName name = new TestName(script.testName(), TestName.Kind.EXPLORATION, scenario.part());
    Task next =
        new Task(task.number(), name, scenario.number(), task.replay(), script, Search.THOROUGH);
    Attempt attempt = new Attempt(next, id);
    running = attempt;
    Trial trial = runner.apply(next);
    TaskResult result = trial.result();
    if (result.isFailure() && task.search().scope() != Scope.THOROUGH) {
      verdict = asVerdict(attempt, trial);
    } else if (result.isFailure()) {
      failed++;
      Failure failure = describe(next, trial);
      if (symptoms.add(Failure.groupingKey(failure.reason()))) {
        distinctFailures.putIfAbsent(failure.groupingKey(), failure);
      }
    }
    return new ExploredRun(
        id,
        result,
        trial.stalls().points(),
        trial.stalls().stall().isPresent(),
        ExplorationNotices.notable(
                trial.violations(), TestName.requiresPersistence(scenario.part()))
            .map(Violation::headline)
            .orElse(null),
        trial.wasAttacked());
  }

  /** Adds the running scenario to the result of a worker that has to exit. */
  public TaskResult abort(Trial trial) {
    Attempt current = running;
    if (current == null) {
      return trial.result();
    }
    return task.search().scope() == Scope.THOROUGH
        ? TaskResult.workerExited(task.number(), describe(current.task, trial))
        : asVerdict(current, trial);
  }

  private static TaskResult asVerdict(Attempt attempt, Trial trial) {
    return trial
        .result()
        .withScenario(
            new FailedScenario(
                attempt.run, sentencesOf(attempt.task, trial), scriptOf(attempt.task)));
  }

  private static String sentencesOf(Task run, Trial trial) {
    return String.join(
            " ", Scenario.sentences(Objects.requireNonNull(run.script()), trial.lastLine()))
        + (trial.wasAttacked()
            ? " Once an invariant is violated, more faults try to expose the damage."
            : "");
  }

  private static String scriptOf(Task run) {
    return Objects.requireNonNull(run.script()).name();
  }

  private static Failure describe(Task run, Trial trial) {
    Failure failure = trial.result().requireFailure();
    String message = failure.report().only(Role.MESSAGE).lines().getFirst().text();
    List<String> violation =
        failure.firstViolation().isEmpty() ? List.of() : List.of(failure.violationTitle());
    List<String> triggers = new ArrayList<>();
    String sentences = sentencesOf(run, trial);
    if (!sentences.isEmpty()) {
      triggers.add("scenario: " + sentences);
    }
    trial.stalls().stall().ifPresent(stall -> triggers.add("stall: " + stall));
    return failure.with(
        Report.of(Role.MESSAGE, 0, message)
            .plus(Report.of(Role.DIAGNOSIS, Report.INDENT, violation))
            .plus(Report.of(Role.TRIGGER, Report.INDENT, triggers))
            .plus(Report.replay(Report.INDENT, run.replay().forScenario(scriptOf(run)))));
  }

  private TaskResult result() {
    int reached = scenarios.size() - unreachableScenarios;
    TaskResult.Kind kind = kind(reached);
    Report failures =
        distinctFailures.values().stream()
            .limit(MAX_FAILURES_SHOWN)
            .map(Failure::report)
            .reduce(Report.EMPTY, Report::plus);
    boolean hasGaps =
        unreachable > NOTABLE_UNREACHABLE_SHARE * planned()
            || unreachableScenarios > NOTABLE_UNREACHABLE_SCENARIO_SHARE * scenarios.size();
    List<Noticed> notices = allNotices.toShow(hasGaps);
    String skipReason =
        kind == TaskResult.Kind.SKIPPED
            ? "%s of its %s could be set up"
                .formatted(
                    reached == 0 ? "none" : "only " + reached,
                    Plurals.of(scenarios.size(), "scenario", "scenarios"))
            : null;
    Report notes = Report.of(Role.COVERAGE, 0, coverage());
    if (skipReason != null) {
      notes = notes.plus(Role.NOTE, 0, "skipped: " + skipReason);
    }
    for (Noticed noticed : notices) {
      notes =
          notes
              .plus(Role.NOTE, 0, noticed.line())
              .plus(
                  Report.replay(
                      Report.INDENT,
                      task.replay().forNote(task.seed(), noticed.first().scenario())));
    }
    return new TaskResult(
        task.number(),
        kind,
        skipReason,
        failed > 0 ? distinctFailures.firstEntry().getValue().with(failures) : null,
        nanos,
        Long.toHexString(hash),
        notices.stream().map(Noticed::first).toList(),
        work,
        new TaskResult.Details(notes, null));
  }

  private TaskResult.Kind kind(int reachedScenarios) {
    if (failed > 0) {
      return TaskResult.Kind.FAILED;
    }
    if (undecided > 0) {
      return TaskResult.Kind.UNDECIDED;
    }
    boolean isConclusive = reachedScenarios >= MIN_REACHED_SHARE * scenarios.size();
    return isConclusive ? TaskResult.Kind.PASSED : TaskResult.Kind.SKIPPED;
  }

  private String coverage() {
    int notRun = planned() - passed - undecided - unreachable - failed;
    int stalls = planned() - scenarios.size();
    return Plurals.of(scenarios.size(), "scenario", "scenarios")
        + (stalls > 0
            ? ", " + Plurals.of(stalls, "rerun", "reruns") + " with a stalled thread"
            : "")
        + ": "
        + passed
        + " passed"
        + (undecided > 0 ? ", " + undecided + " undecided" : "")
        + (unreachable > 0 ? ", " + unreachable + " skipped" : "")
        + (failed > 0 ? ", " + failed + " FAILED" : "")
        + (notRun > 0 ? ", " + notRun + " not run" : "");
  }
}
