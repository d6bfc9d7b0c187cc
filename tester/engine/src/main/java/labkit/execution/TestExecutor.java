package labkit.execution;

import labkit.cluster.RunSettings;
import labkit.script.ScriptFile;

/** Runs the tests of a class one at a time, in real time or simulated. */
public interface TestExecutor {

  Execution execute(String test, RunSettings settings);

  /**
   * Gives a copy of a bundled script the part of the test that plays it, so that both are judged
   * alike. Returns any other script as it is.
   */
  default ScriptFile withPart(ScriptFile script) {
    return script;
  }

  /**
   * Whether the current run is an internal rerun, whose output is not printed: to record traces, to
   * minimize a failure, or to check determinism.
   */
  default boolean isSilentRerun() {
    return false;
  }
}
