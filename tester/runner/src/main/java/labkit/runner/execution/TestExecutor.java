package labkit.runner.execution;

import labkit.cluster.RunSettings;

/** Runs the tests of a class one at a time, in real time or simulated. */
public interface TestExecutor {

  TestOutcome execute(String test, RunSettings settings);

  /** Whether a test runs a bundled script that fails if it cannot set up its scenario. */
  default boolean playsStrictScript(String test) {
    return false;
  }

  /** Whether the current run is a repetition, whose output is not printed. */
  default boolean isRepetition() {
    return false;
  }
}
