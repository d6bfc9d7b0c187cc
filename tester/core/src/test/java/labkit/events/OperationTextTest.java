package labkit.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperationTextTest {

  @ParameterizedTest
  @ValueSource(strings = {"", "a", "version 3)", "tab\t, line\n, \"quotes\"", "\") to S1"})
  void roundTripsArbitraryKeysAndValues(String text) {
    String put = OperationText.put(text, text, 7);
    String shown = OperationText.truncate(text);
    assertThat(OperationParser.parseRequest("k", put)).isEqualTo(KvOperation.put("k", shown, 7));
    assertThat(OperationParser.parseResponse(OperationText.value(text, 8)))
        .isEqualTo(new Response.Found(shown, 8));
    assertThat(OperationParser.parseTarget(put)).isEmpty();
    assertThat(OperationParser.parseRequest("k", OperationText.get(text)))
        .isEqualTo(KvOperation.get("k"));
    assertThat(parse(OperationText.acquire(text))).isEqualTo(new Request.Lock(true, text));
    assertThat(parse(OperationText.release(text))).isEqualTo(new Request.Lock(false, text));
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
    assertThat(parse(call)).isEqualTo(new RecordValue("Inc", Map.of()));
    assertThat(OperationParser.parseTarget(call)).contains(12);
    assertThat(parse("append(3) to S1")).isEqualTo(Request.Simple.OTHER);
    assertThat(OperationParser.parseTarget("append(3) to S1")).contains(1);
  }

  @Test
  void aConfigurationNamesItsGroups() {
    String change = OperationText.changeConfigTo(4, List.of(13, 1));
    assertThat(change).isEqualTo("changeConfigTo(4: G1 G13)");
    assertThat(parse(change)).isEqualTo(new Request.Configure(false, List.of(1, 13)));
    String first = OperationText.initConfig(1, List.of());
    assertThat(parse(first)).isEqualTo(new Request.Configure(true, List.of()));
    assertThat(parse(OperationText.INIT_CONTROLLER)).isEqualTo(Request.Simple.INIT_CONTROLLER);
  }

  private static Request parse(String label) {
    return OperationParser.parseRequest("", label);
  }
}
