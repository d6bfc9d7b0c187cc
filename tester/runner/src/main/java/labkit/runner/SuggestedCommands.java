package labkit.runner;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import labkit.Lab;
import labkit.runner.workers.ReplayLine;
import labkit.timeline.ScriptCommand;
import org.jspecify.annotations.Nullable;

/** The commands that a failed test suggests, as they are to be typed. */
final class SuggestedCommands {

  private static final String HUNTED_SEEDS = "1-200";

  private final Flags flags;

  /** Found once, because that reads files, and every run of a sweep carries a replay line. */
  private final @Nullable ScriptCommand scripts;

  SuggestedCommands(Flags flags) {
    this.flags = flags;
    this.scripts = findScripts(flags);
  }

  /** Runs the test once more with some seed, in the way in which it has failed. */
  ReplayLine replay(String test) {
    List<String> variables =
        switch (flags.processes) {
          case SERVERS -> List.of("PROCESS=1");
          case ALL -> List.of("PROCESS=all");
          case NONE -> flags.simulation.replayVariables(flags.sim && flags.scripts.isEmpty());
        };
    return new ReplayLine(
        flags.launch.program(), flags.target, scripts, flags.testClass, variables, run(test));
  }

  /** Torture tests and scripts are for the same solution, but scripts have a lab's name. */
  private static @Nullable ScriptCommand findScripts(Flags flags) {
    if (flags.target == null) {
      return null;
    }
    String solution = flags.target.substring(0, flags.target.lastIndexOf(' ') + 1);
    String races = flags.simulation.race ? "RACE=1 " : "";
    try {
      return Lab.all().stream()
          .filter(lab -> lab.testPackage().equals(flags.packageName()) && !lab.isTorture())
          .filter(lab -> lab.forScripts().isPresent())
          .findFirst()
          .map(lab -> new ScriptCommand(flags.launch.program(), races + solution, lab.name()))
          .orElse(null);
    } catch (IOException _) {
      return null; // this folder has no list of labs
    }
  }

  /** The same with a seed, and with the adverse choices that the flags allow. */
  String replay(String test, long seed) {
    return replay(test).with(seed, flags.simulation.only);
  }

  /** Simulates the test with many seeds, of which one may fail as it has failed in real time. */
  String hunt(String test) {
    String run = "-failfast " + run(test); // one failing seed is enough
    return new ReplayLine(
            flags.launch.program(), flags.target, null, flags.testClass, List.of(), run)
        .with(List.of("SEEDS=" + HUNTED_SEEDS));
  }

  private String run(String test) {
    String monitors =
        flags.monitors == null
            ? ""
            : "-monitors " + flags.monitors.name().toLowerCase(Locale.ROOT) + " ";
    String run =
        flags.simulation.replayFlags()
            + monitors
            + (flags.scripts.size() == 1 ? "" : "-run '^" + test + "$'");
    return run.strip();
  }
}
