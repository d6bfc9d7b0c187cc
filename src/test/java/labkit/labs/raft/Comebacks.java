package labkit.labs.raft;

import java.time.Duration;
import java.util.List;
import labkit.cluster.clients.Await;
import labkit.cluster.clients.Rounds;
import labkit.cluster.raft.RaftCluster;
import raft.RaftState;

/**
 * Servers that stay away for seconds or for most of a minute, and then return. Nobody starts a
 * command. The checks that run throughout a simulated test judge whether the leader keeps its
 * place, and whether a new one is elected in time.
 */
public final class Comebacks {
  private static final Duration BRIEFLY = Duration.ofSeconds(1);
  private static final Duration LONG = Duration.ofSeconds(11);
  private static final Duration VERY_LONG = Duration.ofSeconds(40);

  /** Long enough for a follower that its leader neglects to start an election. */
  private static final Duration QUIET_SPELL = Duration.ofSeconds(2);

  private static final Duration TIME_TO_HEAR = Duration.ofSeconds(10);

  private final RaftCluster cluster;

  public Comebacks(RaftCluster cluster) {
    this.cluster = cluster;
  }

  public void run() throws InterruptedException {
    replaceLeaders();
    for (Duration absence : List.of(BRIEFLY, LONG, VERY_LONG)) {
      if (!Rounds.isTimeLeft()) {
        return;
      }
      int leader = cluster.checkOneLeader();
      int follower = cluster.after(leader, 1 + cluster.random().nextInt(cluster.size() - 1));
      cluster.crash(follower);
      Thread.sleep(absence);
      cluster.restart(follower);
      Thread.sleep(QUIET_SPELL);
      if (!isTermKnownToAll()) {
        return;
      }
      replaceLeaders();
    }
  }

  /** Until Part 3C, a server that has not heard of the current term could vote in it again. */
  private boolean isTermKnownToAll() throws InterruptedException {
    return Await.until(
        TIME_TO_HEAR,
        () ->
            cluster.allServers().stream()
                    .flatMap(server -> cluster.state(server).stream())
                    .map(RaftState::term)
                    .distinct()
                    .count()
                == 1);
  }

  /** Each server has to win an election or to vote in one, and then another fault follows. */
  private void replaceLeaders() throws InterruptedException {
    for (int i = 0; i < 2; i++) {
      int leader = cluster.checkOneLeader();
      cluster.disconnect(leader);
      cluster.checkOneLeader();
      cluster.connect(leader);
    }
    Thread.sleep(QUIET_SPELL);
  }
}
