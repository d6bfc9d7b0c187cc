package labkit.labs.raft;

import static labkit.cluster.Expect.expect;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import labkit.Requirement;
import labkit.cluster.environment.NetworkRecorder.Request;
import labkit.cluster.raft.RaftCluster;
import raft.RaftState;

/** Keeps the first request of each kind on each link, to deliver it again in a later term. */
public final class OldRequests {

  private static final Duration DEADLINE = Requirement.AGREEMENT.limit(); // 10 s
  private static final long INTERVAL_MS = 50;

  private final RaftCluster cluster;
  private final Map<String, Request> firstOfEachKind = new ConcurrentSkipListMap<>();

  public OldRequests(RaftCluster cluster) {
    this.cluster = cluster;
    cluster
        .cluster()
        .watchRequests(it -> firstOfEachKind.putIfAbsent(it.endName() + it.method(), it));
  }

  public List<Request> soFar() {
    return List.copyOf(firstOfEachKind.values());
  }

  /**
   * Expects the connected servers to elect a leader while these requests keep arriving.
   *
   * @param whose names the requests in the failure message
   */
  public void checkElectionDespite(List<Request> stale, String whose) throws InterruptedException {
    long end = System.nanoTime() + DEADLINE.toNanos();
    while (!deliverAndFindLeader(stale)) {
      expect(
          System.nanoTime() < end,
          "a majority elected no leader in %d s while %s from an older term kept arriving; does"
              + " each handler reject them before it resets the election timer (§5.1)?",
          DEADLINE.toSeconds(),
          whose);
      Thread.sleep(INTERVAL_MS);
    }
  }

  private boolean deliverAndFindLeader(List<Request> stale) {
    for (Request it : stale) {
      cluster.network().arrivesLate(it.endName(), it.server(), it.method(), it.bytes());
    }
    return cluster.connectedServers().stream()
        .anyMatch(it -> cluster.state(it).filter(RaftState::isLeader).isPresent());
  }
}
