package labkit.timeline;

import java.util.List;
import java.util.stream.Stream;
import labkit.script.ScriptCommand;
import org.jspecify.annotations.Nullable;

/**
 * The result of a run, and what is printed about it.
 *
 * @param reason why the run failed or was stopped, in one line; may be empty
 * @param lines what the runner prints about the failure; empty if there is none
 * @param replayCommand the command that repeats the run
 * @param isSimulated whether it ran in the simulator, so that the seed alone determines it
 * @param scriptCommand how to run a script (a fault scenario) on the same solution; null if the lab
 *     has no scripts
 */
public record RunSummary(
    Result result,
    String reason,
    List<String> lines,
    String replayCommand,
    boolean isSimulated,
    @Nullable ScriptCommand scriptCommand) {

  public RunSummary(
      Result result, String reason, List<String> lines, String replayCommand, boolean isSimulated) {
    this(result, reason, lines, replayCommand, isSimulated, null);
  }

  public enum Result {
    PASSED,
    FAILED,
    INTERRUPTED,
    /** The test does not apply to this solution. */
    SKIPPED
  }

  public RunSummary {
    lines = List.copyOf(lines);
  }

  public RunSummary plusLines(List<String> more) {
    List<String> all = Stream.concat(lines.stream(), more.stream()).toList();
    return new RunSummary(result, reason, all, replayCommand, isSimulated, scriptCommand);
  }
}
