package raft;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.cluster.raft.RaftCluster;
import org.junit.jupiter.api.Test;

/**
 * A cluster test to copy. Edit the copy, because an update may replace this file. {@code make
 * raft1} runs every test that you add to this package, and none of them affects your points. See
 * docs/students/own-tests.md.
 */
@LabTest
class ExampleTest {

  /** The Raft under test. With PROCESS=1, each server's process calls this too. */
  RaftPeer.Factory raft() {
    return Raft::new;
  }

  @Test
  void replacesAnIsolatedLeader() throws InterruptedException {
    RaftCluster cluster = new RaftCluster(3, Net.RELIABLE, raft());
    cluster.begin("Example: the leader is isolated");
    int leader = cluster.checkOneLeader();

    cluster.disconnect(leader);

    assertNotEquals(leader, cluster.checkOneLeader());
    cluster.end();
  }
}
