package labkit.labs.raft;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import labkit.cluster.raft.RaftCluster;
import labkit.cluster.raft.RaftCluster.Started;

/**
 * In each round, a leader and one follower commit some entries, and then a stale request reaches
 * the follower. The leader crashes before it can repair any damage, and the follower continues with
 * a third server that has none of the entries.
 */
public final class OldRequestRounds {

  private static final int ROUNDS = 25;
  private static final Duration TORTURE = Duration.ofSeconds(80);
  private static final Duration LONGEST_AGREEMENT = Duration.ofMillis(400);

  private final RaftCluster cluster;
  private final TortureSteps torture;

  private OldRequestRounds(RaftCluster cluster) {
    this.cluster = cluster;
    torture = new TortureSteps(cluster, TORTURE);
  }

  /** Runs the rounds on a cluster of three servers. */
  public static void run(RaftCluster cluster) throws InterruptedException {
    cluster.keepOldRequests();
    OldRequestRounds rounds = new OldRequestRounds(cluster);
    for (int round = 0; round < ROUNDS && rounds.torture.isTimeLeft(); round++) {
      rounds.round();
    }
    rounds.torture.endInAgreement();
  }

  private void round() throws InterruptedException {
    int leader = torture.awaitLeader();
    List<Integer> others = torture.allBut(leader);
    int follower = others.getFirst();
    int third = others.getLast();
    cluster.disconnect(third);
    agree(leader, torture.between(1, 7), 2);
    bringOldRequests(follower);
    if (torture.onceIn(4)) {
      cluster.connect(third);
      torture.pauseUpTo(150);
      bringOldRequests(third);
    }
    cluster.crash(leader);
    cluster.connect(third);
    int next = torture.awaitLeader();
    agree(next, torture.between(1, 2), 2);
    cluster.restart(leader);
    torture.pauseUpTo(300);
    bringOldRequests(leader);
  }

  private void agree(int leader, int commands, int servers) throws InterruptedException {
    Optional<Started> last = torture.startSome(leader, commands);
    if (last.isPresent()) {
      torture.isApplied(last.get().index(), servers, LONGEST_AGREEMENT);
    }
  }

  private void bringOldRequests(int server) throws InterruptedException {
    for (int left = torture.between(0, 4); left > 0; left--) {
      cluster.redeliverOldRequest(server);
      torture.pauseUpTo(2);
    }
  }
}
