package labkit.verdict;

import java.util.Optional;
import labkit.execution.Failure;

/**
 * What a student needs to understand the verdict on one run. {@link #explain} is called on the
 * task's thread, and the other methods on the thread that stops the task.
 */
public interface Explanation {

  /**
   * What to show besides the verdict.
   *
   * @param failure a fuller description of the verdict's failure, perhaps by a simpler run
   */
  record Account(Optional<Failure> failure, TaskResult.Details details) {}

  /** {@code reruns} is empty unless the run was a simulation that can be repeated. */
  Account explain(Verdict verdict, boolean mustPersist, Optional<Reruns> reruns);

  /** Shows what is known as soon as the task is stopped. This takes under a second. */
  void showAtOnce(Failure reason, Explanations.Progress progress);

  /** The details of a task that was stopped for this reason, which can take much longer. */
  TaskResult.Details abort(Failure reason);
}
