package labkit.script;

import java.nio.file.Path;

/**
 * Builds the shell commands that run a playground script on the solution under test.
 *
 * @param program the command's first word, such as make
 * @param variables such as {@code "RACE=1 SOLUTION=mine "}, with a trailing space; may be empty
 * @param lab the lab's make target
 */
public record ScriptCommand(String program, String variables, String lab) {

  /** The command that runs the script as a test. */
  public String runCommand(Path script) {
    return "%s SCRIPT=%s %s%s".formatted(program, script, variables, lab);
  }

  public String playCommand(Path script) {
    return "%s SCRIPT=%s %splay %s".formatted(program, script, variables, lab);
  }
}
