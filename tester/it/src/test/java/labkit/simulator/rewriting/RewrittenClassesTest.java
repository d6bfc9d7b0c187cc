package labkit.simulator.rewriting;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class RewrittenClassesTest {

  @Test
  void keepsTheClassesOfTheJdkAndTheKit() throws IOException {
    RewrittenClasses.keep();
    Map<String, byte[]> kept = RewrittenClasses.read();
    try (InputStream map = HashMap.class.getResourceAsStream("HashMap.class")) {
      assertThat(kept.get("java/util/HashMap"))
          .isEqualTo(JdkRewriter.rewrite(Objects.requireNonNull(map).readAllBytes()));
    }
    assertThat(kept.get("labrpc/Network")).isNotNull();
    assertThat(kept.get("raft/Raft")).as("of a solution").isNull();
    assertThat(kept.get("labkit/report/Log")).as("only observes").isNull();
  }

  @Test
  void doesNotUseThoseOfAnotherKit() throws IOException {
    RewrittenClasses.keep();
    assertThat(RewrittenClasses.read("another kit").get("java/util/HashMap")).isNull();
  }
}
