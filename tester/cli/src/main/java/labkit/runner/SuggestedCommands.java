package labkit.runner;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import labkit.Lab;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.script.ScriptCommand;
import labkit.verdict.ReplayLine;
import org.jspecify.annotations.Nullable;

/** Builds the commands that a failure report suggests, ready to paste into a shell. */
final class SuggestedCommands {

  private static final String HUNT_SEEDS = "1-200";

  private final Flags flags;

  /** By test package. Cached, because finding one reads files. */
  private final Map<String, Optional<ScriptCommand>> scriptCommands = new ConcurrentHashMap<>();

  SuggestedCommands(Flags flags) {
    this.flags = flags;
  }

  /** The command that reruns a test with the same options, still without a seed. */
  ReplayLine replay(String test) {
    return replay(test, flags.packageName());
  }

  /** A lab may include another lab's tests, whose scripts only that other lab can run. */
  ReplayLine replay(String test, String testPackage) {
    List<String> variables =
        switch (flags.processes) {
          case SERVERS -> List.of("PROCESS=1");
          case ALL -> List.of("PROCESS=all");
          case NONE -> flags.simulation.replayVariables(flags.sim && flags.scripts.isEmpty());
        };
    return new ReplayLine(
        flags.launch.program(),
        commandTail(),
        scriptCommands
            .computeIfAbsent(testPackage, it -> Optional.ofNullable(findScriptCommand(it)))
            .orElse(null),
        flags.testClass,
        variables,
        runFlags(test));
  }

  /**
   * How to run a script (a saved fault scenario) on this solution. The command names the regular
   * lab even after a torture (stress) test, whose make target cannot run scripts.
   */
  private @Nullable ScriptCommand findScriptCommand(String testPackage) {
    if (flags.replayTarget == null) {
      return null;
    }
    String variables = (flags.simulation.race ? "RACE=1 " : "") + flags.targetVariables;
    try {
      return Lab.all(flags.launch.project()).stream()
          .filter(lab -> lab.testPackage().equals(testPackage) && !lab.isTorture())
          .filter(lab -> lab.withScriptTestClass().isPresent())
          // A saved script would lack Lab 6's transfers and membership changes.
          .filter(lab -> !lab.testPackage().equals("production"))
          .findFirst()
          .map(lab -> new ScriptCommand(flags.launch.program(), variables, lab.name()))
          .orElse(null);
    } catch (IOException _) {
      return null; // this folder has no list of labs
    }
  }

  /** The command that reruns a seed, with any {@code ONLY=} restriction on injected faults. */
  String replay(String test, long seed) {
    return replay(test).forSeed(seed, flags.simulation.allowedInjections);
  }

  /** Suggests simulating many seeds, to hunt for one that reproduces a real-time failure. */
  Report huntLine(String test) {
    // One failing seed is enough.
    String hunt = command("-failfast " + runFlags(test), "SEEDS=" + HUNT_SEEDS);
    return Report.of(Role.COMMAND, Report.INDENT, "to search for a failing seed: " + hunt);
  }

  /** The command that simulates one seed of a test that ran in real time. */
  String simulatedReplay(String test, long seed) {
    return command(runFlags(test), "SIM=1", "SEED=" + seed);
  }

  private String command(String run, String... variables) {
    return new ReplayLine(
            flags.launch.program(), commandTail(), null, flags.testClass, List.of(), run)
        .withVariables(List.of(variables));
  }

  private @Nullable String commandTail() {
    return flags.replayTarget == null ? null : flags.targetVariables + flags.replayTarget;
  }

  private String runFlags(String test) {
    String monitors =
        flags.monitors == null
            ? ""
            : "-monitors " + flags.monitors.name().toLowerCase(Locale.ROOT) + " ";
    String filter = flags.scripts.size() == 1 ? "" : "-run '^" + test + "$'";
    return (flags.simulation.replayFlags() + monitors + filter).strip();
  }
}
