package labkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import labkit.checker.KvInput;
import labkit.checker.KvOutput;
import labkit.cluster.ServerFactory.Replica;
import labrpc.ClientEnd;
import labrpc.Service;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import trace.Probe;

/** A simulation ends early if a client retries endlessly, but not if it has reason to. */
@Tag("simulated")
@Tag("long")
class LivelockTest {

  record Message(String err) {}

  /** Refuses every request until it is opened. */
  static final class Store {
    private int index;
    private long opensAtNanos = Long.MAX_VALUE;
    private final String refusal;

    Store(String refusal) {
      this.refusal = refusal;
    }

    public Message get(Message request) throws InterruptedException {
      Thread.sleep(Duration.ofNanos(400_000));
      Probe.installed().applied(++index, request);
      return new Message(System.nanoTime() >= opensAtNanos ? "OK" : refusal);
    }
  }

  @BeforeAll
  static void prepare() {
    Outcome.prepare(LivelockTest.class);
  }

  @Test
  void failsAClientThatRetriesACommittedRequest() {
    Outcome outcome = Outcome.of(() -> startClient(new Store("ErrNoKey")).get());

    assertThat(outcome.message())
        .startsWith("livelock: client 0 has sent 101 requests")
        .contains("Get(\"k\")", "S0 replied {\"err\":\"ErrNoKey\"}");
  }

  @Test
  void sparesAClientThatTheTestBlocksOnPurpose() {
    Outcome.passes(() -> {
      Store store = new Store("ErrNoKey");
      Future<?> client = startClient(store);
      Thread.sleep(Duration.ofMillis(200));
      store.opensAtNanos = System.nanoTime();
      client.get();
    });
  }

  @Test
  void failsAClientThatSpinsWhateverTheReplyIs() {
    Outcome outcome = Outcome.of(() -> startClient(new Store("Busy")).get());

    assertThat(outcome.message()).startsWith("livelock: client 0 has sent");
  }

  @Test
  void countsNoSpinningFromBeforeTheTestBeganToWait() {
    Outcome.passes(() -> {
      Store store = new Store("Busy");
      store.opensAtNanos = System.nanoTime() + Duration.ofSeconds(25).toNanos();
      Future<?> client = startClient(store);
      Thread.sleep(Duration.ofSeconds(20));
      client.get();
    });
  }

  @Test
  void failsAClientThatAGroupKeepsRejectingWhileNoControllerIsActive() {
    Outcome outcome = Outcome.of(() -> startClient(new Store("ErrWrongGroup"), 1).get());

    assertThat(outcome.message()).contains("livelock: ", "S100 replied", "no controller is active");
  }

  @Test
  void sparesARejectedClientWhileAControllerIsActive() {
    Outcome.passes(() -> {
      Store store = new Store("ErrWrongGroup");
      store.opensAtNanos = System.nanoTime() + Duration.ofSeconds(15).toNanos();
      TestRun.current().parts().livelocks().onControllerCalled(7, "changeConfigTo");
      startClient(store, 1).get();
    });
  }

  private static Future<?> startClient(Store store) {
    return startClient(store, 0);
  }

  private static Future<?> startClient(Store store, int group) {
    ServerFactory factory = (_, _, _) -> new Replica(List.of(Service.of("Store", store)), () -> {});
    Cluster cluster = Clusters.start(1, factory);
    if (group > 0) {
      cluster.addGroup(group, 1, factory).startAll();
    }
    KvHistoryRecorder history = new ClientHistory(cluster).recorder();
    return cluster.startClients(
        1,
        client -> {
          ClientEnd server = cluster.makeConnections(client).named("server-%d-0".formatted(group));
          KvHistoryRecorder.Call call = history.call(client, new KvInput.Get("k"));
          Message ok = new Message("OK");
          while (!server.call("Store.get", ok, Message.class).orElseThrow().equals(ok)) {
            // Retry without a pause.
          }
          call.returned(new KvOutput.NoKey());
        });
  }
}
