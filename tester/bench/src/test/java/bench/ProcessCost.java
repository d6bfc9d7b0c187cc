package bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.simulator.Simulation;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.math.NumberUtils;

/**
 * The elapsed time of a process, and the CPU time that it and all its descendants used.
 *
 * @param peakMb the most memory that they used at once, counting shared pages once; 0 outside Linux
 * @param isLowerBound whether the measurement ended before what it was waiting for
 */
record ProcessCost(double cpuSeconds, double elapsedSeconds, double peakMb, boolean isLowerBound) {

  static final Duration SAMPLE_INTERVAL = Duration.ofMillis(50);

  /**
   * Samples a process and its descendants, and so misses at most one interval of each. The totals
   * that {@code time} prints would miss whole processes: those that are killed without being waited
   * for, and those in a sandbox.
   */
  static final class Meter {
    /** Reading a process's memory takes milliseconds. */
    private static final int SAMPLES_PER_MEMORY_READING = 20;

    private final Process process;
    private final long startNanos = System.nanoTime();
    private final Map<ProcessHandle, Usage> usage = new HashMap<>();
    private int samples;
    private double peakMb;

    private final Map<Path, Double> secondsByCompilerThread = new HashMap<>();

    /** One process. Its times count from the meter's start, and {@code jitSeconds} needs Linux. */
    record Usage(
        long pid,
        String command,
        double cpuSeconds,
        double jitSeconds,
        double startSeconds,
        double elapsedSeconds) {

      boolean detectsRaces() {
        return command.contains("-D" + Simulation.RACES_PROPERTY);
      }

      boolean isSimulating() {
        return command.contains("sim.args") && !detectsRaces();
      }

      boolean isAuditor() {
        return command.endsWith(".WorkerMain") && !command.contains("sim.args");
      }

      boolean isServer() {
        return command.contains(".NodeMain") && !isAuditor();
      }

      boolean isGrader() {
        return !command.contains("sim.args") && !isAuditor() && !isServer();
      }
    }

    Meter(Process process) {
      this.process = process;
    }

    ProcessCost sample() {
      List<ProcessHandle> all =
          Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
      double now = (System.nanoTime() - startNanos) / 1e9;
      boolean isThorough = samples++ % SAMPLES_PER_MEMORY_READING == 0;
      for (ProcessHandle each : all) {
        ProcessHandle.Info info = each.info();
        Optional<String> command = info.commandLine(); // empty once it is exiting
        if (command.isPresent() && info.totalCpuDuration().isPresent()) {
          Usage last = usage.getOrDefault(each, new Usage(each.pid(), "", 0, 0, now, 0));
          double cpu = info.totalCpuDuration().get().toNanos() / 1e9;
          double jit = last.jitSeconds + (isThorough ? newJitSeconds(each) : 0);
          usage.put(
              each,
              new Usage(
                  each.pid(), command.get(), cpu, jit, last.startSeconds, now - last.startSeconds));
        }
      }
      if (isThorough) {
        peakMb = Math.max(peakMb, all.stream().mapToDouble(Meter::memoryMb).sum());
      }
      double cpu = usage.values().stream().mapToDouble(Usage::cpuSeconds).sum();
      return new ProcessCost(cpu, now, peakMb, false);
    }

    /** What a JVM's compiler threads, which come and go, have used since the last reading. */
    private double newJitSeconds(ProcessHandle process) {
      double added = 0;
      try (Stream<Path> threads = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
        for (Path thread : threads.toList()) {
          String[] status = Files.readString(thread.resolve("stat")).split(" CompilerThre\\) ", 2);
          if (status.length == 2) {
            String[] fields = status[1].split(" ", -1); // 11 and 12 count hundredths of a second
            double seconds = (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / 100.0;
            added += seconds - secondsByCompilerThread.getOrDefault(thread, 0.0);
            secondsByCompilerThread.put(thread, seconds);
          }
        }
      } catch (IOException | UncheckedIOException _) {
        // The process or a thread has ended.
      }
      return added;
    }

    private static double memoryMb(ProcessHandle process) {
      try {
        String totals = Files.readString(Path.of("/proc/" + process.pid() + "/smaps_rollup"));
        return NumberUtils.toLong(
                StringUtils.strip(StringUtils.substringBetween(totals, "Pss:", "kB")))
            / 1024.0;
      } catch (IOException _) {
        return 0;
      }
    }

    ProcessCost awaitExit() throws InterruptedException {
      do {
        sample();
      } while (!process.waitFor(SAMPLE_INTERVAL));
      return sample();
    }

    List<Usage> processes() {
      return List.copyOf(usage.values());
    }
  }

  static ProcessCost awaitExit(Process process) throws InterruptedException {
    return new Meter(process).awaitExit();
  }

  ProcessCost asLowerBound() {
    return new ProcessCost(cpuSeconds, elapsedSeconds, peakMb, true);
  }

  ProcessCost since(ProcessCost start) {
    return new ProcessCost(
        cpuSeconds - start.cpuSeconds, elapsedSeconds - start.elapsedSeconds, peakMb, isLowerBound);
  }
}
