package labkit.timeline;

import labkit.events.Report;
import labkit.script.ScriptCommand;
import org.jspecify.annotations.Nullable;

/**
 * The result of a run, and what is printed about it.
 *
 * @param reason why the run failed or was stopped, in one line; may be empty
 * @param report what is known about the failure; empty if there is none
 * @param replayCommand the command that repeats the run
 * @param isSimulated whether it ran in the simulator, so that the seed alone determines it
 * @param scriptCommand how to run a script (a fault scenario) on the same solution; null if the lab
 *     has no scripts
 */
public record RunSummary(
    Result result,
    String reason,
    Report report,
    String replayCommand,
    boolean isSimulated,
    @Nullable ScriptCommand scriptCommand) {

  public RunSummary(
      Result result, String reason, Report report, String replayCommand, boolean isSimulated) {
    this(result, reason, report, replayCommand, isSimulated, null);
  }

  public enum Result {
    PASSED,
    FAILED,
    INTERRUPTED,
    /** No check failed, but one gave up or crashed. */
    UNDECIDED,
    /** The test does not apply to this solution. */
    SKIPPED
  }

  public RunSummary plus(Report more) {
    return new RunSummary(
        result, reason, report.plus(more), replayCommand, isSimulated, scriptCommand);
  }
}
