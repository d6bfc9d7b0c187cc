package raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import labrpc.ClientEnd;
import labrpc.Network;
import labrpc.Server;
import labrpc.Service;
import org.awaitility.core.ConditionFactory;

/**
 * A cluster in which peer 0 is the reference Raft and the test controls all other peers. Time
 * passes only through {@link #tick}, so the test decides the order of events.
 */
final class SinglePeerCluster implements AutoCloseable {

  final Raft raft;
  final ApplyChannel applyChannel = new ApplyChannel();

  /** Element i is peer i + 1. */
  final List<MockFollower> followers;

  private final Threads threads = new Threads("raft-0");

  SinglePeerCluster(int servers) {
    Network network = new Network(new Random(1));
    List<ClientEnd> ends = new ArrayList<>();
    followers = IntStream.range(1, servers).mapToObj(_ -> new MockFollower()).toList();
    for (int i = 0; i < servers; i++) {
      ends.add(network.makeEnd("end-" + i));
      network.connect("end-" + i, "server-" + i);
      network.enable("end-" + i, true);
    }
    for (int i = 1; i < servers; i++) {
      network.addServer(
          "server-" + i, new Server().addService(Service.of("Raft", followers.get(i - 1))));
    }
    raft = new Raft(ends, 0, new Persister(), applyChannel, threads);
    threads.start("applier", raft.applier);
  }

  /** Makes peer 0 win an election, and has the followers accept its first heartbeat. */
  SinglePeerCluster elected() throws InterruptedException {
    tickUntilElection();
    for (MockFollower follower : followers) {
      follower.requests.take().accept();
    }
    awaitRepliesHandled(0);
    return this;
  }

  /** Entries whose commands encode their index and term: "3@2" is index 3, term 2. */
  static List<LogEntry> entries(int firstIndex, int... terms) {
    return IntStream.range(0, terms.length)
        .mapToObj(i -> new LogEntry(terms[i], (firstIndex + i) + "@" + terms[i]))
        .toList();
  }

  void tick(int count) {
    for (int i = 0; i < count; i++) {
      raft.ticker.tick();
    }
  }

  /** Advances time until an election starts, and returns the number of ticks. */
  int tickUntilElection() {
    int before = raft.getState().term();
    int ticks = 0;
    while (raft.getState().term() == before) {
      assertThat(ticks).as("ticks without an election").isLessThan(1000);
      raft.ticker.tick();
      ticks++;
    }
    return ticks;
  }

  /** Waits until Raft has handled all replies, and only this many requests are in flight. */
  void awaitRepliesHandled(int unanswered) {
    awaitQuickly().until(() -> threads.runningCount() == unanswered + 1); // plus the applier
  }

  /** Polls every millisecond, because Awaitility's default delay would add up over many waits. */
  static ConditionFactory awaitQuickly() {
    return await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(1));
  }

  @Override
  public void close() {
    raft.kill();
  }
}
