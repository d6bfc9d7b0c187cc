package labkit.command;

import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.KitJar;
import labkit.Lab;
import labkit.processes.NodeCommand;
import labkit.runner.Flags;
import labkit.runner.Main;
import labkit.runner.UsageException;
import labkit.solution.SolutionBuild;
import labkit.solution.SolutionRejectedException;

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
  private static final Set<String> ON = Set.of("1", "true", "yes");
  private static final Set<String> OFF = Set.of("0", "false", "no");

  /** Runs the tests and ends the process. */
  void run() throws SolutionRejectedException, IOException, InterruptedException {
    SolutionBuild build = build();
    List<String> arguments = arguments(build);
    arguments.addAll(debugger());
    arguments.addAll(folder());
    if (isExplained) {
      arguments.add("-why");
    }
    if (isTerminal()) {
      arguments.add("-terminal");
    }
    arguments.addAll(flags);
    Main.run(
        Flags.parse(variables.values(), arguments),
        new Main.Steps() {
          @Override
          public void build() {
            compile(build);
            Locale.setDefault(Locale.US); // some locales have other digits, which no seed has
          }

          @Override
          public void atEnd() {
            JvmCaches.recordInBackground(variables);
          }
        });
  }

  private List<String> arguments(SolutionBuild build) {
    return new ArrayList<>(
        List.of(
            lab.testClass(),
            "-program",
            program,
            "-target",
            variables.chosen() + lab.name(),
            "-class-path",
            classPath(build)));
  }

  /** The flags of simulated runs, without a range of seeds. */
  Flags simulatedFlags(SolutionBuild build) {
    if (variables.get(FOLDER).isPresent()) {
      throw realTimeOnly();
    }
    Map<String, String> own = new HashMap<>(variables.values());
    own.keySet().removeAll(Set.of("SEED", "SEEDS", "PROCESS"));
    own.put("SIM", "1");
    List<String> arguments = arguments(build);
    arguments.addAll(flags);
    return Flags.parse(own, arguments);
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
    return Stream.concat(KitJar.classPath().stream(), build.classPath().stream())
        .map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static void compile(SolutionBuild build) {
    try {
      build.compile();
    } catch (SolutionRejectedException e) {
      LabCommand.end(e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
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

  /** Servers are processes then, as the work takes more than one processor. */
  List<String> folder() {
    Optional<String> folder = variables.get(FOLDER);
    if (folder.isEmpty()) {
      return List.of();
    }
    if (variables.get("SIM").filter(sim -> !OFF.contains(sim)).isPresent()
        || variables.get("SEEDS").isPresent()
        || isExplained) {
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
    return List.of(
        "-process",
        "1",
        "-vis",
        "always",
        "-real-time-only",
        "-worker",
        "-Dlab.folder=" + path,
        "-worker",
        "-D%s=-XX:TieredStopAtLevel=4 -Xmx1g".formatted(NodeCommand.EXTRA_FLAGS_PROPERTY));
  }

  private static UsageException realTimeOnly() {
    return new UsageException("FOLDER works only in real time: remove SIM, SEEDS, WATCH and why");
  }

  private List<String> debugger() {
    String typed = variables.get("DEBUG").orElse("0");
    if (OFF.contains(typed)) {
      return List.of();
    }
    String port = ON.contains(typed) ? Integer.toString(DEBUG_PORT) : typed;
    return variables.get("PROCESS").filter(process -> !process.equals("0")).isPresent()
        ? List.of("-debug-port", port)
        : List.of(
            "-worker",
            "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=localhost:" + port);
  }
}
