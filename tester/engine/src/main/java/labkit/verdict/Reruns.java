package labkit.verdict;

import java.util.Objects;
import java.util.Optional;
import labkit.cluster.RunSettings;
import labkit.events.EventLog;
import labkit.events.TraceLevel;
import labkit.execution.Execution;
import labkit.execution.Failure;
import labkit.execution.RunEvidence;
import labkit.execution.SimulatedTestExecutor;
import labkit.simulator.Simulation;
import labkit.simulator.SimulationOptions;

/** Silently repeats a task's simulation. A rerun fails by the same criteria as the first run. */
public record Reruns(SimulatedTestExecutor executor, WorkerSetup setup, Task task, Judge judge) {

  /** One rerun, and what it threw. */
  public record Attempt(
      Simulation.Outcome outcome, RunEvidence evidence, Optional<Throwable> thrown) {

    public Optional<Failure> failure() {
      return thrown.map(evidence::describeFailure);
    }
  }

  /** The options of the first run. */
  public SimulationOptions options() {
    return Objects.requireNonNull(setup.simulation()).options();
  }

  public Attempt attempt(RunSettings settings, SimulationOptions options) {
    return judged(executor.rerun(task.test(), settings, options));
  }

  /** Repeats the run that produced a log, and returns whether it went the same way. */
  public boolean repeat(EventLog log) {
    return executor.repeat(log);
  }

  /** Like {@link #repeat}, but cheaper, for a caller that may change or abandon the run. */
  public Optional<Throwable> repeatWithMonitorsOnly(EventLog log) {
    return executor.repeatWithMonitorsOnly(log).flatMap(run -> judged(run).thrown());
  }

  /** Executes the task exactly as before, including its check for determinism, but records more. */
  public Execution executeAgain(TraceLevel traces) {
    Execution again = executor.execute(task.test(), setup.settings(task, traces));
    return again.withFailure(judge.takeFailure(again.failure()));
  }

  private Attempt judged(SimulatedTestExecutor.Rerun run) {
    return new Attempt(run.outcome(), run.evidence(), judge.failureOfRerun(task, run));
  }
}
