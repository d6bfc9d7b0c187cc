package labkit.labs.kvraft;

import static labkit.cluster.Expect.expect;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import labkit.cluster.clients.Await;
import labkit.cluster.raft.DiskSizes;

/** Clients whose Puts overlap, so that the leader always has an operation in progress. */
public final class OverlappingClients {

  private static final int CLIENTS = 8;
  private static final int PUTS = 100;
  private static final String VALUE = "v".repeat(100);

  private static final int MAX_PAUSE_MS = 20;

  /** Well above a client's pause, so that it is back while the others' Puts are replicated. */
  private static final Duration REPLY_DELAY = Duration.ofMillis(50);

  /** For a server that has a backlog, or takes its snapshots in the background. */
  private static final Duration GRACE = Duration.ofSeconds(2);

  private final KvCluster kv;
  private final CountDownLatch putsLeft = new CountDownLatch(PUTS);
  private final AtomicBoolean stop = new AtomicBoolean();

  public OverlappingClients(KvCluster kv) {
    this.kv = kv;
  }

  /** Checks that each server trims its log to this size without waiting for the clients to stop. */
  public void checkLogsTrimmed(int maxBytes) throws InterruptedException, ExecutionException {
    kv.step(CLIENTS + " clients make overlapping Puts");
    delayReplies(REPLY_DELAY);
    List<CompletableFuture<Long>> clients = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      RecordedClerk clerk = kv.makeClerk();
      clients.add(kv.inBackground("client-" + clerk.client(), () -> write(clerk)));
    }
    putsLeft.await();
    for (int server : kv.allServers()) {
      boolean isTrimmed = Await.until(GRACE, () -> kv.raftStateSize(server) <= maxBytes);
      expect(
          isTrimmed,
          "while %d clients kept writing, server %d's Raft state stayed above %d bytes for %d s%s",
          CLIENTS,
          server,
          maxBytes,
          GRACE.toSeconds(),
          DiskSizes.ofLargeStates(kv.servers(), maxBytes));
    }
    stop.set(true);
    for (CompletableFuture<Long> client : clients) {
      client.get();
    }
    delayReplies(Duration.ZERO);
  }

  /** Returns the last version of the client's own key. */
  private long write(RecordedClerk clerk) throws InterruptedException {
    Random random = kv.random();
    long version = 0;
    while (!stop.get()) {
      Thread.sleep(random.nextInt(MAX_PAUSE_MS));
      // A clerk with a short timeout may return ErrMaybe every time. Nobody else writes this key,
      // so its Put has been executed even then.
      var _ = clerk.put("k" + clerk.client(), VALUE, version++);
      putsLeft.countDown();
    }
    return version;
  }

  private void delayReplies(Duration delay) {
    for (int from : kv.allServers()) {
      kv.allServers().forEach(to -> kv.holdReplies(from, to, delay));
    }
  }
}
