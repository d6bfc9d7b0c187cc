package labkit.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class OperationTextTest {

  @Test
  void truncatesLongTextToOneLine() {
    assertThat(OperationText.put("a\nb", "x".repeat(41), 2))
        .isEqualTo("Put(\"a?b\", \"" + "x".repeat(37) + "...\", version 2)");
    assertThat(OperationText.truncate("x".repeat(40))).isEqualTo("x".repeat(40));
  }

  @Test
  void aSubmitNamesItsRequestAndServer() {
    assertThat(OperationText.submit("Inc[]", 12)).isEqualTo("submit(Inc[]) to S12");
  }

  @Test
  void aConfigurationNamesItsGroups() {
    String change = OperationText.changeConfigTo(4, List.of(13, 1));
    assertThat(change).isEqualTo("changeConfigTo(4: G1 G13)");
    assertThat(OperationText.initConfig(1, List.of())).isEqualTo("initConfig(1:)");
  }
}
