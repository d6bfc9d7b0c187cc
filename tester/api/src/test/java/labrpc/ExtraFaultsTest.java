package labrpc;

import static org.assertj.core.api.Assertions.assertThat;

import codec.Codec;
import java.time.Duration;
import java.util.Random;
import labrpc.SingleServerNetwork.Ping;
import labrpc.SingleServerNetwork.Pong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the faults that the course's network lacks: duplicates, one-way loss and late delivery. */
@Timeout(120)
class ExtraFaultsTest {

  private final Echo echo = new Echo();
  private SingleServerNetwork net = new SingleServerNetwork(echo);

  @Test
  void duplicatesOneRequestInTenWhenEnabled() throws Exception {
    net = new SingleServerNetwork(new Random(2026), echo);
    net.network.duplicating(true);
    int calls = 1000;
    for (int i = 0; i < calls; i++) {
      assertThat(net.ping(i)).contains(new Pong(i));
    }
    net.joinHandlers();
    // Six standard deviations.
    assertThat(echo.arrived.size() - calls).isBetween(100 - 57, 100 + 57);
  }

  @Test
  void duplicatesNothingByDefault() throws Exception {
    for (int i = 0; i < 100; i++) {
      assertThat(net.ping(i)).isPresent();
    }
    net.joinHandlers();
    assertThat(echo.arrived).hasSize(100).doesNotHaveDuplicates();
  }

  @Test
  void dropsAnEndsRequests() {
    net = new SingleServerNetwork(new Random(1), echo);
    net.network.targetedFaults().loseRequests("e", true);
    assertThat(net.ping(1)).isEmpty();
    assertThat(echo.arrived).isEmpty();

    net.network.targetedFaults().loseRequests("e", false);
    assertThat(net.ping(2)).isPresent();
  }

  @Test
  void dropsAnEndsRepliesButDeliversItsRequests() {
    net.network.targetedFaults().loseReplies("e", true);
    assertThat(net.ping(1)).isEmpty();
    assertThat(echo.arrived).containsExactly(1);

    net.network.targetedFaults().loseReplies("e", false);
    assertThat(net.ping(2)).isPresent();
  }

  @Test
  void deliversAHeldReplyAfterItsServerIsDeleted() throws Exception {
    net.network.targetedFaults().holdReplies("e", Duration.ofMillis(300));
    long start = System.nanoTime();
    SingleServerNetwork.BackgroundCall call = net.pingInBackground(1);
    while (echo.arrived.isEmpty()) {
      Thread.sleep(1);
    }
    net.joinHandlers();
    net.network.deleteServer("s");
    assertThat(call.result()).contains(new Pong(1));
    assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(300_000_000L);
  }

  @Test
  void deliversALateRequestAndDiscardsTheReply() throws Exception {
    net.network.arrivesLate("c", "s", "Echo.ping", Codec.encode(new Ping(7)));
    net.joinHandlers();
    assertThat(echo.arrived).containsExactly(7);

    net.network.deleteServer("s");
    net.network.arrivesLate("c", "s", "Echo.ping", Codec.encode(new Ping(8)));
    net.joinHandlers();
    assertThat(echo.arrived).containsExactly(7);
  }
}
