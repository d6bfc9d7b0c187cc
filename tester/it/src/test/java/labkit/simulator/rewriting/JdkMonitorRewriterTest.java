package labkit.simulator.rewriting;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import labkit.runner.BuiltKit;
import labkit.runner.ChildProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class JdkMonitorRewriterTest {

  static final class UsesAMap {

    private UsesAMap() {}

    public static void main(String[] arguments) {
      Map<Integer, Integer> map = new ConcurrentHashMap<>();
      for (int i = 0; i < 10_000; i++) {
        map.merge(i % 10, 1, Integer::sum);
      }
      System.out.println(map);
    }
  }

  @Test
  void hotSpotCompilesRewrittenSynchronizedBlocks() throws Exception {
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "@build/jvm.args",
            "@build/sim.args",
            "-Xbatch",
            "-XX:CompileCommand=quiet",
            "-XX:CompileCommand=compileonly,*ConcurrentHashMap::merge",
            "-XX:+PrintCompilation",
            "-Xlog:monitormismatch",
            "-cp",
            BuiltKit.WITH_TESTS,
            UsesAMap.class.getName());
    Process jvm = ChildProcess.of(command).redirectErrorStream(true).start();

    assertThat(new String(jvm.getInputStream().readAllBytes(), UTF_8))
        .contains("ConcurrentHashMap::merge", "9=1000")
        .doesNotContain("Monitor mismatch", "COMPILE SKIPPED");
  }
}
