package labkit.runner.workers;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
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
import java.util.stream.Stream;
import labkit.Rules;
import labkit.TestName;
import labkit.events.Notice;
import labkit.events.Plurals;
import labkit.events.Violation;
import labkit.events.WorkDone;
import labkit.runner.execution.Failure;
import labkit.script.Scenario;
import labkit.script.ScriptFile;
import labkit.simulator.StallPoint;
import labkit.simulator.ThreadStall;
import org.apache.commons.text.WordUtils;
import org.jspecify.annotations.Nullable;

/**
 * One test of {@code make explore}: runs its scenarios, simplest first, and then reruns some of
 * them with a thread stalled at each point in turn. Every scenario has a fixed seed, so the task's
 * own seed does not matter, and the same code always gets the same result.
 */
final class Exploration {

  /** A solution that fails this often has enough to fix, and failing runs are the slow ones. */
  private static final int MAX_FAILED_RUNS = 10;

  private static final int MAX_FAILURES_SHOWN = 3;
  private static final int MAX_NOTICES_SHOWN = 3;

  /** A few runs are unreachable by chance. A larger share of them needs an explanation. */
  private static final double NOTABLE_UNREACHABLE_SHARE = 0.25;

  /** With a smaller share of its scenarios reached, a test says too little to count as passed. */
  private static final double MIN_REACHED_SHARE = 0.25;

  /** Extra stall points are many, so the scenarios that reach one take turns at trying it. */
  private static final int SCENARIOS_PER_EXTRA_STALL = 3;

  private static final int LINE_WIDTH = 104;
  private static final String INDENT = "    ";

  /**
   * What one script did.
   *
   * @param violations what the monitors saw before any fault injection
   * @param lastLine the last line that it reached
   * @param wasAttacked whether it passed at first, and was rerun with targeted fault injection
   */
  record Trial(
      TaskResult result,
      ThreadStall.Summary stalls,
      List<Violation> violations,
      int lastLine,
      boolean wasAttacked) {}

  /** The first run that had a kind of notice, and how many runs had it. */
  private record Noticed(Notice first, String replay, int runs) {

    Noticed plus(Noticed later) {
      return new Noticed(first, replay, runs + later.runs);
    }

    Stream<String> lines() {
      return Stream.of(
          "%s in %s: %s"
              .formatted(first.level().label(), Plurals.of(runs, "run", "runs"), first.text()),
          INDENT + "replay: " + replay);
    }
  }

  private final Task task;
  private final List<Scenario> scenarios;
  private final Rules rules;
  private final Function<Task, Trial> runner;
  private final Consumer<String> progress;

  private final SequencedMap<String, Failure> distinctFailures = new LinkedHashMap<>();
  private final Map<String, Noticed> noticesByKind = new LinkedHashMap<>();
  private final Map<String, Noticed> obstaclesByKind = new LinkedHashMap<>();
  private final Map<String, Noticed> violationsByKind = new LinkedHashMap<>();
  private final Map<String, Integer> scenariosByExtraPlace = new HashMap<>();
  private final Set<String> symptoms = new HashSet<>();
  private final Set<String> stalledPlaces = new HashSet<>();
  private int planned;
  private int passed;
  private int unreachable;
  private int unreachableScenarios;
  private int failed;
  private long nanos;
  private long hash;
  private WorkDone work = WorkDone.NONE;
  private volatile @Nullable Task running;

  Exploration(
      Task task,
      List<Scenario> scenarios,
      Function<Task, Trial> runner,
      Consumer<String> progress) {
    this.task = task;
    this.scenarios = scenarios;
    rules = task.rules();
    this.runner = runner;
    this.progress = progress;
    planned = scenarios.size();
  }

  TaskResult run() {
    Deque<Runnable> queue = new ArrayDeque<>();
    for (Scenario scenario : scenarios) {
      queue.add(() -> {
        Trial trial = run(scenario, Scenario.NO_STALL);
        List<StallPoint> points =
            trial.result.isFailure() ? List.of() : worthTrying(scenario, trial.stalls.points());
        planned += points.size();
        for (StallPoint point : points) {
          queue.add(() -> {
            if (run(scenario, point.number()).stalls.stall().isPresent()) {
              stalledPlaces.add(point.place());
            }
          });
        }
      });
    }
    while (!queue.isEmpty() && failed < MAX_FAILED_RUNS) {
      queue.remove().run();
    }
    return result();
  }

  private List<StallPoint> worthTrying(Scenario scenario, List<StallPoint> points) {
    if (rules == Rules.V1_2_0) {
      return points.stream().filter(point -> point.kind() != StallPoint.Kind.EXTRA).toList();
    }
    boolean triesAllThreads = rules.isAtLeast(Rules.V1_4_0);
    // The same place can fare differently on a leader and on a follower.
    String servers = triesAllThreads ? scenario.stalledServers() + " " : "";
    points.stream()
        .filter(point -> point.kind() == StallPoint.Kind.EXTRA)
        .map(point -> servers + point.place())
        .distinct()
        .forEach(place -> scenariosByExtraPlace.merge(place, 1, Integer::sum));
    return points.stream()
        .filter(point -> triesAllThreads || point.number() < StallPoint.FIRST_SIBLING)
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

  private Trial run(Scenario scenario, int stallPoint) {
    ScriptFile script = scenario.script(stallPoint);
    TestName name = new TestName(script.testName(), TestName.Kind.EXPLORATION, scenario.part());
    Task next =
        new Task(task.number(), name, scenario.number(), task.rules(), task.replay(), script);
    running = next;
    Trial trial = runner.apply(next);
    TaskResult result = trial.result;
    boolean hasStalled = trial.stalls.stall().isPresent();
    if (result.isFailure()) {
      failed++;
      Failure failure = describe(next, trial);
      if (symptoms.add(Failure.groupingKey(failure.reason()))) {
        distinctFailures.putIfAbsent(failure.groupingKey(), failure);
      }
    } else if (result.kind() == TaskResult.Kind.PASSED
        && (hasStalled || stallPoint == Scenario.NO_STALL)) {
      passed++;
    } else {
      unreachable++;
      unreachableScenarios += stallPoint == Scenario.NO_STALL ? 1 : 0;
    }
    if (!result.isFailure()) {
      collectNotices(scenario, trial, next.replay().forScript(script.name(), next.seed()));
    }
    nanos += result.nanos();
    hash = 31 * hash + Objects.hashCode(result.hash());
    work =
        new WorkDone(
            work.rpcs() + result.work().rpcs(), work.operations() + result.work().operations());
    progress.accept("%s %d/%d".formatted(task.test(), passed + unreachable + failed, planned));
    return trial;
  }

  private void collectNotices(Scenario scenario, Trial trial, String replay) {
    String obstacle = trial.result.skipReason();
    if (obstacle != null) {
      Notice gap = Notice.warning("unreachable: " + obstacle).about(Notice.Subject.COVERAGE);
      count(obstaclesByKind, gap, replay);
    }
    boolean mustPersist = TestName.requiresPersistence(scenario.part());
    Optional<String> violation =
        trial.violations.stream()
            .filter(it -> it.isSure() && (mustPersist || !it.isAboutPersistence()))
            .map(Violation::headline)
            .findFirst();
    if (violation.isPresent()) {
      String outcome =
          trial.wasAttacked
              ? "targeted fault injection did not turn this into a failure"
              : "this violation did not fail the run";
      Notice warning = Notice.warning(violation.get() + ", but " + outcome);
      count(violationsByKind, warning.about(Notice.Subject.VIOLATION), replay);
    }
    Set<String> kinds = new HashSet<>();
    for (Notice notice : trial.result.warnings()) {
      boolean repeatsViolation = violation.filter(notice.text()::startsWith).isPresent();
      if (!repeatsViolation && kinds.add(Failure.groupingKey(notice.line()))) {
        count(noticesByKind, notice, replay);
      }
    }
  }

  private static void count(Map<String, Noticed> byKind, Notice notice, String replay) {
    byKind.merge(Failure.groupingKey(notice.line()), new Noticed(notice, replay, 1), Noticed::plus);
  }

  /** Warnings come first, so that no number of notes can hide one. */
  private static Stream<Noticed> mostFrequent(Map<String, Noticed> byKind) {
    return byKind.values().stream()
        .sorted(
            Comparator.comparing((Noticed it) -> it.first.level())
                .thenComparing(Noticed::runs, Comparator.reverseOrder()))
        .limit(MAX_NOTICES_SHOWN);
  }

  /** Adds the running scenario to the result of a worker that has to exit. */
  TaskResult abort(Trial trial) {
    Task current = running;
    return current == null
        ? trial.result
        : TaskResult.workerExited(task.number(), describe(current, trial));
  }

  private static Failure describe(Task run, Trial trial) {
    Failure failure = trial.result.requireFailure();
    ScriptFile script = Objects.requireNonNull(run.script());
    List<String> lines = new ArrayList<>(List.of(failure.lines().getFirst().strip()));
    if (!failure.firstViolation().isEmpty()) {
      lines.add(INDENT + failure.firstViolation());
    }
    String sentences =
        String.join(" ", Scenario.sentences(script, trial.lastLine))
            + (trial.wasAttacked ? " Targeted fault injection takes over at a violation." : "");
    if (!sentences.isEmpty()) {
      (INDENT + "scenario: " + WordUtils.wrap(sentences, LINE_WIDTH, "\n" + INDENT + "  ", false))
          .lines()
          .forEach(lines::add);
    }
    trial.stalls.stall().ifPresent(stall -> lines.add(INDENT + "stall: " + stall));
    lines.add(INDENT + "replay: " + run.replay().forScript(script.name(), run.seed()));
    return failure.withLines(lines);
  }

  private TaskResult result() {
    int reached = scenarios.size() - unreachableScenarios;
    boolean isConclusive =
        rules == Rules.V1_2_0 ? passed > 0 : reached >= MIN_REACHED_SHARE * scenarios.size();
    TaskResult.Kind kind =
        failed > 0
            ? TaskResult.Kind.FAILED
            : isConclusive ? TaskResult.Kind.PASSED : TaskResult.Kind.SKIPPED;
    List<String> lines =
        distinctFailures.values().stream()
            .limit(MAX_FAILURES_SHOWN)
            .flatMap(it -> it.lines().stream())
            .toList();
    boolean hasGaps =
        unreachable > NOTABLE_UNREACHABLE_SHARE * planned
            || unreachableScenarios > NOTABLE_UNREACHABLE_SHARE * scenarios.size();
    List<Noticed> notices =
        Stream.of(
                violationsByKind,
                hasGaps ? obstaclesByKind : Map.<String, Noticed>of(),
                noticesByKind)
            .flatMap(Exploration::mostFrequent)
            .toList();
    String skipReason =
        kind == TaskResult.Kind.SKIPPED
            ? "%s of its %s could be set up"
                .formatted(
                    reached == 0 ? "none" : "only " + reached,
                    Plurals.of(scenarios.size(), "scenario", "scenarios"))
            : null;
    List<String> notes =
        Stream.of(
                Stream.of(coverage()),
                Stream.ofNullable(skipReason).map(reason -> "skipped: " + reason),
                notices.stream().flatMap(Noticed::lines))
            .flatMap(Function.identity())
            .toList();
    return new TaskResult(
        task.number(),
        kind,
        skipReason,
        failed > 0 ? distinctFailures.firstEntry().getValue().withLines(lines) : null,
        nanos,
        Long.toHexString(hash),
        notices.stream().map(Noticed::first).toList(),
        work,
        TaskResult.Details.ofNotes(notes));
  }

  private String coverage() {
    int notRun = planned - passed - unreachable - failed;
    int stalls = planned - scenarios.size();
    return Plurals.of(scenarios.size(), "scenario", "scenarios")
        + (stalls > 0 ? ", " + Plurals.of(stalls, "stall", "stalls") : "")
        + (stalls > 0 && notRun == 0
            ? " at " + Plurals.of(stalledPlaces.size(), "place", "places")
            : "")
        + ": "
        + passed
        + " passed"
        + (unreachable > 0 ? ", " + unreachable + " unreachable" : "")
        + (failed > 0 ? ", " + failed + " FAILED" : "")
        + (notRun > 0 ? ", " + notRun + " not run" : "");
  }
}
