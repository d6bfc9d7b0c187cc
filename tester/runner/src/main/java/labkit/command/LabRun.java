package labkit.command;

import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.KitJar;
import labkit.Lab;
import labkit.processes.NodeCommand;
import labkit.runner.Flags;
import labkit.runner.Launch;
import labkit.runner.Main;
import labkit.runner.UsageException;
import labkit.runner.Variable;
import labkit.runner.workers.Jvm;
import labkit.solution.SolutionBuild;
import labkit.solution.SolutionRejectedException;
import org.apache.commons.lang3.math.NumberUtils;

/**
 * Compiles a solution for one lab and runs the lab's tests.
 *
 * @param program what the user typed first, for the replay command
 * @param isExplained whether to search longer for the choices that a failure needs
 */
record LabRun(
    Lab lab, Variables variables, List<String> flags, String program, boolean isExplained) {

  /** The variable with a folder of the user, on whose files the solution runs. */
  static final String FOLDER = "FOLDER";

  private static final int DEBUG_PORT = 5005;
  private static final int MAX_PORT = 65_535;

  /** Runs the tests and returns the exit status. */
  int run() throws SolutionRejectedException, IOException, InterruptedException {
    SolutionBuild build = build();
    Map<String, String> values = new HashMap<>(variables.values());
    List<String> workerOptions = new ArrayList<>();
    int port = debugPort();
    boolean isServerDebugged = variables.isOn("PROCESS");
    if (port != 0 && !isServerDebugged) {
      workerOptions.add(
          "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=localhost:" + port);
    }
    Optional<Path> folder = folder();
    if (folder.isPresent()) { // the work needs more than one core, so servers are processes
      values.putAll(Map.of("PROCESS", "1", "VIS_ENABLE", "always"));
      workerOptions.add("-Dlab.folder=" + folder.get());
      workerOptions.add(
          "-D%s=-XX:TieredStopAtLevel=4 -Xmx1g".formatted(NodeCommand.EXTRA_FLAGS_PROPERTY));
    }
    Launch launch =
        new Launch(
            program,
            classPath(build),
            isTerminal(),
            folder.isPresent(),
            isServerDebugged ? port : 0,
            workerOptions);
    return Main.run(
        parse(values, launch),
        new Main.Steps() {
          @Override
          public int build() throws IOException {
            try {
              build.compile();
            } catch (SolutionRejectedException e) {
              return LabCommand.report(e);
            }
            Locale.setDefault(Locale.US); // some locales have other digits, which no seed has
            return 0;
          }

          @Override
          public void atEnd() {
            JvmCaches.recordInBackground(variables);
          }
        });
  }

  private Flags parse(Map<String, String> values, Launch launch) {
    List<String> arguments =
        new ArrayList<>(List.of(lab.testClass(), "-target", variables.chosen() + lab.name()));
    if (isExplained) {
      arguments.add("-why");
    }
    arguments.addAll(flags);
    return Flags.parse(values, arguments, launch);
  }

  /** The flags of simulated runs, without a range of seeds. */
  Flags simulatedFlags(SolutionBuild build) {
    if (variables.get(FOLDER).isPresent()) {
      throw realTimeOnly();
    }
    Map<String, String> own = new HashMap<>(variables.values());
    own.keySet().removeAll(Set.of("SEED", "SEEDS", "PROCESS"));
    own.put("SIM", "1");
    return parse(own, new Launch(program, classPath(build), false, false, 0, List.of()));
  }

  SolutionBuild build() throws SolutionRejectedException, IOException {
    return SolutionBuild.of(variables.values(), lab.name(), lab.testClass(), lab.others());
  }

  /** Compiles the lab and returns the class path with which its tests run. */
  String compiledClassPath() throws SolutionRejectedException, IOException {
    SolutionBuild build = build();
    build.compile();
    return classPath(build);
  }

  private static String classPath(SolutionBuild build) {
    return Jvm.classPath(
        Stream.concat(KitJar.classPath().stream(), build.classPath().stream()).toList());
  }

  /**
   * Whether errors go to a terminal: the script {@code lab} has looked; Java cannot tell exactly.
   */
  private static boolean isTerminal() {
    String known = System.getenv("LAB_TERMINAL");
    return known == null
        ? Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent()
        : known.equals("1");
  }

  /** The user's folder, if FOLDER names one. */
  Optional<Path> folder() {
    Optional<String> folder = variables.get(FOLDER);
    if (folder.isEmpty()) {
      return Optional.empty();
    }
    if (variables.isOn("SIM") || variables.get("SEEDS").isPresent() || isExplained) {
      throw realTimeOnly();
    }
    Path path = TypedPaths.expandHome(folder.get());
    if (!Files.isDirectory(path)) {
      throw new UsageException(
          Files.exists(path)
              ? "FOLDER: %s is a file; specify the folder that contains it".formatted(path)
              : "FOLDER: no such folder: " + path);
    }
    if (!Files.isReadable(path)) {
      throw new UsageException("FOLDER: you do not have permission to read " + path);
    }
    return Optional.of(path);
  }

  private static UsageException realTimeOnly() {
    return new UsageException("FOLDER works only in real time: remove SIM, SEEDS, WATCH and why");
  }

  /** 0 without DEBUG. */
  private int debugPort() {
    String typed = variables.get("DEBUG").orElse("0");
    if (Variable.isOff(typed)) {
      return 0;
    }
    int port = Variable.isOn(typed) ? DEBUG_PORT : NumberUtils.toInt(typed);
    if (port <= 0 || port > MAX_PORT) {
      throw new UsageException("DEBUG must be 1 or a port number, not " + typed);
    }
    return port;
  }
}
