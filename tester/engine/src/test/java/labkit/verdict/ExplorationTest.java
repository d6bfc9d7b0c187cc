package labkit.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.events.Notice;
import labkit.events.Violation;
import labkit.events.WorkDone;
import labkit.execution.Failure;
import labkit.script.ChoiceTable;
import labkit.simulator.StallPoint;
import labkit.simulator.ThreadStall;
import labkit.verdict.TaskResult.Kind;
import org.junit.jupiter.api.Test;

class ExplorationTest {

  private static final Task TASK =
      new Task(7, "TestExploreSample4A", 99, ReplayLine.of("rsm1", "X").with("SIM=1"));

  private static TaskResult explore(int scenarios, Task task, Function<Task, Trial> runner) {
    return explore(scenarios, task, runner, new ArrayList<>());
  }

  /** A helper adds its runs to the list, and any other search takes them from there. */
  private static TaskResult explore(
      int scenarios, Task task, Function<Task, Trial> runner, List<ExploredRun> shared) {
    boolean isHelper = task.search().scope() == Search.Scope.HELP;
    String table =
        "table sample 4A\nWhich?\n* First. => heal" + "\n* Second. => heal".repeat(scenarios - 1);
    return new Exploration(
            task,
            ChoiceTable.scenarios(ChoiceTable.parse(table)),
            runner,
            step -> Optional.ofNullable(step.forOwner()).ifPresent(shared::add),
            () -> {
              List<ExploredRun> taken = isHelper ? List.of() : List.copyOf(shared);
              shared.removeAll(taken);
              return taken;
            })
        .run();
  }

  /** Explores two scenarios, of which the first has this many stall points. */
  private static TaskResult explore(int points, Function<String, Kind> verdict) {
    return explore(
        2,
        TASK,
        task ->
            trial(
                task,
                verdict.apply(task.test()),
                IntStream.rangeClosed(1, task.seed() == 1 ? points : 0)
                    .mapToObj(number -> new StallPoint(number, StallPoint.Kind.BASIC, "Rsm.java:1"))
                    .toList()));
  }

  private static Trial trial(Task task, Kind kind, List<StallPoint> points) {
    Failure failure = kind == Kind.FAILED ? Failure.of(Failure.Kind.FATAL, "broken") : null;
    String obstacle = kind == Kind.SKIPPED ? "could not elect S1" : null;
    Optional<String> stall =
        Optional.of("held at Rsm.java:1").filter(_ -> task.test().contains("stall"));
    return new Trial(
        TaskResult.of(task.number(), kind, obstacle, failure, 1),
        new ThreadStall.Summary(points, stall),
        List.of(),
        9,
        false);
  }

  @Test
  void oneUndecidedRunLeavesTheExplorationUndecided() {
    Trial undecided =
        new Trial(
            resultWith(Kind.UNDECIDED, List.of(Notice.undecided("a check crashed"))),
            ThreadStall.Summary.NONE,
            List.of(),
            9,
            false);

    TaskResult result =
        explore(
            3, TASK, task -> task.seed() == 2 ? undecided : trial(task, Kind.PASSED, List.of()));

    assertThat(result.kind()).isEqualTo(Kind.UNDECIDED);
    assertThat(result.whyUndecided()).contains("a check crashed");
    assertThat(result.report().text()).contains("3 scenarios: 2 passed, 1 undecided");
  }

  private static TaskResult passedWith(List<Notice> notices) {
    return resultWith(Kind.PASSED, notices);
  }

  private static TaskResult resultWith(Kind kind, List<Notice> notices) {
    return new TaskResult(
        7, kind, null, null, 1, null, notices, WorkDone.NONE, TaskResult.Details.NONE);
  }

  /**
   * The runs of a search in which each of four scenarios has three basic points and an extra one.
   */
  private static List<String> runsOf(Search search, String failing) {
    List<StallPoint> points =
        Stream.concat(
                IntStream.rangeClosed(1, 3)
                    .mapToObj(n -> new StallPoint(n, StallPoint.Kind.BASIC, "Rsm.java:1")),
                Stream.of(new StallPoint(1001, StallPoint.Kind.EXTRA, "Rsm.java:2")))
            .toList();
    List<String> runs = new ArrayList<>();
    TaskResult result =
        explore(
            4,
            TASK.searching(search),
            task -> {
              String name =
                  Objects.requireNonNull(task.script())
                      .name()
                      .replace("sample-", "")
                      .replace("-stall-", ":");
              runs.add(name);
              return trial(task, name.equals(failing) ? Kind.FAILED : Kind.PASSED, points);
            });
    assertThat(result.isFailure()).isEqualTo(runs.contains(failing));
    return runs;
  }

  @Test
  void aVerdictNeedsOnlyTheFirstFailure() {
    assertThat(runsOf(Search.UNTIL_FAILURE, "1:2"))
        .containsExactly("1", "2", "3", "4", "1:1", "1:2");

    TaskResult result =
        explore(
            2, TASK.searching(Search.UNTIL_FAILURE), task -> trial(task, Kind.FAILED, List.of()));
    assertThat(result.details().scenario())
        .isEqualTo(new FailedScenario(new Search.Run(1, 0), "First.", "sample-1"));
  }

  @Test
  void theFirstScenariosFailAsTheWholeExplorationWould() {
    Function<Task, Trial> runner =
        task -> trial(task, task.seed() % 7 == 0 ? Kind.FAILED : Kind.PASSED, List.of());

    assertThat(runsOf(Search.FIRST_SCENARIOS, "1:1")).containsExactly("1", "2", "3", "4");
    assertThat(explore(20, TASK.searching(Search.FIRST_SCENARIOS), runner))
        .matches(TaskResult::isFailure)
        .isEqualTo(explore(20, TASK.searching(Search.UNTIL_FAILURE), runner));
  }

  @Test
  void triesASuspectBeforeItsScenariosOtherStalls() {
    Search search = Search.around(new Search.Run(4, 3));

    assertThat(runsOf(search, "4:3")).containsExactly("4", "4:3");
    assertThat(runsOf(search, "4:1")).containsExactly("4", "4:3", "4:2", "4:1");
    assertThat(runsOf(Search.only(new Search.Run(4, 3)), "4:3")).containsExactly("4:3");
  }

  @Test
  void aSuspectAddsNoRunThatTheWholeExplorationWouldOmit() {
    List<String> all = runsOf(Search.THOROUGH, "none");

    assertThat(all).contains("4:1001").doesNotContain("2:1001");
    assertThat(runsOf(Search.around(new Search.Run(4, 1001)), "4:1001")).endsWith("4", "4:1001");
    for (int scenario = 1; scenario <= 5; scenario++) {
      for (int point : List.of(0, 2, 9, 1001)) {
        assertThat(all).containsAll(runsOf(Search.around(new Search.Run(scenario, point)), "none"));
      }
    }
  }

  @Test
  void helpSparesRunsButAddsNoneAndHandsOverNoFailure() {
    List<StallPoint> points = List.of(new StallPoint(1001, StallPoint.Kind.EXTRA, "Rsm.java:2"));
    List<String> runs = new ArrayList<>();
    Function<Task, Trial> runner =
        task -> {
          runs.add(task.test());
          return trial(
              task, task.test().equals("sample-3-stall-1001") ? Kind.FAILED : Kind.PASSED, points);
        };
    Task whole = TASK.searching(Search.UNTIL_FAILURE);
    TaskResult alone = explore(4, whole, runner);
    List<ExploredRun> shared = new ArrayList<>();
    List<Search.Run> claimed =
        List.of(
            new Search.Run(4, 1001),
            new Search.Run(2, 1001),
            new Search.Run(3, 0),
            new Search.Run(3, 1001));
    explore(4, TASK.searching(Search.helping(claimed)), runner, shared);
    runs.clear();

    assertThat(shared).extracting(ExploredRun::id).isEqualTo(claimed.subList(0, 3));
    assertThat(explore(4, whole, runner, shared)).isEqualTo(alone);
    assertThat(runs).containsExactly("sample-1", "sample-2", "sample-4", "sample-1-stall-1001");
  }

  @Test
  void countsUnreachableRunsApartFromPasses() {
    TaskResult result = explore(3, name -> name.endsWith("stall-2") ? Kind.SKIPPED : Kind.PASSED);
    assertThat(result.kind()).isEqualTo(Kind.PASSED);
    assertThat(result.details().report().text())
        .containsExactly("2 scenarios, 3 reruns with a stalled thread: 4 passed, 1 skipped");
  }

  @Test
  void reportsEachKindOfNoteOnceWithItsFirstRun() {
    TaskResult result =
        explore(
            2,
            TASK,
            task -> {
              Notice note = Notice.note("gave up after " + task.seed() + " s");
              return new Trial(
                  passedWith(List.of(note, note)), ThreadStall.Summary.NONE, List.of(), 9, false);
            });

    assertThat(result.kind()).isEqualTo(Kind.PASSED);
    assertThat(result.warnings()).containsExactly(Notice.note("gave up after 1 s").in("sample-1"));
    assertThat(result.details().report().text())
        .endsWith(
            "note in 2 runs: gave up after 1 s",
            "    replay: make SCRIPT=sample-1 SEED=1 VIS_ENABLE=always rsm1");
  }

  @Test
  void warnsOfAViolationThatFailedNoRun() {
    Violation violation =
        new Violation(
            0, 0, Violation.Certainty.SURE, "terms", "S0 goes back a term", "", List.of(0));
    TaskResult result =
        explore(
            2,
            TASK,
            task ->
                new Trial(
                    passedWith(List.of()),
                    ThreadStall.Summary.NONE,
                    task.seed() == 2 ? List.of(violation) : List.of(),
                    9,
                    false));

    assertThat(result.kind()).isEqualTo(Kind.PASSED);
    assertThat(result.warnings()).extracting(Notice::level).containsExactly(Notice.Level.WARNING);
    assertThat(result.details().report().text())
        .endsWith(
            "note in 1 run: S0 goes back a term, but this violation did not fail the run",
            "    replay: make SCRIPT=sample-2 SEED=2 VIS_ENABLE=always rsm1");
  }

  @Test
  void saysWhyIfManyScenariosAreUnreachableHoweverManyStallsPass() {
    TaskResult result = explore(30, name -> name.equals("sample-2") ? Kind.SKIPPED : Kind.PASSED);
    assertThat(result.details().report().text())
        .endsWith(
            "note in 1 run: skipped: could not elect S1",
            "    replay: make SCRIPT=sample-2 SEED=2 VIS_ENABLE=always rsm1");
  }

  @Test
  void doesNotPassIfNothingIsReachable() {
    assertThat(explore(0, _ -> Kind.SKIPPED).kind()).isEqualTo(Kind.SKIPPED);
  }

  @Test
  void isSkippedIfHardlyAnythingIsReachable() {
    Function<Task, Trial> runner =
        task -> trial(task, task.seed() == 1 ? Kind.PASSED : Kind.SKIPPED, List.of());

    assertThat(explore(5, TASK, runner).skipReason())
        .isEqualTo("only 1 of its 5 scenarios could be set up");
  }

  @Test
  void triesBasicStallsInEveryScenarioAndExtraOnesInSome() {
    assertThat(stallsTried())
        .containsExactly("1-2", "1-1001", "1-2001", "2-2", "3-2", "4-2", "4-1001", "4-2001");
  }

  /** The scenario and the point of each stall, if four scenarios have a point of each kind. */
  private static List<String> stallsTried() {
    List<StallPoint> points =
        List.of(
            new StallPoint(1, StallPoint.Kind.REDUNDANT, "Rsm.java:1"),
            new StallPoint(2, StallPoint.Kind.BASIC, "Rsm.java:2"),
            new StallPoint(StallPoint.FIRST_EXTRA, StallPoint.Kind.EXTRA, "Rsm.java:3"),
            new StallPoint(StallPoint.FIRST_SIBLING, StallPoint.Kind.EXTRA, "Rsm.java:3"));
    List<String> tried = new ArrayList<>();
    explore(
        4,
        TASK,
        task -> {
          if (task.test().contains("stall")) {
            tried.add(task.test().replaceAll("sample-|stall-", ""));
          }
          return trial(task, Kind.PASSED, points);
        });
    return tried;
  }

  @Test
  void showsTheSimplestRunOfEachFailure() {
    assertThat(
            explore(3, name -> name.equals("sample-1") ? Kind.PASSED : Kind.FAILED)
                .requireFailure()
                .lines())
        .containsExactly(
            "Fatal: broken",
            "    scenario: Second.",
            "    replay: make SCRIPT=sample-2 SEED=2 rsm1");
  }

  @Test
  void stopsAfterTenFailuresAndSaysWhatIsLeft() {
    TaskResult result = explore(30, name -> name.contains("stall") ? Kind.FAILED : Kind.PASSED);
    assertThat(result.details().report().text())
        .containsExactly(
            "2 scenarios, 30 reruns with a stalled thread: 2 passed, 10 FAILED, 20 not run");
    assertThat(result.requireFailure().lines()).contains("    stall: held at Rsm.java:1");
  }
}
