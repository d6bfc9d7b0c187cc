package raft;

import static labkit.cluster.Cluster.Net.RELIABLE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import labkit.cluster.LabTest;
import labkit.cluster.raft.RaftCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the torture of Raft waits for. */
@Tag("long")
@LabTest
class KitAwaitLeaderTest {

  /** It starts one election after the other meanwhile, and nobody hears of its terms. */
  private static final Duration CUT_OFF = Duration.ofSeconds(2);

  @Test
  void aServerThatIsCutOffHidesNoLeader() throws InterruptedException {
    RaftCluster cluster = new RaftCluster(3, RELIABLE, Raft::new);
    cluster.begin("One server is cut off");
    TortureTestSteps torture = new TortureTestSteps(cluster, CUT_OFF);
    int leader = torture.awaitLeader();
    cluster.servers().disconnect(torture.allBut(leader).getFirst());
    Thread.sleep(CUT_OFF);
    assertThat(torture.awaitLeader()).isEqualTo(leader);
    cluster.end();
  }
}
