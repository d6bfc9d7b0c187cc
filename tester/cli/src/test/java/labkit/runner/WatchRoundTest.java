package labkit.runner;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import labkit.UsageException;
import org.junit.jupiter.api.Test;

class WatchRoundTest {

  @Test
  void rejectsInvalidSeedRange() {
    Flags flags = Flags.parse("some.Tests", "-sim");

    assertThatThrownBy(
            () -> new WatchRound(flags, "few", Map.of(), new WatchScreen("rsm1", List.of())))
        .isInstanceOf(UsageException.class)
        .hasMessageStartingWith("SEEDS: 'few'");
  }
}
