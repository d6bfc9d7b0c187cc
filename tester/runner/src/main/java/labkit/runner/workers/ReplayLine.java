package labkit.runner.workers;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import labkit.timeline.ScriptCommand;
import org.jspecify.annotations.Nullable;

/**
 * The command that runs a test again, as it is to be typed.
 *
 * @param program what is typed first
 * @param target the lab, and before it what chooses the solution; null: no program was used
 * @param scripts how a script is run on the same solution; null: the lab runs none
 * @param variables {@code NAME=value}, before the seed
 * @param run the flags that name the test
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

  /** With this seed, and only these adverse choices; empty: all. */
  public String with(long seed, String only) {
    return with(only.isEmpty() ? List.of("SEED=" + seed) : List.of("SEED=" + seed, "ONLY=" + only));
  }

  /** With these variables in place of a seed. */
  public String with(List<String> ownVariables) {
    List<String> all = new ArrayList<>(variables);
    all.addAll(ownVariables);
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
