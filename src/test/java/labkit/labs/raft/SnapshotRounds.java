package labkit.labs.raft;

import static labkit.cluster.raft.RaftCluster.SNAPSHOT_INTERVAL;

import labkit.Requirement;
import labkit.cluster.raft.DiskSizes;
import labkit.cluster.raft.RaftCluster;

/**
 * The body of most 3D tests. Many commands are committed, optionally while one server is away for
 * so long that it needs the leader's snapshot.
 */
public final class SnapshotRounds {

  /** What happens to one server in each round. */
  public enum Victim {
    STAYS,
    IS_CUT_OFF,
    CRASHES
  }

  private static final int MAX_LOG_BYTES = Requirement.SNAPSHOT_TRIMS.amount(); // 2000

  private final RaftCluster cluster;

  public SnapshotRounds(RaftCluster cluster) {
    this.cluster = cluster;
  }

  public void run(Victim what) throws InterruptedException {
    cluster.oneWithRetry(cluster.randomCommand(), 3);
    int leader = cluster.checkOneLeader();

    for (int round = 0; round < 30; round++) {
      // The victim is usually a follower, but every third round it is the leader.
      int follower = cluster.after(leader, 1);
      boolean leaderIsVictim = round % 3 == 1;
      int victim = leaderIsVictim ? leader : follower;
      int sender = leaderIsVictim ? follower : leader;

      remove(victim, what);
      sendMany(sender);
      // If no server was removed, wait for all of them before the log is trimmed, because this case
      // must work without InstallSnapshot.
      cluster.oneWithRetry(cluster.randomCommand(), what == Victim.STAYS ? 3 : 2);

      // Is the log trimmed, and does the server that was away catch up?
      int size = cluster.raftStateSize();
      if (size >= MAX_LOG_BYTES) {
        throw new AssertionError(
            "Log size too large (%d bytes, the limit is %d)%s"
                .formatted(
                    size,
                    MAX_LOG_BYTES,
                    DiskSizes.ofLargeStates(cluster.servers(), MAX_LOG_BYTES - 1)));
      }
      if (what != Victim.STAYS) {
        bringBack(victim, what);
        cluster.oneWithRetry(cluster.randomCommand(), 3);
        leader = cluster.checkOneLeader();
      }
    }
    cluster.end();
  }

  /** Sends between half and one and a half snapshot intervals of commands, as fast as possible. */
  private void sendMany(int sender) {
    int commands = SNAPSHOT_INTERVAL / 2 + cluster.random().nextInt(SNAPSHOT_INTERVAL);
    for (int i = 0; i < commands; i++) {
      cluster.start(sender, cluster.randomCommand());
    }
  }

  private void remove(int victim, Victim what) throws InterruptedException {
    switch (what) {
      case STAYS -> {
        return;
      }
      case IS_CUT_OFF -> cluster.disconnect(victim);
      case CRASHES -> cluster.crash(victim);
    }
    cluster.oneWithRetry(cluster.randomCommand(), 2);
  }

  private void bringBack(int victim, Victim what) {
    if (what == Victim.CRASHES) {
      cluster.restart(victim);
    } else {
      cluster.connect(victim);
    }
  }
}
