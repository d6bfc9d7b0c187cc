package labkit.simulator.rewriting;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class RewrittenClassCacheTest {

  @Test
  void cachesJdkAndKitClasses() throws IOException {
    RewrittenClassCache.ensureCached();
    Map<String, byte[]> cached = RewrittenClassCache.read();
    try (InputStream map = HashMap.class.getResourceAsStream("HashMap.class")) {
      assertThat(cached.get("java/util/HashMap"))
          .isEqualTo(JdkRewriter.rewrite(Objects.requireNonNull(map).readAllBytes()));
    }
    assertThat(cached.get("labrpc/Network")).isNotNull();
    assertThat(cached.get("raft/Raft")).as("a solution class").isNull();
    assertThat(cached.get("labkit/report/Log")).as("an observer class").isNull();
  }

  @Test
  void ignoresTheCacheOfAnotherKit() throws IOException {
    RewrittenClassCache.ensureCached();
    assertThat(RewrittenClassCache.read("another kit").get("java/util/HashMap")).isNull();
  }
}
