package labkit.explain.minimize;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import labkit.script.ScriptFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Shrinks a script against stand-ins for the simulator, which fail on certain lines. */
class ScriptMinimizerTest {

  private static final ScriptFile SCRIPT =
      new ScriptFile("shrinking.play", "elect S0\nwait 0.5\ncrash S1\nwait 1\ncrash S0\nheal\n");
  private static final Path SHORTENED = Path.of("target/timeline/shrinking-short.play");

  @BeforeEach
  void deleteEarlierResult() throws IOException {
    Files.deleteIfExists(SHORTENED);
  }

  @Test
  void savesTheNeededLinesAndMergesWaits() {
    Optional<List<String>> report = minimize(failsWith(List.of("wait 0.5", "wait 1", "crash S0")));

    assertThat(SHORTENED).hasContent("wait 1.5\ncrash S0");
    assertThat(report.orElseThrow().getLast()).endsWith(SHORTENED.toString());
  }

  @Test
  void doesNotSettleForADifferentFailure() {
    minimize(
        script -> Optional.of(script.text().contains("crash S1") ? "lost entry" : "no leader"));

    assertThat(SHORTENED).hasContent("crash S1");
  }

  @Test
  void savesNothingIfEveryLineIsNeeded() {
    assertThat(minimize(failsWith(SCRIPT.actions()))).isPresent();
    assertThat(SHORTENED).doesNotExist();
  }

  @Test
  void reportsNothingIfTheScriptPasses() {
    assertThat(minimize(_ -> Optional.empty())).isEmpty();
  }

  private static Function<ScriptFile, Optional<String>> failsWith(List<String> lines) {
    return script ->
        script.actions().containsAll(lines) ? Optional.of("lost entry") : Optional.empty();
  }

  private static Optional<List<String>> minimize(Function<ScriptFile, Optional<String>> run) {
    return new ScriptMinimizer(run).minimize(SCRIPT);
  }
}
