package labkit.labs.kvraft;

import java.util.Optional;
import java.util.Set;
import kvraft.KvClerk;
import kvraft.KvService;
import labkit.cluster.Cluster.Net;
import labkit.cluster.raft.ClientActions;
import labkit.cluster.raft.ExplorationActions;
import labkit.cluster.raft.NetworkActions;
import labkit.cluster.raft.RunsScripts;
import labkit.cluster.raft.ScriptPlay;
import labkit.cluster.raft.ServerActions;
import labkit.script.Action.ChangeMaxRaftState;
import labkit.script.Action.Connect;
import labkit.script.Action.ExpectFinished;
import labkit.script.Action.ExpectRecovery;
import labkit.script.Action.OfClients;
import labkit.script.Action.OfExploration;
import labkit.script.Action.OfReplicatedStore;
import labkit.script.Action.OfServers;

/** Translates the lines of a script into actions on a {@link KvCluster}. */
@RunsScripts({
  OfServers.class,
  OfClients.class,
  OfReplicatedStore.class,
  OfExploration.class,
  ExpectFinished.class,
  ChangeMaxRaftState.class
})
public abstract class KvScriptPlayer {

  /** Runs the script that the user named, or else the current test's script. */
  protected final void play(KvService.Factory server, KvClerk.Factory clerk)
      throws InterruptedException {
    ScriptPlay play = ScriptPlay.current();
    KvCluster kv =
        new KvCluster(server, clerk, play.script().servers(), Net.RELIABLE, play.maxRaftState());
    kv.begin(play.script().name());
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
    kv.end();
  }

  private static Optional<String> perform(
      ClientActions<RecordedClerk> clients, OfReplicatedStore action) {
    if (action instanceof Connect(int client, var reachableServers)) {
      clients.clerk(client).confineTo(reachableServers);
    }
    return Optional.empty();
  }
}
