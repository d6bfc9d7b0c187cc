package labkit.processes.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import kvraft.Clerk;
import kvraft.KvClerk;
import labkit.cluster.ProcessMode;
import labkit.cluster.ProcessMode.Which;
import labkit.cluster.RunSettings;
import labkit.cluster.TestRun;
import labkit.events.TraceLevel;
import labkit.processes.NodePool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests clerks that run in a separate process. */
class ClerkProcessTest {

  // When a test hangs, it asks every process for a thread dump.
  @Tag("long")
  @Test
  void keepsRunningAfterAThreadDump() throws Throwable {
    TestRun.execute(
        "kvraft.KvRaftTest",
        "clerks",
        new RunSettings(1, Set.of(), TraceLevel.FULL, ProcessMode.of(Which.SERVERS)),
        () -> {
          TestRun run = TestRun.current();
          KvClerk.Factory _ = ServerPrograms.clientsOfOneProcess(KvClerk.Factory.class, Clerk::new);
          for (int i = 0; i < 2; i++) {
            assertThat(run.parts().otherProcesses().describe())
                .singleElement()
                .asString()
                .startsWith("clients: ");
          }
        });
    NodePool.resize(0);
  }
}
