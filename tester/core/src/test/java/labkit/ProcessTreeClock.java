package labkit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Measures the CPU time of this JVM and its descendants. Not thread-safe.
 *
 * <p>Linux credits a process with the time of the children that it has waited for, which covers
 * those that start and end between two samples. But nobody is credited for a worker whose command
 * exits first, so the samples also count each living process. Only an orphan's time after its last
 * sample is lost.
 */
final class ProcessTreeClock {

  private static final double TICKS_PER_SECOND = 100; // USER_HZ

  /** The position of utime in /proc/PID/stat, counting from the field after the command. */
  private static final int UTIME = 11;

  /** A process's own CPU time, and that of the children that it has waited for. */
  record Ticks(long own, long children) {
    static final Ticks NONE = new Ticks(0, 0);
  }

  private Map<Long, Ticks> lastSample = Map.of();

  static boolean isSupported() {
    return Files.exists(Path.of("/proc/self/stat"));
  }

  double secondsSinceLastSample() {
    Map<Long, Ticks> sample = new HashMap<>();
    // Parents come first, so a child that ends meanwhile is never counted twice.
    Stream.concat(Stream.of(ProcessHandle.current()), ProcessHandle.current().descendants())
        .map(ProcessHandle::pid)
        .forEach(pid -> read(pid).ifPresent(ticks -> sample.put(pid, ticks)));
    return advanceTo(sample) / TICKS_PER_SECOND;
  }

  /** Returns the ticks since the previous sample, given each living process's by its ID. */
  long advanceTo(Map<Long, Ticks> sample) {
    long own = 0;
    long credited = 0;
    for (var process : sample.entrySet()) {
      Ticks before = lastSample.getOrDefault(process.getKey(), Ticks.NONE);
      own += process.getValue().own() - before.own();
      credited += process.getValue().children() - before.children();
    }
    long alreadyCounted =
        lastSample.entrySet().stream()
            .filter(process -> !sample.containsKey(process.getKey()))
            .mapToLong(ended -> ended.getValue().own() + ended.getValue().children())
            .sum();
    lastSample = sample;
    return own + Math.max(0, credited - alreadyCounted);
  }

  private static Optional<Ticks> read(long pid) {
    try {
      String stat = Files.readString(Path.of("/proc/" + pid, "stat"), StandardCharsets.ISO_8859_1);
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
      return Optional.of(new Ticks(sumOfTwo(fields, UTIME), sumOfTwo(fields, UTIME + 2)));
    } catch (IOException | IndexOutOfBoundsException _) {
      return Optional.empty(); // it has just ended
    }
  }

  /** User time and system time. */
  private static long sumOfTwo(String[] fields, int first) {
    return Long.parseLong(fields[first]) + Long.parseLong(fields[first + 1]);
  }
}
