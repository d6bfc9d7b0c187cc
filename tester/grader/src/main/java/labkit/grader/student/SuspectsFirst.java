package labkit.grader.student;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import labkit.grader.RunRequest;
import labkit.grader.RunStore;
import labkit.grader.SubmissionRunner;
import labkit.grader.grades.CompletedRun;
import labkit.grader.grades.CompletedRun.GradingIdentity;
import labkit.grader.grades.CompletedRun.RunKey;
import labkit.grader.grades.RunJournal;
import labkit.grader.sandbox.MachineException;
import labkit.runner.workers.Search;

/**
 * Makes a student's runs so that whatever failed before the last edit gets its verdict quickly.
 *
 * @param failedScenario where an exploration failed last time; empty for any other run
 * @param onCleared called if a run or that scenario has passed, but the verdict will take longer
 */
record SuspectsFirst(
    RunCache cache,
    Function<RunKey, Optional<Search.Run>> failedScenario,
    Consumer<RunKey> onCleared)
    implements RunStore {

  @Override
  public RunJournal read() throws IOException {
    return cache.read();
  }

  @Override
  public GradingIdentity identityOf(RunKey key) {
    return cache.identityOf(key);
  }

  @Override
  public CompletedRun runAndAdd(RunRequest request, RunKey key, SubmissionRunner runner)
      throws IOException, MachineException {
    Optional<Search> nearby = failedScenario.apply(key).map(Search::around);
    if (nearby.isPresent()) {
      CompletedRun run = runner.run(request.searching(nearby.get()), key, this::reportIfCleared);
      if (run.hasFailed()) {
        cache.add(run, runner, nearby.get().scope());
        return run;
      }
      reportIfCleared(run);
    }
    CompletedRun run = runner.run(request, key, this::reportIfCleared);
    cache.add(run, runner, request.task().search().scope());
    return run;
  }

  private void reportIfCleared(CompletedRun run) {
    if (run.hasPassed()) {
      onCleared.accept(run.key());
    }
  }
}
