package labrpc;

import static labrpc.ScriptedRandom.givingUpAfter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import labrpc.SingleServerNetwork.Ping;
import labrpc.SingleServerNetwork.Pong;
import org.junit.jupiter.api.Test;

/** Tests calls, connections and counters on a reliable network. */
class CallTest {

  record Names(List<String> names) {}

  /** Stores each request, and returns it as the reply. */
  static final class Keeper {
    final List<Names> kept = new ArrayList<>();

    public synchronized Names keep(Names names) {
      kept.add(names);
      return names;
    }
  }

  private final SingleServerNetwork net = new SingleServerNetwork(new Echo());

  @Test
  void returnsTheReply() {
    assertThat(net.ping(7)).contains(new Pong(7));
  }

  @Test
  void sharesNoObjectBetweenTheTwoSides() {
    Keeper keeper = new Keeper();
    net.network.addServer("s", net.server(keeper));
    List<String> mine = new ArrayList<>(List.of("a"));
    Names reply = net.end.call("Echo.keep", new Names(mine), Names.class).orElseThrow();
    mine.add("only mine");
    reply.names().add("only the reply's");
    assertThat(keeper.kept).containsExactly(new Names(List.of("a")));
  }

  @Test
  void runsEachHandlerOnAThreadOfTheServersFactory() {
    net.ping(1);
    net.ping(2);
    assertThat(net.handlerThreads).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void servesSeveralServicesUnderOneName() {
    Server server = new Server();
    assertThat(server.addService(Service.of(new Echo()))).isSameAs(server);
    server.addService(Service.of("Other", new Echo()));
    net.network.addServer("s", server);
    assertThat(net.ping(1)).contains(new Pong(1));
    assertThat(net.end.call("Other.ping", new Ping(2), Pong.class)).contains(new Pong(2));
  }

  @Test
  void servesManyCallersAtOnce() {
    AtomicInteger correctReplies = new AtomicInteger();
    try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int caller = 0; caller < 16; caller++) {
        ClientEnd end = net.connectedEnd("e" + caller);
        int first = 1000 * caller;
        callers.execute(() -> {
          for (int n = first; n < first + 500; n++) {
            if (end.call("Echo.ping", new Ping(n), Pong.class).equals(Optional.of(new Pong(n)))) {
              correctReplies.incrementAndGet();
            }
          }
        });
      }
    }
    assertThat(correctReplies).hasValue(16 * 500);
    assertThat(net.network.totalRpcs()).isEqualTo(16 * 500);
    assertThat(net.network.rpcCount("s")).isEqualTo(16 * 500);
  }

  @Test
  void countsRpcsAndBytes() {
    net.ping(1);
    net.ping(2);
    assertThat(net.network.totalRpcs()).isEqualTo(2);
    assertThat(net.network.rpcCount("s")).isEqualTo(2);
    assertThat(net.network.totalBytes()).isEqualTo(4L * "{\"n\":1}".length());
  }

  @Test
  void countsAnUndeliveredRequest() {
    SingleServerNetwork net = new SingleServerNetwork(givingUpAfter(0), new Echo());
    net.network.enable("e", false);
    assertThat(net.ping(1)).isEmpty();
    assertThat(net.network.totalRpcs()).isEqualTo(1);
    assertThat(net.network.rpcCount("s")).isZero();
    assertThat(net.network.totalBytes()).isEqualTo("{\"n\":1}".length());
  }

  @Test
  void countsAServersRpcsFromItsStart() {
    net.ping(1);
    net.network.deleteServer("s");
    assertThat(net.network.rpcCount("s")).isZero();
    net.network.addServer("s", net.server(new Echo()));
    net.ping(2);
    net.ping(3);
    assertThat(net.network.rpcCount("s")).isEqualTo(2);
    assertThat(net.network.totalRpcs()).isEqualTo(3);
  }

  @Test
  void startsReliableWithEndsDisabled() {
    SingleServerNetwork net = new SingleServerNetwork(givingUpAfter(0), new Echo());
    assertThat(net.network.isReliable()).isTrue();
    ClientEnd end = net.network.makeEnd("new");
    net.network.connect("new", "s");
    assertThat(end.call("Echo.ping", new Ping(1), Pong.class)).isEmpty();
    net.network.enable("new", true);
    assertThat(end.call("Echo.ping", new Ping(1), Pong.class)).isPresent();
  }

  @Test
  void followsTheEndsCurrentConnection() {
    net.network.addServer("t", net.server(new Echo()));
    net.ping(1);
    net.network.connect("e", "t");
    net.ping(2);
    assertThat(net.network.rpcCount("s")).isEqualTo(1);
    assertThat(net.network.rpcCount("t")).isEqualTo(1);
  }

  @Test
  void rejectsAnEndNameThatIsTaken() {
    assertThatThrownBy(() -> net.network.makeEnd("e"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("\"e\"");
    net.network.deleteEnd("e");
    assertThat(net.network.makeEnd("e")).isNotSameAs(net.end);
  }

  @Test
  void rejectsConfiguringAnUnknownEnd() {
    Network network = net.network;
    assertThatThrownBy(() -> network.connect("x", "s"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("\"x\"");
    assertThatThrownBy(() -> network.enable("x", true))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("\"x\"");
  }
}
