package labkit.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import labkit.TestName;
import labkit.script.Scenario;
import labkit.script.ScriptCommand;
import org.jspecify.annotations.Nullable;

/**
 * Builds every shell command that repeats a run of a lab's test.
 *
 * @param program how the command starts, such as {@code make} or {@code ./lab SOLUTION=mine}
 * @param variables {@code NAME=value} pairs that precede the seed
 * @param flags the runner's flags, other than the one that selects the test
 * @param test the test's method; null if the variables or the target select it
 * @param target the command's tail, such as {@code SOLUTION=dir raft1}; null if the program is the
 *     runner itself, which takes flags instead of variables
 * @param scriptCommand how to run a script on the same solution; null if the lab has no scripts
 */
public record ReplayLine(
    String program,
    List<String> variables,
    List<String> flags,
    @Nullable String test,
    @Nullable String target,
    @Nullable ScriptCommand scriptCommand) {

  /** For a run whose report nobody reads. */
  public static final ReplayLine NONE = new ReplayLine("", List.of(), List.of(), null, null, null);

  private static final String SIMULATE = "SIM=1";

  /** Makes a run write its log and timeline even if it passes. */
  private static final String WRITE_LOG = "VIS_ENABLE=always";

  public ReplayLine {
    variables = List.copyOf(variables);
    flags = List.copyOf(flags);
  }

  public static ReplayLine of(String target, String test) {
    return new ReplayLine("make", List.of(), List.of(), test, target, null);
  }

  public ReplayLine startingWith(String newProgram) {
    return new ReplayLine(newProgram, variables, flags, test, target, scriptCommand);
  }

  /** Adds variables, except empty strings. */
  public ReplayLine with(String... more) {
    List<String> all =
        Stream.concat(variables.stream(), Stream.of(more).filter(it -> !it.isEmpty())).toList();
    return new ReplayLine(program, all, flags, test, target, scriptCommand);
  }

  /** The command for a seed. Unless empty, {@code onlyFaults} limits what it injects. */
  public String forSeed(long seed, String onlyFaults) {
    return with("SEED=" + seed, onlyFaults.isEmpty() ? "" : "ONLY=" + onlyFaults).command();
  }

  /** The command that simulates a seed, or that repeats an exploration, which takes none. */
  public String forSimulation(long seed) {
    return isExploration()
        ? new ReplayLine(
                program, variables, List.of("-run " + test), null, "explore " + target, null)
            .command()
        : with(SIMULATE).forSeed(seed, /* onlyFaults= */ "");
  }

  /** The command for one scenario of an exploration, given the name of its script. */
  public String forScenario(String script) {
    return ofScenario(script).command();
  }

  /**
   * The command for a run that passes with a note, and so writes no log unless asked to.
   *
   * @param script null unless the run is known to be one scenario of an exploration
   */
  public String forNote(long seed, @Nullable String script) {
    return script == null
        ? with(isExploration() ? "" : WRITE_LOG).forSimulation(seed)
        : ofScenario(script).with(WRITE_LOG).command();
  }

  /** The command that simulates many seeds of a real-time test, until one fails. */
  public String forSearch() {
    List<String> all = Stream.concat(Stream.of("-failfast"), flags.stream()).toList();
    return new ReplayLine(program, List.of("SEEDS=1-200"), all, test, target, null).command();
  }

  private boolean isExploration() {
    return test != null && TestName.of(test).isExploration();
  }

  private ReplayLine ofScenario(String script) {
    List<String> kept = variables.stream().filter(variable -> !variable.equals(SIMULATE)).toList();
    return new ReplayLine(program, kept, List.of(), null, target, null)
        .with("SCRIPT=" + script, "SEED=" + Scenario.seedOf(script).orElse(1));
  }

  /** The command as it stands, without a seed. */
  public String command() {
    List<String> run = new ArrayList<>(flags);
    if (test != null) {
      run.add("-run '^" + test + "$'");
    }
    List<String> words = new ArrayList<>(List.of(program));
    if (target == null) {
      variables.stream().map(ReplayLine::asFlag).forEach(words::add);
      words.addAll(run);
    } else {
      words.addAll(variables);
      if (!run.isEmpty()) {
        words.add("RUN=\"" + String.join(" ", run) + "\"");
      }
      words.add(target);
    }
    return String.join(" ", words);
  }

  private static String asFlag(String variable) {
    return switch (variable) {
      case SIMULATE -> "-sim";
      case "RACE=1" -> "-race";
      case WRITE_LOG -> "-vis always";
      default -> {
        String[] parts = variable.split("=", 2);
        yield "-" + parts[0].toLowerCase(Locale.ROOT) + " " + parts[1];
      }
    };
  }
}
