package bench;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The elapsed time of a process, and the CPU time that it and all its descendants used.
 *
 * @param isLowerBound whether the measurement ended before what it was waiting for
 */
record ProcessCost(double cpuSeconds, double elapsedSeconds, boolean isLowerBound) {

  static final Duration SAMPLE_INTERVAL = Duration.ofMillis(50);

  /**
   * Samples a process and its descendants, and so misses at most one interval of each. The totals
   * that {@code time} prints would miss whole processes: those that are killed without being waited
   * for, and those in a sandbox.
   */
  static final class Meter {

    private final Process process;
    private final long startNanos = System.nanoTime();
    private final Map<ProcessHandle, Long> cpuNanos = new HashMap<>();

    Meter(Process process) {
      this.process = process;
    }

    ProcessCost sample() {
      Stream.concat(Stream.of(process.toHandle()), process.descendants())
          .forEach(
              it -> it.info().totalCpuDuration().ifPresent(cpu -> cpuNanos.put(it, cpu.toNanos())));
      long totalNanos = cpuNanos.values().stream().mapToLong(Long::longValue).sum();
      return new ProcessCost(totalNanos / 1e9, (System.nanoTime() - startNanos) / 1e9, false);
    }
  }

  static ProcessCost awaitExit(Process process) throws InterruptedException {
    Meter meter = new Meter(process);
    do {
      meter.sample();
    } while (!process.waitFor(SAMPLE_INTERVAL));
    return meter.sample();
  }

  ProcessCost asLowerBound() {
    return new ProcessCost(cpuSeconds, elapsedSeconds, true);
  }

  ProcessCost since(ProcessCost start) {
    return new ProcessCost(
        cpuSeconds - start.cpuSeconds, elapsedSeconds - start.elapsedSeconds, isLowerBound);
  }
}
