package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatchScreenTest {

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void repeatsTheNotesOnlyIfItHasClearedTheScreen(boolean isTerminal) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);

    new WatchScreen("rsm1", List.of("note: ignored"), isTerminal, out).beginRound();

    assertThat(text.toString(StandardCharsets.UTF_8).endsWith("\nnote: ignored\n"))
        .isEqualTo(isTerminal);
  }
}
