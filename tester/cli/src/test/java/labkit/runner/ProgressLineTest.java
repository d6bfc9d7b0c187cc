package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Progress output when stderr is not a terminal. */
class ProgressLineTest {

  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @Test
  void printsSeparateLinesWithoutTerminal() {
    show(Duration.ZERO);
    assertThat(err.toString(StandardCharsets.UTF_8)).isEqualTo("1 of 9\n2 of 9\n");
  }

  @Test
  void printsNothingIfOtherLinesCameMeanwhile() {
    show(Duration.ofDays(1));
    assertThat(err.size()).isZero();
  }

  private void show(Duration minInterval) {
    ProgressLine line = new ProgressLine(err, false, minInterval);
    line.show("1 of 9");
    line.clear();
    line.show("2 of 9");
  }
}
