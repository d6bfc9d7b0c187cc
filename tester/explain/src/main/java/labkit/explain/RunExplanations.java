package labkit.explain;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import labkit.explain.fields.FieldSelection;
import labkit.verdict.Explanation;
import labkit.verdict.Explanations;
import labkit.verdict.Task;
import labkit.verdict.WorkerSetup;

/** The service through which a worker reaches this module. */
public final class RunExplanations implements Explanations {

  /** An audit costs a rerun, so a sweep gets one for each test. */
  private final Set<String> auditedTests = new HashSet<>();

  @Override
  public Optional<String> prepare(WorkerSetup setup) {
    return setup.fields().flatMap(query -> new FieldSelection(query).problem());
  }

  @Override
  public Explanation begin(WorkerSetup setup, Task task, Progress progress) {
    // Race detection is the search for bugs that a passing run hides, so the audit goes with it.
    boolean auditsWrites =
        setup.simulation() != null
            && setup.simulation().raceDetection() != WorkerSetup.RaceDetection.OFF
            && auditedTests.add(task.test());
    return new VerdictExplainer(setup, task, progress, auditsWrites);
  }
}
