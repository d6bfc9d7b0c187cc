package labkit.processes.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import kvraft.Clerk;
import kvraft.KvClerk;
import labkit.cluster.ProcessMode;
import labkit.cluster.ProcessMode.Which;
import labkit.cluster.RunSettings;
import labkit.cluster.TestRun;
import labkit.events.Traces;
import labkit.processes.NodePool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clerks that have a process of their own. */
class PlacesTest {

  // A test that hangs asks all processes where their threads are.
  @Tag("long")
  @Test
  void theyTellWhereTheirThreadsAreAndGoOn() throws Throwable {
    TestRun.execute(
        "kvraft.KvRaftTest",
        "clerks",
        new RunSettings(1, Set.of(), Traces.KEPT, ProcessMode.of(Which.SERVERS)),
        () -> {
          TestRun run = TestRun.current();
          KvClerk.Factory _ = ServerPrograms.clientsOfOneProcess(KvClerk.Factory.class, Clerk::new);
          for (int i = 0; i < 2; i++) {
            assertThat(run.otherProcesses().describe())
                .singleElement()
                .asString()
                .startsWith("clients: ");
          }
        });
    NodePool.shared().prepare(0);
  }
}
