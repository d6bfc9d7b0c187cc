package rsm;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import labkit.cluster.LabTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the torture of submits waits for. */
@Tag("long")
@LabTest
class KitAwaitLeaderTest {

  /** It starts one election after the other meanwhile, and nobody hears of its terms. */
  private static final Duration CUT_OFF = Duration.ofSeconds(2);

  @Test
  void aServerThatIsCutOffHidesNoLeader() throws InterruptedException {
    LedgerTestCluster ledgers = new LedgerTestCluster(Rsm::new, -1, "One server is cut off");
    int leader = ledgers.awaitLeader();
    ledgers.servers().disconnect(ledgers.allBut(leader).getFirst());
    Thread.sleep(CUT_OFF);
    assertThat(ledgers.awaitLeader()).isEqualTo(leader);
    ledgers.cluster().end();
  }
}
