package labkit.runner.workers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import labkit.events.Notice;
import labkit.events.WorkDone;
import labkit.runner.execution.Failure;
import labkit.runner.workers.TaskResult.Kind;
import labkit.script.ChoiceTable;
import labkit.script.Scenario;
import labkit.simulator.ThreadStall;
import org.junit.jupiter.api.Test;

class ExplorationTest {

  private static final Task TASK =
      new Task(
          7,
          "TestExploreSample4A",
          99,
          new ReplayLine("rsm1", "rsm.ScriptTest", List.of("SIM=1"), "-run X"));
  private static final List<Scenario> SCENARIOS =
      ChoiceTable.parse("table sample 4A\nWhich?\n* First. => heal\n- Second. => heal")
          .getFirst()
          .scenarios();

  /** Explores two scenarios, of which the first has this many stall points. */
  private static TaskResult explore(int points, Function<String, Kind> verdict) {
    Function<Task, Exploration.Trial> runner =
        task -> {
          Kind kind = verdict.apply(task.test());
          Failure failure = kind == Kind.FAILED ? Failure.of(Failure.Kind.FATAL, "broken") : null;
          ThreadStall.Summary stalls =
              new ThreadStall.Summary(
                  Collections.nCopies(task.seed() == 1 ? points : 0, "Rsm.java:1"),
                  Optional.of("held at Rsm.java:1").filter(_ -> task.test().contains("stall")));
          return new Exploration.Trial(
              TaskResult.of(task.number(), kind, null, failure, 1), stalls, 9, false);
        };
    return new Exploration(TASK, SCENARIOS, runner, _ -> {}).run();
  }

  @Test
  void countsUnreachableRunsApartFromPasses() {
    TaskResult result = explore(3, name -> name.endsWith("2") ? Kind.SKIPPED : Kind.PASSED);
    assertThat(result.kind()).isEqualTo(Kind.PASSED);
    assertThat(result.details().notes())
        .containsExactly("2 scenarios, 3 stalls at 1 place: 3 passed, 2 unreachable");
  }

  @Test
  void reportsEachKindOfNoteOnceWithItsFirstRun() {
    Function<Task, Exploration.Trial> runner =
        task -> {
          Notice note = Notice.note("gave up after " + task.seed() + " s");
          TaskResult result =
              new TaskResult(
                  task.number(),
                  task.seed() == 1 ? Kind.PASSED : Kind.SKIPPED,
                  null,
                  null,
                  1,
                  null,
                  List.of(note, note),
                  WorkDone.NONE,
                  TaskResult.Details.NONE);
          return new Exploration.Trial(
              result, new ThreadStall.Summary(List.of(), Optional.empty()), 9, false);
        };
    TaskResult result = new Exploration(TASK, SCENARIOS, runner, _ -> {}).run();

    assertThat(result.kind()).isEqualTo(Kind.PASSED);
    assertThat(result.warnings()).containsExactly(Notice.note("gave up after 1 s"));
    assertThat(result.details().notes())
        .endsWith(
            "note in 2 runs: gave up after 1 s", "    replay: make SCRIPT=sample-1 SEED=1 rsm1");
  }

  @Test
  void saysWhyIfManyRunsAreUnreachable() {
    Function<Task, Exploration.Trial> runner =
        task ->
            new Exploration.Trial(
                task.seed() == 1
                    ? TaskResult.of(task.number(), Kind.PASSED, null, null, 1)
                    : TaskResult.of(task.number(), Kind.SKIPPED, "could not elect S1", null, 1),
                new ThreadStall.Summary(List.of(), Optional.empty()),
                9,
                false);

    assertThat(new Exploration(TASK, SCENARIOS, runner, _ -> {}).run().details().notes())
        .contains("note in 1 run: could not elect S1");
  }

  @Test
  void doesNotPassIfNothingIsReachable() {
    assertThat(explore(0, _ -> Kind.SKIPPED).kind()).isEqualTo(Kind.SKIPPED);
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
    assertThat(result.details().notes())
        .containsExactly("2 scenarios, 30 stalls: 2 passed, 10 FAILED, 20 not run");
    assertThat(result.requireFailure().lines()).contains("    stall: held at Rsm.java:1");
  }
}
