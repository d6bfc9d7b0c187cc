package labkit.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperationTextTest {

  @ParameterizedTest
  @ValueSource(strings = {"", "a", "version 3)", "tab\t, line\n, \"quotes\"", "\") to S1"})
  void roundTripsArbitraryKeysAndValues(String text) {
    String put = OperationText.put(text, text, 7);
    assertThat(OperationText.isPut(put)).isTrue();
    assertThat(OperationText.isGet(put)).isFalse();
    assertThat(OperationText.versionIn(put)).isEqualTo(7);
    assertThat(OperationText.versionIn(OperationText.value(text, 8))).isEqualTo(8);
    assertThat(OperationText.serverOf(put)).isEmpty();
    assertThat(OperationText.isGet(OperationText.get(text))).isTrue();
    assertThat(OperationText.asLockCall(OperationText.acquire(text)))
        .contains(new OperationText.LockCall(true, text));
    assertThat(OperationText.asLockCall(OperationText.release(text)))
        .contains(new OperationText.LockCall(false, text));
  }

  @Test
  void truncatesLongTextToOneLine() {
    assertThat(OperationText.put("a\nb", "x".repeat(41), 2))
        .isEqualTo("Put(\"a?b\", \"" + "x".repeat(37) + "...\", version 2)");
    assertThat(OperationText.truncate("x".repeat(40))).isEqualTo("x".repeat(40));
  }

  @Test
  void aSubmitNamesItsRequestAndServer() {
    String call = OperationText.submit("Inc[]", 12);
    assertThat(OperationText.asSubmit(call)).contains(new OperationText.Submit("Inc[]", 12));
    assertThat(OperationText.serverOf(call)).contains(12);
    assertThat(OperationText.asSubmit("append(3) to S1")).isEmpty();
    assertThat(OperationText.serverOf("append(3) to S1")).contains(1);
  }

  @Test
  void aConfigurationNamesItsGroups() {
    String change = OperationText.changeConfigTo(4, List.of(13, 1));
    assertThat(change).isEqualTo("changeConfigTo(4: G1 G13)");
    assertThat(OperationText.groupsOf(change)).contains(List.of(1, 13));
    assertThat(OperationText.isInitConfig(change)).isFalse();
    String first = OperationText.initConfig(1, List.of());
    assertThat(OperationText.groupsOf(first)).contains(List.of());
    assertThat(OperationText.isInitConfig(first)).isTrue();
    assertThat(OperationText.groupsOf(OperationText.INIT_CONTROLLER)).isEmpty();
  }
}
