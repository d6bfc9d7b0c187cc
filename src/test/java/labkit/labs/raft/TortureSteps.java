package labkit.labs.raft;

import java.time.Duration;
import java.util.Optional;
import labkit.cluster.raft.ClusterActions;
import labkit.cluster.raft.HighTerms;
import labkit.cluster.raft.RaftCluster;
import labkit.cluster.raft.RaftCluster.Started;

/** The actions that Lab 3's torture tests perform on a cluster. */
public final class TortureSteps extends ClusterActions {

  private final RaftCluster cluster;

  /**
   * Creates the actions for one test.
   *
   * @param time how long the test should run
   */
  public TortureSteps(RaftCluster cluster, Duration time) {
    super(cluster, time);
    this.cluster = cluster;
  }

  /** Starts some commands on a server, and returns the last one that it accepted as leader. */
  public Optional<Started> startSome(int server, int commands) {
    return cluster.startSome(server, commands);
  }

  /** The same on a separate thread, because the server may pause or crash during the call. */
  public void startInBackground(int server, int commands) {
    cluster.inBackground("starter", () -> startSome(server, commands));
  }

  /** Waits until the given number of servers have applied an index. Returns false on timeout. */
  public boolean isApplied(int index, int servers, Duration time) throws InterruptedException {
    return cluster.isApplied(index, servers, time);
  }

  /**
   * Starts some commands on a server, and waits until the given number of servers have applied the
   * last one that it accepted. Returns false if it accepted none, or on timeout.
   */
  public boolean startAndAwait(int server, int commands, int servers, Duration time)
      throws InterruptedException {
    Optional<Started> last = startSome(server, commands);
    return last.isPresent() && isApplied(last.get().index(), servers, time);
  }

  /** Makes elections fail until the term exceeds 127. Returns false if it does not get that far. */
  public boolean reachHighTerms() throws InterruptedException {
    return HighTerms.reach(cluster.servers(), this::highestTerm);
  }
}
