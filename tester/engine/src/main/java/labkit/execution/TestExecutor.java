package labkit.execution;

import java.util.Optional;
import labkit.cluster.RunSettings;
import labkit.script.ScriptFile;

/** Runs the tests of a class one at a time, in real time or simulated. */
public interface TestExecutor {

  Execution execute(String test, RunSettings settings);

  /** Whether the student has added this test, so that the rules for graded runs do not apply. */
  default boolean isOwn(String test) {
    return false;
  }

  /** For a student's own test that cannot be simulated: runs it in real time, or says why not. */
  default Optional<TestExecutor> fallbackFor(String test) {
    return Optional.empty();
  }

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
