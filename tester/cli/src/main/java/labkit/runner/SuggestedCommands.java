package labkit.runner;

import java.io.IOException;
import java.util.ArrayList;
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

/** Turns a command's flags into the commands that its failure reports suggest. */
final class SuggestedCommands {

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
    List<String> runFlags = new ArrayList<>(flags.simulation.replayFlags());
    if (flags.monitors != null) {
      runFlags.add("-monitors " + flags.monitors.name().toLowerCase(Locale.ROOT));
    }
    boolean isDirect = flags.replayTarget == null;
    return new ReplayLine(
        isDirect ? Main.class.getName() + " " + flags.testClass : flags.launch.program(),
        variables,
        runFlags,
        flags.scripts.size() == 1 ? null : test,
        isDirect ? null : flags.targetVariables + flags.replayTarget,
        isDirect
            ? null
            : scriptCommands.computeIfAbsent(testPackage, this::findScriptCommand).orElse(null));
  }

  /**
   * How to run a script (a saved fault scenario) on this solution. The command names the regular
   * lab even after a torture (stress) test, whose make target cannot run scripts.
   */
  private Optional<ScriptCommand> findScriptCommand(String testPackage) {
    String variables = (flags.simulation.race ? "RACE=1 " : "") + flags.targetVariables;
    try {
      return Lab.all(flags.launch.project()).stream()
          .filter(lab -> lab.testPackage().equals(testPackage) && !lab.isTorture())
          .filter(lab -> lab.withScriptTestClass().isPresent())
          // A saved script would lack Lab 6's transfers and membership changes.
          .filter(lab -> !lab.testPackage().equals("production"))
          .findFirst()
          .map(lab -> new ScriptCommand(flags.launch.program(), variables, lab.name()));
    } catch (IOException _) {
      return Optional.empty(); // this folder has no list of labs
    }
  }

  /** The command that reruns a seed, with any {@code ONLY=} restriction on injected faults. */
  String replay(String test, long seed) {
    return replay(test).forSeed(seed, flags.simulation.allowedInjections);
  }

  /** Suggests simulating many seeds, to hunt for one that reproduces a real-time failure. */
  Report huntLine(String test) {
    return Report.of(
        Role.COMMAND, Report.INDENT, "to search for a failing seed: " + replay(test).forSearch());
  }
}
