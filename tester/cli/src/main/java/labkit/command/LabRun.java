package labkit.command;

import java.io.IOException;
import java.io.PrintStream;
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
import labkit.Adaptations;
import labkit.KitJar;
import labkit.Lab;
import labkit.UsageException;
import labkit.engine.Machine;
import labkit.processes.NodeCommand;
import labkit.runner.CoverageReport;
import labkit.runner.Flags;
import labkit.runner.Launch;
import labkit.runner.Main;
import labkit.runner.Variable;
import labkit.solution.InputFiles;
import labkit.solution.SolutionBuild;
import labkit.solution.SolutionRejectedException;
import labkit.workers.Jvm;
import org.apache.commons.lang3.math.NumberUtils;

/**
 * Compiles a solution for one lab and runs the lab's tests.
 *
 * @param variables the command's NAME=value settings, such as SEED=3
 * @param flags the runner's flags, in the style of {@code go test}
 */
record LabRun(Lab lab, Variables variables, List<String> flags, UserShell shell) {

  /** The variable that names a folder of input files to run the solution on. */
  static final String FOLDER_VARIABLE = "FOLDER";

  private static final int DEBUG_PORT = 5005;
  private static final int MAX_PORT = 65_535;

  /** Returns the exit status. */
  int run() throws SolutionRejectedException, IOException, InterruptedException {
    SolutionBuild build = newBuild();
    Map<String, String> values = new HashMap<>(variables.values());
    List<String> workerOptions = new ArrayList<>();
    int port = debugPort();
    boolean serversAreProcesses = variables.isOn("PROCESS");
    // The debugger attaches to the JVM that runs the solution: a server's own process, or else
    // the worker (the child JVM that runs the tests).
    if (port != 0 && !serversAreProcesses) {
      workerOptions.add(
          "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=localhost:" + port);
    }
    Optional<Path> folder = folder();
    if (folder.isPresent()) { // large inputs need several cores, so run servers as processes
      values.putAll(Map.of("PROCESS", "1", "VIS_ENABLE", "always"));
      workerOptions.add("-Dlab.folder=" + folder.get());
      workerOptions.add(
          "-D%s=-XX:TieredStopAtLevel=4 -Xmx1g".formatted(NodeCommand.EXTRA_FLAGS_PROPERTY));
    }
    Flags parsed =
        parseFlags(
            values,
            launch(build, shell.isTerminal(), serversAreProcesses ? port : 0, workerOptions));
    parsed.ignoredSettings().forEach(System.err::println);
    parsed.debuggerInstructions().ifPresent(System.err::println);
    return Main.run(
        parsed,
        new Main.Hooks() {
          @Override
          public int compile() throws IOException {
            try {
              build.compile();
            } catch (SolutionRejectedException e) {
              return e.report();
            }
            Locale.setDefault(Locale.US); // some locales would print seeds in non-ASCII digits
            return 0;
          }

          @Override
          public void beforeExit() {
            if (parsed.isCovered()) {
              reportCoverage(build, parsed.isJson() ? System.err : System.out);
            }
            TimelineServer.mentionIfRemote(lab.project(), shell);
            new JvmCaches(lab.project()).recordInBackground(variables, shell);
          }
        });
  }

  private void reportCoverage(SolutionBuild build, PrintStream out) {
    try {
      new CoverageReport(lab.project(), lab.name())
          .write(build.classPath().getFirst(), name -> name.startsWith(lab.testPackage()))
          .forEach(out::println);
    } catch (IOException e) {
      System.err.println("Cannot write the coverage report: " + e);
    }
  }

  private Flags parseFlags(Map<String, String> values, Launch launch) {
    List<String> arguments = new ArrayList<>(List.of(lab.testClass(), "-target", lab.name()));
    if (!variables.replayPrefix().isEmpty()) {
      arguments.addAll(List.of("-target-variables", variables.replayPrefix()));
    }
    arguments.addAll(flags);
    return Flags.parse(values, arguments, launch);
  }

  private Launch launch(
      SolutionBuild build, boolean isTerminal, int debugPort, List<String> workerOptions) {
    return new Launch(
        lab.project(),
        shell.program(),
        classPath(build),
        isTerminal,
        /* isRealTimeOnly= */ folder().isPresent(),
        debugPort,
        workerOptions,
        Machine.LOCAL);
  }

  /** The flags for watch mode and the playground, which always simulate and choose their seeds. */
  Flags simulatedFlags(SolutionBuild build) {
    Map<String, String> values = new HashMap<>(variables.values());
    values.keySet().removeAll(Set.of("SEED", "SEEDS", "PROCESS", "FIELD", "STOP", "COVER"));
    values.put("SIM", "1");
    Flags parsed =
        parseFlags(values, launch(build, /* isTerminal= */ false, /* debugPort= */ 0, List.of()));
    if (!parsed.isSimulated()) {
      throw new UsageException("watch mode and the playground always simulate; remove -sim=false");
    }
    return parsed;
  }

  /** Sets up the solution's build, without compiling anything yet. */
  SolutionBuild newBuild() throws SolutionRejectedException, IOException {
    Adaptations.conflictInHandout()
        .ifPresent(problem -> {
          throw new UsageException(problem);
        });
    return SolutionBuild.of(variables.values(), lab, lab.project().target().resolve(lab.name()));
  }

  InputFiles inputs() {
    return InputFiles.ofBuild(lab, variables.values());
  }

  /** Compiles the lab and returns the class path with which its tests run. */
  String compiledClassPath() throws SolutionRejectedException, IOException {
    SolutionBuild build = newBuild();
    build.compile();
    return classPath(build);
  }

  private static String classPath(SolutionBuild build) {
    return Jvm.classPath(
        Stream.concat(KitJar.classPath().stream(), build.classPath().stream()).toList());
  }

  /** The folder of input files, if FOLDER is set. Throws a usage error if it cannot be used. */
  Optional<Path> folder() {
    Optional<String> folder = variables.get(FOLDER_VARIABLE);
    if (folder.isEmpty()) {
      return Optional.empty();
    }

    Path path = Path.of(folder.get());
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

  /** The debugger's port, or 0 if DEBUG is off. */
  private int debugPort() {
    String value = variables.get("DEBUG").orElse("0");
    if (Variable.isOff(value)) {
      return 0;
    }
    int port = Variable.isOn(value) ? DEBUG_PORT : NumberUtils.toInt(value);
    if (port <= 0 || port > MAX_PORT) {
      throw new UsageException("DEBUG must be 1 or a port number, not " + value);
    }
    return port;
  }
}
