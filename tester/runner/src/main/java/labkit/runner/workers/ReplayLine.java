package labkit.runner.workers;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import labkit.timeline.ScriptCommand;
import org.jspecify.annotations.Nullable;

/**
 * Builds the shell command that reruns a test.
 *
 * @param program how the user invokes the kit, such as {@code make}
 * @param target the variables that select the solution, and the lab; null if the runner was started
 *     directly
 * @param scripts how to run a script on the same solution; null if the lab has no scripts
 * @param variables {@code NAME=value} pairs that precede the seed
 * @param run the flags that select the test
 */
public record ReplayLine(
    String program,
    @Nullable String target,
    @Nullable ScriptCommand scripts,
    String testClass,
    List<String> variables,
    String run) {

  public ReplayLine {
    variables = List.copyOf(variables);
  }

  /** A command for make. */
  public ReplayLine(@Nullable String target, String testClass, List<String> variables, String run) {
    this("make", target, null, testClass, variables, run);
  }

  /**
   * The command for a seed.
   *
   * @param only the ONLY value, which restricts the injected faults; omitted if empty
   */
  public String with(long seed, String only) {
    return with(only.isEmpty() ? List.of("SEED=" + seed) : List.of("SEED=" + seed, "ONLY=" + only));
  }

  /** The command with these extra variables instead of a seed. */
  public String with(List<String> extraVariables) {
    List<String> all = new ArrayList<>(variables);
    all.addAll(extraVariables);
    return target == null
        ? "labkit.runner.Main " + testClass + asFlags(all) + " " + run
        : program
            + " "
            + String.join(" ", all)
            + (run.isEmpty() ? " " : " RUN=\"" + run + "\" ")
            + target;
  }

  private static String asFlags(List<String> all) {
    return all.stream()
        .map(variable -> variable.split("=", 2))
        .map(parts -> " -" + parts[0].toLowerCase(Locale.ROOT) + " " + parts[1])
        .collect(Collectors.joining())
        .replaceAll(" -(sim|race) 1", " -$1");
  }
}
