package labkit.workers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import labkit.processes.NodeCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A JVM silently does without a cache that another JDK has written. */
class UnusableCacheTest {

  @TempDir private Path folder;

  private Path cache() throws IOException {
    return Files.write(folder.resolve("other.aot"), new byte[5000]);
  }

  @Test
  void inASimulation() throws Exception {
    List<String> options = new ArrayList<>(Files.readAllLines(Path.of("build", "sim.args")));
    options.addAll(SimulationArchive.options(List.of("-XX:SharedArchiveFile=" + cache())));
    assertThat(errorsWith(options, "-XX:SharedArchiveFile=" + cache())).isEmpty();
  }

  @Test
  void inAServersProcess() throws Exception {
    assertThat(errorsWith(NodeCommand.withClassPath("."), "-XX:AOTCache=" + cache())).isEmpty();
  }

  /** Starts a JVM with the cache, and with the options that are about logging. */
  private static String errorsWith(List<String> options, String cache) throws Exception {
    List<String> logging = options.stream().filter(it -> it.startsWith("-Xlog")).toList();
    Process process = Jvm.processBuilder(Jvm.command(logging, List.of(cache, "--version"))).start();
    String errors = new String(process.getErrorStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).isZero();
    return errors;
  }
}
