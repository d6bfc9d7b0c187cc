package kvraft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.labs.kvraft.KvCluster;
import labkit.labs.kvraft.RecordedClerk;
import org.junit.jupiter.api.Test;

/**
 * A cluster test to copy. Edit the copy, because an update may replace this file. {@code make
 * kvraft1} runs every test that you add to this package, and none of them affects your points. See
 * docs/students/own-tests.md.
 */
@LabTest
class ExampleTest {

  /** The code under test. With PROCESS=1, other processes call these two methods too. */
  KvService.Factory server() {
    return KvServer::new;
  }

  KvClerk.Factory clerk() {
    return Clerk::new;
  }

  @Test
  void keepsAValueWhenTheLeaderCrashes() {
    KvCluster kv = new KvCluster(server(), clerk(), 3, Net.RELIABLE, /* maxRaftState= */ -1);
    kv.begin("Example: the leader crashes");
    RecordedClerk clerk = kv.makeClerk();
    clerk.putAtLeastOnce("color", "green", /* version= */ 0);

    kv.crash(clerk.leader());

    assertEquals("green", clerk.get("color").value());
    kv.checkHistory(); // is it linearizable?
    kv.end();
  }
}
