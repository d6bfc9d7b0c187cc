package labkit.explain;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.events.EventLog;
import labkit.events.RecordedRun;
import labkit.events.Violation;
import labkit.execution.Failure;
import labkit.execution.SimulatedTestExecutor;
import labkit.verdict.Explanation;
import labkit.verdict.Explanations;
import labkit.verdict.Judge;
import labkit.verdict.ReplayLine;
import labkit.verdict.Task;
import labkit.verdict.WantedFiles;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.SimulationSetup;
import org.apache.commons.lang3.Validate;

/** Runs and explains tests in this JVM as a replay's worker does, but keeps each run's events. */
public final class ObservedRuns {
  private static final Duration HANG_TIMEOUT = Duration.ofMinutes(1);

  private final WorkerSetup setup;
  private final SimulatedTestExecutor executor;
  private final Judge judge;

  public record Run(Optional<Failure> failure, RecordedRun recording) {

    public EventLog log() {
      return recording.log();
    }

    /** For a run that has passed, what the kit would have said had it failed at its last event. */
    public List<String> report() {
      return failure
          .map(Failure::lines)
          .orElseGet(() ->
              Stream.concat(
                      log().diagnosis().explanation().stream(),
                      log()
                          .diagnosis()
                          .account(log().entries().getLast().nanos(), List.of())
                          .stream())
                  .map(Violation::line)
                  .toList());
    }
  }

  public ObservedRuns(String testClass) throws ClassNotFoundException {
    SimulationSetup simulation = SimulationSetup.defaults(HANG_TIMEOUT);
    // Asking for a timeline records the Code view's values. No file is written.
    setup =
        WorkerSetup.forSweep(testClass, simulation)
            .forKnownFailure(HANG_TIMEOUT, WantedFiles.DEFAULT);
    executor =
        new SimulatedTestExecutor(
            Class.forName(testClass, false, ObservedRuns.class.getClassLoader()),
            simulation.options(),
            simulation.runs());
    judge = new Judge(setup, executor, () -> {});
  }

  public Run run(String test, long seed) {
    Task task = new Task(seed, test, seed, ReplayLine.NONE);
    VerdictExplainer explainer =
        new VerdictExplainer(
            setup, task, new Explanations.Progress() {}, /* auditsWrites= */ false);
    Explanation.Account report =
        explainer.explain(judge.judge(task), judge.mustPersist(task), judge.rerunsOf(task));
    return new Run(report.failure(), explainer.evidence().recording().orElseThrow());
  }

  public void repeat(Run run) {
    Validate.validState(executor.repeat(run.log()), "the run could not be repeated");
  }
}
