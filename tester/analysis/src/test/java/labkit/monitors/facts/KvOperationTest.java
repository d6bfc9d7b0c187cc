package labkit.monitors.facts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.KvOperation;
import labkit.events.MessageJson;
import labkit.timeline.service.RequestReader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KvOperationTest {

  @ParameterizedTest
  @ValueSource(longs = {0, 7, 4_294_967_297L, Long.MAX_VALUE})
  void parsesVersionsOfAnySize(long version) {
    String request = "{\"key\":\"k\",\"value\":\"v\",\"version\":%d}".formatted(version);
    Event.Sent sent =
        new Event.Sent(
            1, Caller.client(0), 0, "KvServer.put", MessageJson.whole(request.getBytes(UTF_8)));
    assertThat(RequestReader.readRpc(sent)).contains(KvOperation.put("k", "v", version));
  }
}
