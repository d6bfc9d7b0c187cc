package kvraft;

import java.util.Optional;
import java.util.Set;
import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.cluster.raft.ClientActions;
import labkit.cluster.raft.ExplorationActions;
import labkit.cluster.raft.NetworkActions;
import labkit.cluster.raft.PlaysScript;
import labkit.cluster.raft.RunsScripts;
import labkit.cluster.raft.ScriptPlay;
import labkit.cluster.raft.ServerActions;
import labkit.labs.kvraft.KvCluster;
import labkit.labs.kvraft.RecordedClerk;
import labkit.script.Action.ChangeMaxRaftState;
import labkit.script.Action.Connect;
import labkit.script.Action.ExpectFinished;
import labkit.script.Action.ExpectRecovery;
import labkit.script.Action.MaxRaftState;
import labkit.script.Action.OfClients;
import labkit.script.Action.OfExploration;
import labkit.script.Action.OfReplicatedStore;
import labkit.script.Action.OfServers;
import org.junit.jupiter.api.Test;

/**
 * Runs scripts against the service under test: the built-in ones, which expose common bugs, or your
 * own with {@code make SCRIPT=FILE kvraft1}.
 */
@LabTest
@RunsScripts({
  OfServers.class,
  OfClients.class,
  OfReplicatedStore.class,
  OfExploration.class,
  ExpectFinished.class,
  ChangeMaxRaftState.class
})
class ScriptTest {

  private static final int NO_SNAPSHOTS = -1;

  /** Runs the script that the user named, or else the current test's script. */
  void TestScript() throws InterruptedException {
    ScriptPlay play = ScriptPlay.current();
    int maxRaftState =
        play.script().setting(MaxRaftState.class).map(MaxRaftState::bytes).orElse(NO_SNAPSHOTS);
    KvCluster kv =
        new KvCluster(
            KvServer::new, Clerk::new, play.script().servers(), Net.RELIABLE, maxRaftState);
    kv.cluster().begin(play.script().name());
    NetworkActions network = new NetworkActions(kv.cluster());
    ServerActions servers = new ServerActions(kv, network);
    ClientActions<RecordedClerk> clients = new ClientActions<>(kv.cluster().run(), kv::makeClerk);
    play.run(
        network,
        new ExplorationActions(
                play.script(),
                network,
                servers,
                Set.of("kvraft"),
                action ->
                    switch (action) {
                      case ExpectRecovery() -> {
                        clients.clerks().forEach(RecordedClerk::connectAll);
                        yield Optional.empty();
                      }
                      case ChangeMaxRaftState(int bytes) -> {
                        kv.changeMaxRaftState(bytes);
                        yield Optional.empty();
                      }
                      case OfClients ofClients -> clients.perform(ofClients);
                      case OfReplicatedStore ofStore -> perform(clients, ofStore);
                      case OfServers ofServers -> servers.perform(ofServers);
                      default -> throw new IllegalArgumentException(action.toString());
                    })
            .withClients(clients, KvCluster.OPERATION_LIMIT));
    kv.checkHistory();
    kv.cluster().end();
  }

  // If two clients overwrite the same version of a key, does exactly one succeed?
  @Test
  @PlaysScript("two-writers")
  void TestScriptTwoWriters4B() throws InterruptedException {
    TestScript();
  }

  // If a Put's reply is lost, does it take effect only once, and is the clerk's result accurate?
  @Test
  @PlaysScript("duplicate-put")
  void TestScriptDuplicatePut4B() throws InterruptedException {
    TestScript();
  }

  // Does a leader that has been cut off avoid answering a Get with a stale value?
  @Test
  @PlaysScript("stale-read")
  void TestScriptStaleRead4B() throws InterruptedException {
    TestScript();
  }

  // Does a leader avoid answering a Get with a stale value after a long pause?
  @Test
  @PlaysScript("paused-leader")
  void TestScriptPausedLeader4B() throws InterruptedException {
    TestScript();
  }

  // If two leaders put different requests at one log index, does each client get its own result?
  @Test
  @PlaysScript("lost-leadership")
  void TestScriptLostLeadership4B() throws InterruptedException {
    TestScript();
  }

  // Do snapshots hold enough for the service to survive a crash of every server?
  @Test
  @PlaysScript("restart-from-snapshot")
  void TestScriptRestartFromSnapshot4C() throws InterruptedException {
    TestScript();
  }

  // Does a running replica replace its own state when it installs a snapshot?
  @Test
  @PlaysScript("lagging-replica")
  void TestScriptLaggingReplica4C() throws InterruptedException {
    TestScript();
  }

  // make explore runs these, with the scenarios in choices.txt; see docs/students/simulation.md.

  @Test
  void TestExploreRequests4B() throws InterruptedException {
    TestScript();
  }

  @Test
  void TestExploreOutages4B() throws InterruptedException {
    TestScript();
  }

  @Test
  void TestExploreRequests4C() throws InterruptedException {
    TestScript();
  }

  @Test
  void TestExploreReplicas4C() throws InterruptedException {
    TestScript();
  }

  private static Optional<String> perform(
      ClientActions<RecordedClerk> clients, OfReplicatedStore action) {
    if (action instanceof Connect(int client, var reachableServers)) {
      clients.clerk(client).confineTo(reachableServers);
    }
    return Optional.empty();
  }
}
