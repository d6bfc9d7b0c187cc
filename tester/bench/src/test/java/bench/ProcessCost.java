package bench;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The elapsed time of a process, and the CPU time that it and all its descendants used. */
record ProcessCost(double cpuSeconds, double elapsedSeconds) {

  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(50);

  /**
   * Samples the processes until the first one exits, and so misses at most one interval of each.
   * The totals that {@code time} prints would miss whole processes: those that are killed without
   * being waited for, and those in a sandbox.
   */
  static ProcessCost awaitExit(Process process) throws InterruptedException {
    long startNanos = System.nanoTime();
    Map<ProcessHandle, Long> cpuNanos = new HashMap<>();
    do {
      Stream.concat(Stream.of(process.toHandle()), process.descendants())
          .forEach(
              it -> it.info().totalCpuDuration().ifPresent(cpu -> cpuNanos.put(it, cpu.toNanos())));
    } while (!process.waitFor(SAMPLE_INTERVAL));
    long totalNanos = cpuNanos.values().stream().mapToLong(Long::longValue).sum();
    return new ProcessCost(totalNanos / 1e9, (System.nanoTime() - startNanos) / 1e9);
  }
}
