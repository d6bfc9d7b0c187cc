package labkit.runner;

import java.util.List;

/**
 * The part of the configuration that the lab command works out itself, instead of reading flags.
 *
 * @param program what the user typed before the target, for replay commands
 * @param classPath the class path of the workers
 * @param isTerminal whether the error output is a terminal, which can show a progress line
 * @param isRealTimeOnly whether the tests cannot be simulated
 * @param debugPort where a server that runs as a process waits for a debugger; 0 for none
 * @param workerOptions more JVM options for the worker, such as a debugger's
 */
public record Launch(
    String program,
    String classPath,
    boolean isTerminal,
    boolean isRealTimeOnly,
    int debugPort,
    List<String> workerOptions) {

  /** For a runner that was started directly, as editors do. */
  static final Launch DIRECT = of(System.getProperty("java.class.path"), List.of());

  public Launch {
    workerOptions = List.copyOf(workerOptions);
  }

  public static Launch of(String classPath, List<String> workerOptions) {
    return new Launch("make", classPath, false, false, 0, workerOptions);
  }
}
