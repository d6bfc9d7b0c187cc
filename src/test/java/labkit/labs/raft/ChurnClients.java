package labkit.labs.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import labkit.cluster.raft.RaftCluster;
import labkit.cluster.raft.RaftCluster.Started;
import org.jspecify.annotations.Nullable;

/** Clients that keep submitting commands, one after another, while servers fail. */
public final class ChurnClients {

  /**
   * The pauses between checks on whether a command has committed. After the last, the client moves
   * on.
   */
  private static final int[] PAUSES_MS = {10, 20, 50, 100, 200};

  private final RaftCluster cluster;
  private final List<Future<@Nullable Void>> clients = new ArrayList<>();
  private volatile boolean stopped;

  private ChurnClients(RaftCluster cluster) {
    this.cluster = cluster;
  }

  public static ChurnClients start(int count, RaftCluster cluster) {
    ChurnClients all = new ChurnClients(cluster);
    for (int i = 0; i < count; i++) {
      int me = i;
      all.clients.add(cluster.inBackground("client " + me, () -> all.client(me)));
    }
    return all;
  }

  public void stop() throws Exception {
    stopped = true;
    for (Future<@Nullable Void> client : clients) {
      client.get();
    }
  }

  private @Nullable Void client(int me) throws InterruptedException {
    while (!stopped) {
      Object command = cluster.randomCommand();
      List<Started> started = cluster.startOnAll(command);
      if (started.isEmpty()) {
        Thread.sleep(79 + 17L * me);
      } else {
        awaitCommit(started.getLast().index());
      }
    }
    return null;
  }

  /** Waits a limited time for any command to be committed at the index. */
  private void awaitCommit(int index) throws InterruptedException {
    for (int pauseMs : PAUSES_MS) {
      if (cluster.nCommitted(index) > 0) {
        return;
      }
      Thread.sleep(pauseMs);
    }
  }
}
