package labkit.verdict;

import labkit.TestName;
import labkit.script.ScriptFile;
import org.jspecify.annotations.Nullable;

/**
 * A request to a worker JVM to run one test with one seed.
 *
 * @param number identifies the task, so that its result can be matched to it
 * @param replay the command that repeats the run, for its HTML timeline
 * @param script the fault scenario to run; null to use one from the worker's setup, if it has any
 * @param search how much of an exploration to run
 */
public record Task(
    long number,
    TestName name,
    long seed,
    ReplayLine replay,
    @Nullable ScriptFile script,
    Search search) {

  public Task(long number, String test, long seed, ReplayLine replay, @Nullable ScriptFile script) {
    this(number, TestName.of(test), seed, replay, script, Search.THOROUGH);
  }

  public Task(long number, String test, long seed, ReplayLine replay) {
    this(number, test, seed, replay, null);
  }

  public Task searching(Search scope) {
    return new Task(number, name, seed, replay, script, scope);
  }

  /** Makes its replay command start with this instead of {@code make}. */
  public Task replayedBy(String program) {
    return new Task(number, name, seed, replay.startingWith(program), script, search);
  }

  /** Whether this is one of the many runs of an {@link Exploration}. */
  public boolean isExploredScenario() {
    return name.isExploration() && script != null;
  }

  public String test() {
    return name.text();
  }
}
