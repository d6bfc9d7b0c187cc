package labkit.sandbox;

/**
 * Resource limits for a sandboxed process. They suit any number of cores, provided that the process
 * has the {@link SandboxUser#ENVIRONMENT}, and a JVM has the option {@link #TWO_CORES}.
 *
 * @param heapMb the JVM's heap, which the command must also set with {@code -Xmx}
 * @param maxProcesses counts threads too
 * @param maxFileMb the maximum size of any one file
 * @param temporaryMb the space for temporary files
 */
public record ProcessLimits(
    int heapMb, int maxProcesses, int maxFileMb, int cpuSeconds, int temporaryMb) {

  /** A JVM otherwise starts threads in proportion to the machine's cores. */
  public static final String TWO_CORES = "-XX:ActiveProcessorCount=2";

  /** Address space that a JVM reserves beyond its heap, though it uses far less. */
  private static final int RESERVED_MB = 3 * 1024;

  public ProcessLimits {
    if (heapMb <= 0 || maxProcesses <= 0 || maxFileMb < 0 || cpuSeconds <= 0 || temporaryMb <= 0) {
      throw new IllegalArgumentException("process limits must be positive");
    }
  }

  public static ProcessLimits forCompiler() {
    return new ProcessLimits(512, 256, 64, 120, 64);
  }

  /** A worker simulates many runs, so it gets an hour of CPU time. */
  public static ProcessLimits forWorker(int heapMb) {
    return new ProcessLimits(heapMb, 1024, 64, 3600, 256);
  }

  /**
   * For one server or clerk when a test is rerun with each of them in its own process. {@code
   * maxProcesses} is high because they all run as one user, and so share that limit.
   */
  public static ProcessLimits forServerOrClerk() {
    return new ProcessLimits(128, 4096, 64, 600, 64);
  }

  long addressSpaceMb() {
    return (long) heapMb + RESERVED_MB;
  }
}
