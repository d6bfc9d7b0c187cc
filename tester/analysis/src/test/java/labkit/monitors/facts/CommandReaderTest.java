package labkit.monitors.facts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The text by which commands are compared across processes. */
class CommandReaderTest {

  private record Install(Map<String, Integer> data, byte[] more) {}

  private static String text(Object command) {
    return new CommandReader().text(command).orElse("unreadable");
  }

  @Test
  void ignoresMapOrder() {
    Map<String, Integer> other = new LinkedHashMap<>(Map.of("b", 2));
    other.put("a", 1);
    assertThat(text(new Install(new HashMap<>(Map.of("a", 1, "b", 2)), new byte[] {7})))
        .isEqualTo(text(new Install(other, new byte[] {7})))
        .isEqualTo("Install[data=[a=1, b=2], more=[7]]");
  }

  @Test
  void treatsUnknownJdkClassesAsUnreadable() {
    assertThat(text(List.of(new StringBuilder("x")))).isEqualTo("unreadable");
  }
}
