package labkit.events;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OneLineTest {
  @Test
  void contrastSkipsALongCommonStart() {
    String start = "x".repeat(100);
    assertThat(OneLine.contrast(start + "=1", start + "=2", 20)).isEqualTo("…xxxxxxxxx=1");
    assertThat(OneLine.contrast("a=1", "a=2", 20)).isEqualTo("a=1");
  }
}
