package labkit.grader.student;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import labkit.engine.MemoryBudget;
import labkit.engine.Pool;
import labkit.engine.Reply;
import labkit.engine.Runner;
import labkit.events.Notice;
import labkit.events.WorkDone;
import labkit.execution.Failure;
import labkit.grader.GradingSettings;
import labkit.grader.SampleSettings;
import labkit.grader.ScriptedMachine;
import labkit.grader.SubmissionGrader;
import labkit.grader.SubmissionRuns;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.submissions.Submission;
import labkit.runner.ProgressLine;
import labkit.sandbox.Isolation;
import labkit.script.ChoiceTable;
import labkit.script.Scenario;
import labkit.simulator.StallPoint;
import labkit.simulator.ThreadStall;
import labkit.verdict.Search.Scope;
import labkit.verdict.Task;
import labkit.verdict.TaskResult;
import labkit.verdict.TaskResult.Kind;
import labkit.verdict.Trial;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A student's grade on scripted workers, which share a real exploration. */
@Tag("long") // opening the kit may compile the labs' tests
class AnyNumberOfThreadsTest {

  private static final String PLAN =
      """
      {"name": "plan", "raft": "own", "isolation": "none", "seeds": 8, "parts": [
        {"name": "4A", "withFailures": 0.9, "tests": [
          {"name": "TestBasic4A", "points": 1}, {"name": "TestConcurrent4A", "points": 1},
          {"name": "TestExploreCalls4A", "points": 1, "seeds": 1}]},
        {"name": "4B", "withFailures": 0.9, "tests": [
          {"name": "TestBasic4B", "points": 1}, {"name": "TestSpeed4B", "points": 1}]}]}
      """;

  private static final List<Scenario> SCENARIOS =
      ChoiceTable.scenarios(
          ChoiceTable.parse("table sample 4A\nWhich?" + "\n* One. => heal".repeat(45)));

  /** Whether a scenario tries the extra point depends on the scenarios before it. */
  private static final List<StallPoint> POINTS =
      List.of(
          new StallPoint(1, StallPoint.Kind.BASIC, "Rsm.java:1"),
          new StallPoint(StallPoint.FIRST_EXTRA, StallPoint.Kind.EXTRA, "Rsm.java:2"));

  @TempDir private Path folder;

  /** What a student sees, and what is stored for the exploration. */
  private record Seen(List<String> failures, double points, List<String> explored) {}

  @ParameterizedTest
  @CsvSource({
    "nothing, ''",
    "'sample-45-stall-1 sample-22-stall-1001', sample-22-stall-1001",
    "'TestBasic4A:7 TestBasic4A:3 TestConcurrent4A:2', TestBasic4A:3",
    "'TestConcurrent4A:5 TestSpeed4B:1 sample-40', 'TestSpeed4B:1 sample-40'"
  })
  void thePointsNotesAndFailuresAreTheSame(String failing, String shown) throws Exception {
    Seen alone = new Grade(failing, 1, Reply.PASS).run();

    assertThat(String.join(" ", alone.failures)).isEqualTo(shown);
    assertThat(new Grade(failing, 2, Reply.PASS).run()).isEqualTo(alone);
    assertThat(new Grade(failing, 8, Reply.PASS).run()).isEqualTo(alone);
    assertThat(new Grade(failing, 8, Reply.CRASH).run()).as("if helpers die").isEqualTo(alone);
  }

  private final class Grade {

    private final Set<String> failing;
    private final int threads;
    private final Reply helpersFate;
    private final ScriptedMachine machine = new ScriptedMachine();
    private final Plan plan;
    private final GradingSettings settings;
    private final Pool pool;
    private final List<Exception> errors = new CopyOnWriteArrayList<>();
    private final List<String> printed = new CopyOnWriteArrayList<>();
    private final AtomicInteger madeByOwner = new AtomicInteger();
    private final AtomicInteger madeByHelpers = new AtomicInteger();
    private final Path out = Files.createTempDirectory(folder, "grade");

    Grade(String failing, int threads, Reply helpersFate) throws Exception {
      this.failing = Set.of(failing.split(" ", -1));
      this.threads = threads;
      this.helpersFate = helpersFate;
      SampleSettings samples = SampleSettings.open();
      plan = samples.plan(PLAN, out);
      settings = samples.create(plan, out, machine);
      MemoryBudget memory = MemoryBudget.forOwnCode(8192, plan.limits().heapMb());
      pool = new Pool(memory, () -> new Runner(machine, memory, Isolation.NONE), errors::add);
      machine.replyWith(run -> reply(run.task()));
    }

    private Reply reply(Task task) {
      if (!task.name().isExploration()) {
        String run = task.test() + ":" + task.number();
        return failing.contains(run) ? Reply.failure(run) : Reply.PASS;
      }
      Scope scope = task.search().scope();
      return scope == Scope.HELP && !helpersFate.equals(Reply.PASS)
          ? helpersFate
          : new Reply.Explores(SCENARIOS, scenario -> trial(scenario, scope));
    }

    private Trial trial(Task task, Scope scope) {
      if (scope == Scope.HELP) {
        madeByHelpers.incrementAndGet();
      } else if (scope == Scope.UNTIL_FAILURE
          && madeByOwner.incrementAndGet() == 2
          && threads > 1) {
        await().pollInterval(Duration.ofMillis(1)).until(this::hasBeenHelped);
      }
      boolean fails = failing.contains(task.test());
      TaskResult result =
          new TaskResult(
              task.number(),
              fails ? Kind.FAILED : Kind.PASSED,
              null,
              fails ? Failure.of(Failure.Kind.FATAL, task.test()) : null,
              1_000_000 * task.seed(),
              task.test(),
              task.seed() % 11 == 0 ? List.of(Notice.note("odd " + task.seed())) : List.of(),
              WorkDone.ONE_RPC,
              TaskResult.Details.NONE);
      Optional<String> stall = Optional.of("held").filter(_ -> task.test().contains("stall"));
      return new Trial(result, new ThreadStall.Summary(POINTS, stall), List.of(), 0, false);
    }

    /** Before a helper makes its third run, its first has been sent to the owner. */
    private boolean hasBeenHelped() {
      return helpersFate.equals(Reply.PASS)
          ? madeByHelpers.get() > 2 * (threads - 1)
          : machine.runs().stream().anyMatch(it -> it.task().search().scope() == Scope.HELP);
    }

    Seen run() throws Exception {
      Map<String, byte[]> files = Map.of("rsm/Rsm.java", new byte[0]);
      Submission ada =
          new Submission("ada", "ada", out, new TreeMap<>(files), List.of(), List.of());
      PartSelection all = PartSelection.of(plan, plan.parts());
      LikeliestFirst order =
          new LikeliestFirst(plan.parts(), all, GradingHistory.EMPTY, true, _ -> true);
      List<RunCache.Subject> subjects =
          plan.tests().map(it -> new RunCache.Subject(it.name(), RaftImplementation.OWN)).toList();
      try (RunCache cache = new RunCache(out, new RunCacheTest.Lines("text", true), subjects);
          StatusLine status =
              new StatusLine(
                  new ProgressLine(OutputStream.nullOutputStream(), false, Duration.ofDays(1)))) {
        FailureLines lines =
            new FailureLines(SampleHandout.replays(), Path.of(""), cache, List::of);
        LiveReport live = new LiveReport(order, lines, _ -> true, status, printed::add, _ -> {});
        AtomicReference<SubmissionRuns> self = new AtomicReference<>();
        SubmissionRuns runs =
            new SubmissionRuns(
                settings,
                "ada",
                Optional.of(order),
                _ -> report(live, Objects.requireNonNull(self.get())),
                threads);
        self.set(runs);
        IntakeFile intake = compile(ada);
        runs.queueMissingFrom(
            new PreviewingStore(cache, order, status, new WorkShare(_ -> 1), live, (_, _) -> {}));
        pool.add(runs, _ -> {});
        pool.run(List.of(), threads);
        return seen(runs, intake);
      }
    }

    private IntakeFile compile(Submission ada) throws Exception {
      try (Runner runner = settings.newRunner()) {
        SubmissionGrader compiler =
            new SubmissionGrader(settings, ada, Optional.empty(), _ -> {}, 1);
        compiler.prepare(runner.sandbox());
        compiler.finish(Optional.empty());
      }
      return ada.intake(settings.kit().hash(), Status.GRADED, List.of());
    }

    private static void report(LiveReport live, SubmissionRuns runs) {
      while (live.announce(runs.progress()).isPresent()) {
        live.explain(runs.progress());
      }
    }

    private Seen seen(SubmissionRuns runs, IntakeFile intake) {
      assertThat(errors).isEmpty();
      PartProgress first = runs.progress().getFirst();
      StoredRun run = first.tests().getLast().runs().getFirst();
      if (run.hasPassed()) {
        assertThat(run.allNotes()).isNotEmpty();
        assertThat(madeByOwner.get() < run.rpcs())
            .as("the owner is spared some runs")
            .isEqualTo(madeByHelpers.get() > 0);
      }
      return new Seen(
          printed.stream()
              .filter(it -> it.contains("Fatal"))
              .map(it -> it.replaceFirst(".* ", ""))
              .toList(),
          runs.scoreSoFar(intake, plan).parts().getFirst().points(),
          List.of(run.hash(), run.reason(), run.virtualMs() + " ms", run.allNotes().toString()));
    }
  }
}
