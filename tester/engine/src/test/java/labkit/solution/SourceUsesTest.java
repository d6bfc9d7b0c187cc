package labkit.solution;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SourceUsesTest {

  @Test
  void followsNamesInCodeButNotInCommentsOrStrings() {
    String skeleton =
        "class Server implements Service { /** Calls */ String s = \"Calls\"; } // Calls";
    Map<Path, String> rpc =
        Map.of(
            Path.of("Service.java"), "interface Service { void put(PutArgs args); }",
            Path.of("PutArgs.java"), "record PutArgs() {}",
            Path.of("Put.java"), "record Put() {}",
            Path.of("Calls.java"), "class Calls { Put put; }");

    assertThat(SourceUses.unused(List.of(skeleton), rpc))
        .containsExactly(Path.of("Calls.java"), Path.of("Put.java"));
  }
}
