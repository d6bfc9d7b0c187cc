package labkit.timeline;

import java.nio.file.Path;

/**
 * How a user runs a script on the solution that was tested.
 *
 * @param program what is typed first
 * @param variables what chooses the solution, with a blank at the end; may be empty
 * @param lab the target
 */
public record ScriptCommand(String program, String variables, String lab) {

  /** Runs it as a test. */
  public String run(Path script) {
    return "%s SCRIPT=%s %s%s".formatted(program, script, variables, lab);
  }

  /** Opens it on the page on which a cluster is driven. */
  public String play(Path script) {
    return "%s SCRIPT=%s %splay %s".formatted(program, script, variables, lab);
  }
}
