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
 * One real peer, number 0, among peers that the test plays. For the real one no time passes except
 * by {@link #ticks}, so a test decides all that happens.
 */
final class KitOnePeer implements AutoCloseable {

  final Raft raft;
  final ApplyChannel applyChannel = new ApplyChannel();

  /** The others; element i is peer i + 1. */
  final List<KitPlayedPeer> others;

  private final Threads threads = new Threads("raft-0");

  KitOnePeer(int servers) {
    Network network = new Network(new Random(1));
    List<ClientEnd> ends = new ArrayList<>();
    others = IntStream.range(1, servers).mapToObj(_ -> new KitPlayedPeer()).toList();
    for (int i = 0; i < servers; i++) {
      ends.add(network.makeEnd("end-" + i));
      network.connect("end-" + i, "server-" + i);
      network.enable("end-" + i, true);
    }
    for (int i = 1; i < servers; i++) {
      network.addServer(
          "server-" + i, new Server().addService(Service.of("Raft", others.get(i - 1))));
    }
    raft = new Raft(ends, 0, new Persister(), applyChannel, threads);
    threads.start("applier", new Applier(raft, applyChannel));
  }

  /** Lets it win an election; the followers accept the first heartbeat. */
  KitOnePeer elected() throws InterruptedException {
    timeOut();
    for (KitPlayedPeer other : others) {
      other.requests.take().accept();
    }
    awaitRepliesSeen(0);
    return this;
  }

  /** Entries with commands that tell index and term: "3@2" is index 3 of term 2. */
  static List<LogEntry> entries(int firstIndex, int... terms) {
    return IntStream.range(0, terms.length)
        .mapToObj(i -> new LogEntry(terms[i], (firstIndex + i) + "@" + terms[i]))
        .toList();
  }

  void ticks(int count) {
    for (int i = 0; i < count; i++) {
      raft.ticker.tick();
    }
  }

  /** Lets time pass until an election begins; returns how many ticks that took. */
  int timeOut() {
    int before = raft.getState().term();
    int ticks = 0;
    while (raft.getState().term() == before) {
      assertThat(ticks).as("ticks without an election").isLessThan(1000);
      raft.ticker.tick();
      ticks++;
    }
    return ticks;
  }

  /** Waits until all replies have been dealt with; this many requests have none. */
  void awaitRepliesSeen(int unanswered) {
    soon().until(() -> threads.alive() == unanswered + 1); // the applier is the one
  }

  /** Awaits what happens on another thread, looking often: a test has many such moments. */
  static ConditionFactory soon() {
    return await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(1));
  }

  @Override
  public void close() {
    raft.kill();
  }
}
