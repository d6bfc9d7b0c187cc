package labkit.runner.workers;

import labkit.script.ScriptFile;
import org.jspecify.annotations.Nullable;

/**
 * One run of one test. The replay line is for the visualization.
 *
 * @param script what the test runs, if the worker did not know it when it started
 */
public record Task(
    long number, String test, long seed, ReplayLine replay, @Nullable ScriptFile script) {

  public Task(long number, String test, long seed, ReplayLine replay) {
    this(number, test, seed, replay, null);
  }
}
