package labkit.runner;

import java.util.List;
import labkit.ProjectLayout;
import labkit.engine.Machine;

/**
 * The settings that come from how the runner was launched rather than from flags.
 *
 * @param project the project whose labs, scripts and output folder the run uses
 * @param program how the user invoked the kit, for the commands that rerun a failure
 * @param classPath the class path of the worker processes that run the tests
 * @param isTerminal whether stderr is a terminal that can redraw a progress line
 * @param isRealTimeOnly whether simulation is ruled out, because the make variable FOLDER names
 *     real input files to run the solution on
 * @param debugPort where a server that runs as a process waits for a debugger; 0 for none
 * @param workerOptions extra JVM options for the worker, such as a debugger's
 */
public record Launch(
    ProjectLayout project,
    String program,
    String classPath,
    boolean isTerminal,
    boolean isRealTimeOnly,
    int debugPort,
    List<String> workerOptions,
    Machine machine) {

  /** For a runner that was started directly, rather than by make. */
  static final Launch DIRECT =
      of(ProjectLayout.CURRENT, System.getProperty("java.class.path"), List.of());

  public Launch {
    workerOptions = List.copyOf(workerOptions);
  }

  boolean isWorkerDebugged() {
    return workerOptions.stream().anyMatch(option -> option.startsWith("-agentlib:jdwp"));
  }

  public static Launch of(ProjectLayout project, String classPath, List<String> workerOptions) {
    return new Launch(project, "make", classPath, false, false, 0, workerOptions, Machine.LOCAL);
  }
}
