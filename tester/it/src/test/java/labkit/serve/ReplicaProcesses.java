package labkit.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import labkit.runner.ChildProcess;
import org.junit.jupiter.api.condition.OS;

/** The processes of a service, started as the launcher starts them, from this JVM's class path. */
final class ReplicaProcesses implements AutoCloseable {

  private static final long MAX_RESIDENT_BYTES = 400_000_000;

  private final Layout layout;
  private final Path log;
  private final Map<Integer, Process> running = new ConcurrentHashMap<>();

  ReplicaProcesses(Layout layout) throws IOException {
    this.layout = layout;
    log = Files.createDirectories(layout.data()).resolve("output.txt");
  }

  List<Integer> all() {
    return IntStream.range(0, layout.servers()).boxed().toList();
  }

  /** Starts every replica that has been killed or has never run. */
  void startMissing() throws IOException {
    for (int replica : all()) {
      if (!running.containsKey(replica)) {
        String classPath = System.getProperty("java.class.path");
        running.put(
            replica,
            ChildProcess.of(Launcher.command(classPath, layout, replica, "", ""))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start());
      }
    }
  }

  long pid(int replica) {
    return process(replica).pid();
  }

  private Process process(int replica) {
    Process process = running.get(replica);
    if (process == null) {
      throw new IllegalStateException("replica " + replica + " is not running");
    }
    return process;
  }

  /** Kills the replicas at the same moment, as {@code kill -9} would. */
  void kill(List<Integer> replicas) {
    replicas.forEach(replica -> process(replica).destroyForcibly());
    replicas.forEach(replica -> process(replica).onExit().join());
    running.keySet().removeAll(replicas);
  }

  void signal(String name, List<Integer> replicas) throws IOException, InterruptedException {
    for (int replica : replicas) {
      signal(name, pid(replica));
    }
  }

  static void signal(String name, long pid) throws IOException, InterruptedException {
    ChildProcess.of(List.of("sh", "-c", "kill -" + name + " " + pid)).start().waitFor();
  }

  /** What the replicas have printed. */
  String output() throws IOException {
    return Files.readString(log);
  }

  /** Checks nothing outside Linux, because it reads /proc. */
  void assertPeakMemoryIsBounded() throws IOException {
    if (OS.LINUX.isCurrentOs()) {
      for (int replica : all()) {
        assertThat(peakResidentBytes(pid(replica))).isLessThan(MAX_RESIDENT_BYTES);
      }
    }
  }

  private static long peakResidentBytes(long pid) throws IOException {
    return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
        .filter(line -> line.startsWith("VmHWM:"))
        .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
        .findFirst()
        .orElseThrow();
  }

  @Override
  public void close() {
    kill(List.copyOf(running.keySet()));
  }
}
