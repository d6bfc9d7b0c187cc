package labkit.explain;

import java.util.Optional;
import labkit.explain.fields.FieldSelection;
import labkit.verdict.Explanation;
import labkit.verdict.Explanations;
import labkit.verdict.Task;
import labkit.verdict.WorkerSetup;

/** The service through which a worker reaches this module. */
public final class RunExplanations implements Explanations {

  @Override
  public Optional<String> prepare(WorkerSetup setup) {
    return setup.fields().flatMap(query -> new FieldSelection(query).problem());
  }

  @Override
  public Explanation begin(WorkerSetup setup, Task task, Progress progress) {
    return new VerdictExplainer(setup, task, progress);
  }
}
