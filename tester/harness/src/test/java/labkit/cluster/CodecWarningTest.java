package labkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import codec.Codec;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CodecWarningTest {

  private record Snapshot(Map<String, String> values) {}

  private static void saveTwice() {
    Snapshot snapshot = new Snapshot(new TreeMap<>(Comparator.reverseOrder()));
    Codec.encode(snapshot);
    Codec.encode(snapshot);
  }

  @Test
  void warnsOnceInEachTestWithoutFailingIt() {
    for (int test = 0; test < 2; test++) {
      assertThat(Outcome.passes(() -> Clusters.startOne(CodecWarningTest::saveTwice)))
          .containsOnlyOnce("note: Snapshot.values loses its comparator");
    }
  }
}
