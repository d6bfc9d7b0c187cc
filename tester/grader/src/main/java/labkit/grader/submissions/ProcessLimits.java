package labkit.grader.submissions;

import java.util.List;

/**
 * The resource limits of a process in a sandbox. The limit on processes is for all of its user.
 *
 * @param heapMb heap of its JVM; the command must set it with {@code -Xmx}
 * @param temporaryMb the size of its temporary files
 */
public record ProcessLimits(
    int heapMb, int processes, int fileMb, int cpuSeconds, int temporaryMb) {

  /** Address space that a JVM reserves besides its heap, which is more than it uses. */
  private static final int RESERVED_MB = 3 * 1024;

  public ProcessLimits {
    if (heapMb <= 0 || processes <= 0 || fileMb < 0 || cpuSeconds <= 0 || temporaryMb <= 0) {
      throw new IllegalArgumentException("process limits must be positive");
    }
  }

  public static ProcessLimits ofCompiler() {
    return new ProcessLimits(512, 256, 64, 120, 64);
  }

  /** Limits of a worker, which simulates many runs. */
  public static ProcessLimits ofWorker(int heapMb) {
    return new ProcessLimits(heapMb, 1024, 64, 3600, 256);
  }

  /** Limits of a server or clerk, when all those of a test are processes of one user. */
  public static ProcessLimits ofNode() {
    return new ProcessLimits(128, 4096, 64, 600, 64);
  }

  /** The beginning of a command line that sets the limits for the rest. */
  List<String> prefix() {
    long addressBytes = ((long) heapMb + RESERVED_MB) << 20;
    return List.of(
        "/usr/bin/prlimit --core=0 --nproc=%d --as=%d --fsize=%d --cpu=%d --"
            .formatted(processes, addressBytes, (long) fileMb << 20, cpuSeconds)
            .split(" "));
  }
}
