package ownlab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import labkit.checker.KvInput.Get;
import labkit.checker.KvInput.Put;
import labkit.checker.KvOutput.Stored;
import labkit.cluster.ClientHistory;
import labkit.cluster.Cluster;
import labkit.cluster.Cluster.Net;
import labkit.cluster.Outcome;
import labkit.cluster.ServerFactory.Replica;
import labkit.simulator.Simulation;
import labrpc.ClientEnd;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the support for clients that {@link Cluster} offers to a custom lab. */
class ClientsTest {

  record Request() {}

  record Reply() {}

  static final class Echo {
    public Reply echo(Request request) {
      return new Reply();
    }
  }

  private static Cluster startCluster() {
    Cluster cluster = new Cluster(1, Net.RELIABLE, (_, _, _) -> Replica.of(new Echo()));
    cluster.servers().startAll();
    return cluster;
  }

  private static Optional<Reply> callEcho(Cluster cluster, int client) {
    ClientEnd end = cluster.makeClerkEnds(client).ends().getFirst();
    return end.call("Echo.echo", new Request(), Reply.class);
  }

  @Test
  void clientNumbersAreUnique() {
    List<Integer> numbers = new CopyOnWriteArrayList<>();
    Outcome outcome =
        Outcome.of(() -> {
          Cluster cluster = startCluster();
          cluster.startClients(2, numbers::add).get();
          cluster.startClients(1, numbers::add).get();
        });
    assertThat(outcome.message()).isEmpty();
    assertThat(numbers).containsExactlyInAnyOrder(0, 1, 2);
  }

  @Test
  void crashesAServerAfterItsLastReply() {
    int replyCount = 5;
    List<Reply> replies = new CopyOnWriteArrayList<>();
    Outcome outcome =
        Outcome.of(() -> {
          Cluster cluster = startCluster();
          var clients =
              cluster.startClients(
                  1,
                  client -> {
                    Optional<Reply> reply = callEcho(cluster, client);
                    while (reply.isPresent()) {
                      replies.add(reply.get());
                      reply = callEcho(cluster, client);
                    }
                  });
          cluster.crashAfterAnswers(0, replyCount);
          clients.get();
          assertThat(cluster.servers().isRunning(0)).isFalse();
        });
    assertThat(outcome.message()).isEmpty();
    if (Simulation.isAvailable()) {
      assertThat(replies).hasSize(replyCount);
    } else { // In real time, the crash can come late, or overtake the last reply.
      assertThat(replies).hasSizeGreaterThanOrEqualTo(replyCount - 1);
    }
  }

  @Tag("long")
  @Test
  void crashesAServerThatNeverReplies() {
    Outcome outcome =
        Outcome.of(() -> {
          Cluster cluster = startCluster();
          cluster.crashAfterAnswers(0, 1);
          assertThat(cluster.servers().isRunning(0)).isFalse();
        });
    assertThat(outcome.message()).isEmpty();
  }

  @Test
  void anUnansweredOperationEndsItsClientAndMayHaveTakenEffect() {
    Outcome outcome =
        Outcome.of(() -> {
          Cluster cluster = startCluster();
          ClientHistory history = new ClientHistory(cluster);
          cluster
              .startClients(
                  1,
                  client -> {
                    history.call(client, new Put("k", "a", 0), Optional::empty, _ -> new Stored());
                    throw new IllegalStateException("the client goes on");
                  })
              .get();
          recordGet(history, 1, "a", 1);
          history.checkLinearizable();
        });
    assertThat(outcome.message()).isEmpty();
  }

  @Test
  void explainsANonLinearizableResult() {
    Outcome outcome =
        Outcome.of(() -> {
          ClientHistory history = new ClientHistory(startCluster());
          recordGet(history, 0, "", 0);
          recordGet(history, 0, "nobody put this", 1);
          history.checkLinearizable();
        });
    assertThat(outcome.message())
        .startsWith("history is not linearizable: ")
        .contains("nobody put this", "make check HISTORY=");
  }

  private static void recordGet(ClientHistory history, int client, String value, long version) {
    Object _ =
        history.call(
            client,
            new Get("k"),
            () -> Optional.of(value),
            _ -> ClientHistory.found(value, version));
  }
}
