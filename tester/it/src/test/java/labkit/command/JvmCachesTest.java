package labkit.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import labkit.runner.ChildProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class JvmCachesTest {

  private static final Pattern MACHINE_CODE = Pattern.compile("Loaded \\d+ AOT code entries");

  @Test
  void aRecordedCacheHoldsNoMachineCode(@TempDir Path folder) throws Exception {
    Path control = folder.resolve("control.aot");
    java(
        List.of(
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:+AOTAdapterCaching",
            "-XX:AOTCacheOutput=" + control));
    assertThat(loadingLog(control))
        .as("a cache that has machine code")
        .containsPattern(MACHINE_CODE);

    Path cache = folder.resolve("version.aot");
    java(JvmCaches.recordingOptions(cache));
    assertThat(loadingLog(cache)).doesNotContainPattern(MACHINE_CODE);
  }

  @Test
  void aRecordingYieldsToOtherTerminalsToo(@TempDir Path folder) throws Exception {
    Path group = Path.of("/proc/self/autogroup");
    assumeTrue(Files.exists(group), "needs Linux's autogroups");
    String ownGroup = Files.readString(group);
    Path seen = folder.resolve("with space");

    JvmCaches.startWithLowPriority(
            List.of("sh", "-c", "{ nice; cat " + group + "; } >\"$0\"", seen.toString()))
        .orElseThrow()
        .waitFor();

    assertThat(Files.readString(seen)).startsWith("19\n").endsWith("nice 19\n");
    assertThat(Files.readString(group)).isEqualTo(ownGroup);
  }

  private static String loadingLog(Path cache) throws IOException, InterruptedException {
    return java(List.of("-XX:AOTMode=on", "-XX:AOTCache=" + cache, "-Xlog:aot+codecache*"));
  }

  private static String java(List<String> options) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(options);
    command.add("-version");
    Process process = ChildProcess.of(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
