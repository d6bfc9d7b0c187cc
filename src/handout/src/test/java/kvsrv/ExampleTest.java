package kvsrv;

import static org.junit.jupiter.api.Assertions.assertEquals;

import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.cluster.clients.RecordedStore;
import labkit.labs.kvsrv.StoreCluster;
import org.junit.jupiter.api.Test;

/**
 * A cluster test to copy. Edit the copy, because an update may replace this file. {@code make
 * kvsrv1} runs every test that you add to this package, and none of them affects your points. See
 * docs/students/own-tests.md.
 */
@LabTest
class ExampleTest {

  /** The code under test. With PROCESS=1, other processes call these two methods too. */
  KvHandlers.Factory server() {
    return KvServer::new;
  }

  ClerkFactory clerk() {
    return Clerk::new;
  }

  @Test
  void oneClerkSeesAnothersPut() {
    StoreCluster store = new StoreCluster(server(), clerk(), Net.RELIABLE);
    store.cluster().begin("Example: two clerks");
    RecordedStore writer = store.makeClerk();
    RecordedStore reader = store.makeClerk();

    writer.putAtLeastOnce("color", "green", /* version= */ 0);

    assertEquals("green", reader.get("color").value());
    store.checkHistory(); // is it linearizable?
    store.cluster().end();
  }
}
