package labkit.cluster.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class OldRequestsTest {

  private static final byte[] REQUEST = {1};

  private final OldRequests requests = new OldRequests();

  // If the duplicate arrived first, the clerk would be told that its executed Put had failed.
  @Test
  void neverRedeliversARequestThatIsStillInFlight() {
    requests.startRecording();
    requests.onSent(1, new OldRequests.OldRequest("C0-0", 0, "KvServer.put", REQUEST));
    assertThat(requests.pickRandom(0, new Random(1))).isEmpty();

    requests.onSettled(1);
    assertThat(requests.pickRandom(0, new Random(1)))
        .hasValueSatisfying(old -> {
          assertThat(old.method()).isEqualTo("KvServer.put");
          assertThat(old.request()).isEqualTo(REQUEST);
        });
    assertThat(requests.pickRandom(1, new Random(1))).isEmpty();
  }

  @Test
  void ignoresRequestsSentBeforeKeep() {
    requests.onSent(1, new OldRequests.OldRequest("C0-0", 0, "KvServer.put", REQUEST));
    requests.startRecording();
    requests.onSettled(1);
    assertThat(requests.pickRandom(0, new Random(1))).isEmpty();
  }
}
