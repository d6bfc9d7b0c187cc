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

/** What a cluster offers for the clients of a lab. */
class ClientsTest {

  record Ask() {}

  record Told() {}

  /** A server that answers. */
  static final class Echo {
    public Told echo(Ask ask) {
      return new Told();
    }
  }

  private static Cluster open() {
    Cluster cluster = new Cluster(1, Net.RELIABLE, (_, _, _) -> Replica.of(new Echo()));
    cluster.servers().startAll();
    return cluster;
  }

  private static Optional<Told> ask(Cluster cluster, int client) {
    ClientEnd end = cluster.makeClerkEnds(client).ends().getFirst();
    return end.call("Echo.echo", new Ask(), Told.class);
  }

  @Test
  void noTwoClientsHaveTheSameNumber() {
    List<Integer> numbers = new CopyOnWriteArrayList<>();
    Outcome outcome =
        Outcome.of(() -> {
          Cluster cluster = open();
          cluster.startClients(2, numbers::add).get();
          cluster.startClients(1, numbers::add).get();
        });
    assertThat(outcome.message()).isEmpty();
    assertThat(numbers).containsExactlyInAnyOrder(0, 1, 2);
  }

  @Test
  void aServerCrashesAfterItsLastAnswerHasLeft() {
    int answers = 5;
    List<Told> told = new CopyOnWriteArrayList<>();
    Outcome outcome =
        Outcome.of(() -> {
          Cluster cluster = open();
          var clients =
              cluster.startClients(
                  1,
                  client -> {
                    Optional<Told> reply = ask(cluster, client);
                    while (reply.isPresent()) {
                      told.add(reply.get());
                      reply = ask(cluster, client);
                    }
                  });
          cluster.crashAfterAnswers(0, answers);
          clients.get();
          assertThat(cluster.servers().isRunning(0)).isFalse();
        });
    assertThat(outcome.message()).isEmpty();
    if (Simulation.isAvailable()) {
      assertThat(told).hasSize(answers);
    } else { // in real time the crash can overtake the last answer, and come late
      assertThat(told).hasSizeGreaterThanOrEqualTo(answers - 1);
    }
  }

  @Tag("long")
  @Test
  void aServerThatDoesNotAnswerCrashesAsWell() {
    Outcome outcome =
        Outcome.of(() -> {
          Cluster cluster = open();
          cluster.crashAfterAnswers(0, 1);
          assertThat(cluster.servers().isRunning(0)).isFalse();
        });
    assertThat(outcome.message()).isEmpty();
  }

  @Test
  void aClientWithoutAnAnswerEndsAndItsOperationMayHaveHappened() {
    Outcome outcome =
        Outcome.of(() -> {
          Cluster cluster = open();
          ClientHistory history = new ClientHistory(cluster);
          cluster
              .startClients(
                  1,
                  client -> {
                    history.call(client, new Put("k", "a", 0), Optional::empty, _ -> new Stored());
                    throw new IllegalStateException("the client goes on");
                  })
              .get();
          found(history, 1, "a", 1);
          history.checkLinearizable();
        });
    assertThat(outcome.message()).isEmpty();
  }

  @Test
  void anImpossibleAnswerIsExplained() {
    Outcome outcome =
        Outcome.of(() -> {
          ClientHistory history = new ClientHistory(open());
          found(history, 0, "", 0);
          found(history, 0, "nobody put this", 1);
          history.checkLinearizable();
        });
    assertThat(outcome.message())
        .startsWith("history is not linearizable: ")
        .contains("nobody put this", "make check HISTORY=");
  }

  private static void found(ClientHistory history, int client, String value, long version) {
    Object _ =
        history.call(
            client,
            new Get("k"),
            () -> Optional.of(value),
            _ -> ClientHistory.found(value, version));
  }
}
