package labkit.serve;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import labkit.MoreOf;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("exclusive")
@EnabledOnOs(value = OS.LINUX, disabledReason = "reads /proc")
class ReplicaMemoryTest {

  private static final String VALUE = "v".repeat(60_000);
  private static final Duration PAUSE = Duration.ofSeconds(10);

  private final Layout layout;
  private int keys;

  ReplicaMemoryTest(@TempDir Path data) {
    layout = FreePorts.layout(3, data);
  }

  @Test
  @MoreOf("ChaosTest.staysLinearizableAndBounded")
  void staysBoundedWithALargeStoreAndAPausedFollower() throws Exception {
    try (ReplicaProcesses replicas = new ReplicaProcesses(layout)) {
      replicas.startMissing();
      addKeys(200);
      replicas.signal("STOP", List.of(2));
      addKeys(20); // from here on, replica 2 needs a snapshot
      Thread.sleep(PAUSE);
      replicas.signal("CONT", List.of(2));
      replicas.signal("STOP", List.of(1));
      addKeys(1); // commits only once replica 2 has caught up

      replicas.assertPeakMemoryIsBounded();
    }
  }

  private void addKeys(int count) {
    for (int i = 0; i < count; i++) {
      String key = "key" + keys++;
      await()
          .ignoreExceptionsInstanceOf(IOException.class)
          .pollDelay(Duration.ZERO)
          .atMost(Duration.ofMinutes(1))
          .until(() -> tryCreate(key));
    }
  }

  /** During startup or an election, a Put may fail or have an unknown outcome. */
  private boolean tryCreate(String key) throws IOException {
    try (HttpConnection http = new HttpConnection(layout.httpAddress(0))) {
      return http.put(key, VALUE, 0).status() == HttpStatus.OK.code
          || http.get(key).status() == HttpStatus.OK.code;
    }
  }
}
