package labkit.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import labkit.script.Scenario;
import labkit.script.ScriptCommand;
import org.jspecify.annotations.Nullable;

/**
 * Builds the shell command that reruns a test.
 *
 * @param program how the user invokes the kit, such as {@code make}
 * @param target the command's tail, such as {@code SOLUTION=dir raft1}; null if the runner was
 *     started directly
 * @param scriptCommand how to run a script on the same solution; null if the lab has no scripts
 * @param variables {@code NAME=value} pairs that precede the seed
 * @param runFlags the flags that select the test
 */
public record ReplayLine(
    String program,
    @Nullable String target,
    @Nullable ScriptCommand scriptCommand,
    String testClass,
    List<String> variables,
    String runFlags) {

  /** The variable that makes a run write its log and timeline even if it passes. */
  public static final String WRITE_LOG = "VIS_ENABLE=always";

  public ReplayLine {
    variables = List.copyOf(variables);
  }

  public ReplayLine(@Nullable String target, String testClass, List<String> variables, String run) {
    this("make", target, null, testClass, variables, run);
  }

  /** The command for a seed. Unless empty, {@code onlyFaults} limits what it injects (ONLY=). */
  public String forSeed(long seed, String onlyFaults) {
    return withVariables(
        onlyFaults.isEmpty()
            ? List.of("SEED=" + seed)
            : List.of("SEED=" + seed, "ONLY=" + onlyFaults));
  }

  /** The command that runs a script instead of the test. */
  String forScript(String script, long seed) {
    return withoutTest().withVariables(List.of("SCRIPT=" + script, "SEED=" + seed));
  }

  /** The same for an explored scenario that passes, and so writes no log unless asked to. */
  String forNotedScenario(String script) {
    return withoutTest()
        .withVariables(
            List.of(
                "SCRIPT=" + script, "SEED=" + Scenario.seedOf(script).orElseThrow(), WRITE_LOG));
  }

  private ReplayLine withoutTest() {
    List<String> kept = variables.stream().filter(variable -> !variable.equals("SIM=1")).toList();
    return new ReplayLine(program, target, null, testClass, kept, "");
  }

  /** The command with these extra variables instead of a seed. */
  public String withVariables(List<String> extraVariables) {
    List<String> all = new ArrayList<>(variables);
    all.addAll(extraVariables);
    if (target == null) {
      return "labkit.runner.Main " + testClass + asFlags(all) + " " + runFlags;
    }
    String runVariable = runFlags.isEmpty() ? "" : "RUN=\"" + runFlags + "\" ";
    return program + " " + String.join(" ", all) + " " + runVariable + target;
  }

  /** Turns {@code SIM=1 SEED=3} into {@code -sim -seed 3}, with a leading space. */
  private static String asFlags(List<String> all) {
    return all.stream()
        .map(variable -> variable.split("=", 2))
        .map(parts -> " -" + parts[0].toLowerCase(Locale.ROOT) + " " + parts[1])
        .collect(Collectors.joining())
        .replaceAll(" -(sim|race) 1", " -$1")
        .replace(" -vis_enable ", " -vis ");
  }
}
