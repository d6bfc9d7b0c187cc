package labkit.grader;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import labkit.engine.Outcome;
import labkit.engine.Program;
import labkit.engine.RunRequest;
import labkit.engine.Runner;
import labkit.grader.grades.InvalidatesStoredRunsIfChanged;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.verdict.Search;
import labkit.verdict.Task;
import labkit.verdict.TaskResult;
import labkit.verdict.WantedFiles;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.Minimization;
import labkit.verdict.WorkerSetup.RaceDetection;
import labkit.verdict.WorkerSetup.SimulationSetup;
import labkit.workers.Worker;

/** A request for one of a plan's runs, and how to store its outcome. */
@InvalidatesStoredRunsIfChanged
public record GradedRequest(RunRequest request, RunResultConverter converter) {

  // For repeated runs; a replay has no such limits. The first includes recording the code's steps.
  private static final Duration MAX_CPU_TO_EXPLAIN = Duration.ofSeconds(45);
  private static final Duration MAX_CPU_FOR_RACES = Duration.ofSeconds(30);

  public RunKey key() {
    return converter.key();
  }

  public Task task() {
    return request.task();
  }

  public GradedRequest searching(Search search) {
    return new GradedRequest(request.with(task().searching(search)), converter);
  }

  public GradedRequest replayedBy(String replayProgram) {
    return new GradedRequest(request.with(task().replayedBy(replayProgram)), converter);
  }

  /** See {@link Runner#run}. */
  public StoredRun runOn(Runner runner) {
    return converter.convert(runner.run(request, Worker.Listener.NONE));
  }

  /**
   * Runs a task that is known to fail as a replay would, because a graded run records no source
   * lines. Empty if it crashes, and skipped if it takes too long.
   */
  public Optional<TaskResult> runWithTraces(Runner runner, WantedFiles files) {
    Outcome outcome =
        runner.runOnce(traced(files).withinCpu(MAX_CPU_TO_EXPLAIN), Worker.Listener.NONE);
    runner.discardWorker(); // it has instrumented the code, so it is of no further use
    return outcome.ending() == Outcome.Ending.TOO_LONG
        ? Optional.of(TaskResult.of(0, TaskResult.Kind.SKIPPED, "too slow", null, 0))
        : outcome.unlessCrashed();
  }

  RunRequest traced(WantedFiles files) {
    Program program = request.program();
    Duration hangTimeout = Duration.ofMillis(simulation().hangTimeoutMillis());
    return request.with(program.with(program.setup().forKnownFailure(hangTimeout, files)));
  }

  /** The same for a failing seed. Of an exploration, only the failing scenario is traced. */
  public Optional<TaskResult> replay(Runner runner) {
    if (!task().name().isExploration()) {
      return runWithTraces(runner, WantedFiles.NO_FILES);
    }
    return runner
        .runOnce(request, Worker.Listener.NONE)
        .unlessCrashed()
        .map(result -> result.details().scenario())
        .flatMap(
            it -> searching(Search.only(it.run())).runWithTraces(runner, WantedFiles.NO_FILES));
  }

  /** Runs as {@code RACE=1} would. Empty if that is impossible, crashes or takes too long. */
  public Optional<TaskResult> runWithRaceDetection(Runner runner) {
    WorkerSetup usual = request.program().setup();
    SimulationSetup raced =
        simulation().with(RaceDetection.ON, /* newOnly= */ "", Minimization.NONE);
    Program program =
        request.program().with(WorkerSetup.forSweep(usual.testClass(), raced, usual.tracing()));
    return runner
        .runOnce(request.with(program).withinCpu(MAX_CPU_FOR_RACES), Worker.Listener.NONE)
        .unlessCrashed();
  }

  private SimulationSetup simulation() {
    return Objects.requireNonNull(request.program().setup().simulation());
  }
}
