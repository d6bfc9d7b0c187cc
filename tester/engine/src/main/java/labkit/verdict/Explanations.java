package labkit.verdict;

import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Explains verdicts. A module above this one provides it as a service, so that nothing here can
 * depend on how it works.
 */
public interface Explanations {

  /** What the user sees while an explanation is still being prepared. */
  interface Progress {

    default void print(String line) {}

    default void announce(EarlyFailure failure) {}

    default void setActivity(String activity) {}
  }

  static Explanations load() {
    return ServiceLoader.load(Explanations.class, Explanations.class.getClassLoader())
        .findFirst()
        .orElseThrow();
  }

  /**
   * Call this before any of the solution's classes is loaded. Empty unless the setup is refused.
   */
  Optional<String> prepare(WorkerSetup setup);

  /** Call this just before the task runs. */
  Explanation begin(WorkerSetup setup, Task task, Progress progress);
}
