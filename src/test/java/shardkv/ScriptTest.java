package shardkv;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kvraft.rpc.Err;
import labkit.cluster.ClientConnections;
import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.cluster.ServerGroup;
import labkit.cluster.clients.RecordedStore;
import labkit.cluster.raft.ClientActions;
import labkit.cluster.raft.ExplorationActions;
import labkit.cluster.raft.NetworkActions;
import labkit.cluster.raft.PlaysScript;
import labkit.cluster.raft.RunsScripts;
import labkit.cluster.raft.ScriptPlay;
import labkit.cluster.raft.ServerActions;
import labkit.labs.shardkv.ShardCluster;
import labkit.labs.shardkv.ShardCluster.TestController;
import labkit.labs.shardkv.ShardSteps;
import labkit.script.Action.ChangeMaxRaftState;
import labkit.script.Action.Connect;
import labkit.script.Action.Disconnect;
import labkit.script.Action.ExpectAgreement;
import labkit.script.Action.ExpectFinished;
import labkit.script.Action.ExpectRecovery;
import labkit.script.Action.Groups;
import labkit.script.Action.Join;
import labkit.script.Action.Leave;
import labkit.script.Action.MaxRaftState;
import labkit.script.Action.OfClients;
import labkit.script.Action.OfExploration;
import labkit.script.Action.OfGroups;
import labkit.script.Action.OfServers;
import labkit.script.Action.Recover;
import org.junit.jupiter.api.Test;

/**
 * Runs scripts against the sharded service under test: the built-in ones, which expose common bugs,
 * or your own with {@code make SCRIPT=FILE shardkv}.
 */
@LabTest
@RunsScripts({
  OfClients.class,
  OfGroups.class,
  MaxRaftState.class,
  ChangeMaxRaftState.class,
  Connect.class,
  OfExploration.class,
  ExpectFinished.class
})
class ScriptTest extends AbstractShardTest {

  private static final Optional<String> DONE = Optional.empty();
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** One per client, since any can act as a controller. Running clients read it while it grows. */
  private final List<TestController> controllers = new CopyOnWriteArrayList<>();

  /** Runs the script that the user named, or else the current test's script. */
  void TestScript() throws InterruptedException {
    ScriptPlay play = ScriptPlay.current();
    ShardCluster cluster = open(Net.RELIABLE, play.maxRaftState(), play.script().name());
    List<Integer> groups =
        ShardSteps.groups(1, play.script().setting(Groups.class).map(Groups::count).orElse(1));
    groups.forEach(cluster::startGroup);
    ClientConnections own = cluster.cluster().makeConnections();
    cluster
        .makeController(own, own)
        .controller()
        .initConfig(ShardConfig.EMPTY.join(1, ShardCluster.serversOf(1)));
    ClientActions<RecordedStore> clients =
        new ClientActions<>(cluster.cluster().run(), () -> makeClient(cluster));
    NetworkActions network = new NetworkActions(cluster.cluster());
    ServerActions servers =
        new ServerActions(groups.stream().map(cluster::replicas).toList(), network);
    play.run(
        network,
        new ExplorationActions(
                play.script(),
                network,
                servers,
                Set.of("shardkv"),
                action ->
                    switch (action) {
                      case ExpectRecovery() -> {
                        controllers.forEach(it -> it.connections().connect());
                        yield DONE;
                      }
                      case OfClients ofClients -> clients.perform(ofClients);
                      case OfGroups ofGroups -> perform(cluster, clients, servers, ofGroups);
                      case MaxRaftState _ -> DONE;
                      case ChangeMaxRaftState(int bytes) -> {
                        cluster.changeMaxRaftState(bytes);
                        yield DONE;
                      }
                      case Connect(int client, List<Integer> reachable) -> {
                        List<ServerGroup> all =
                            ShardSteps.groups(0, groups.size()).stream()
                                .map(cluster.cluster()::group)
                                .toList();
                        connectionsOf(clients, client).confineTo(all, reachable);
                        yield DONE;
                      }
                      default -> throw new IllegalArgumentException(action.toString());
                    })
            .withClients(clients, PATIENCE));
    cluster.checkHistory();
    cluster.cluster().end();
  }

  @Test
  @PlaysScript("frozen-shard")
  void TestScriptFrozenShard5A() throws InterruptedException {
    TestScript();
  }

  @Test
  @PlaysScript("cut-off-leader")
  void TestScriptCutOffLeader5A() throws InterruptedException {
    TestScript();
  }

  @Test
  @PlaysScript("missed-move")
  void TestScriptMissedMove5A() throws InterruptedException {
    TestScript();
  }

  @Test
  @PlaysScript("stopped-controller")
  void TestScriptStoppedController5B() throws InterruptedException {
    TestScript();
  }

  // make explore runs these, with the scenarios in choices.txt; see docs/students/simulation.md.

  @Test
  void TestExploreMoves5A() throws InterruptedException {
    TestScript();
  }

  @Test
  void TestExploreOperations5A() throws InterruptedException {
    TestScript();
  }

  @Test
  void TestExploreMoves5B() throws InterruptedException {
    TestScript();
  }

  @Test
  void TestExploreMoves5C() throws InterruptedException {
    TestScript();
  }

  private RecordedStore makeClient(ShardCluster cluster) {
    ClientConnections connections = cluster.makeConnections();
    controllers.add(cluster.makeController(connections, connections));
    return cluster.makeClerk(connections);
  }

  private ClientConnections connectionsOf(ClientActions<RecordedStore> clients, int client) {
    clients.clerk(client); // creates the client if necessary
    return controllers.get(client).connections();
  }

  private Optional<String> perform(
      ShardCluster cluster,
      ClientActions<RecordedStore> clients,
      ServerActions servers,
      OfGroups action)
      throws InterruptedException {
    switch (action) {
      case Groups _ -> {}
      case Join(int client, int group) ->
          change(
              clients,
              client,
              "join G" + group,
              now -> now.join(group, ShardCluster.serversOf(group)));
      case Leave(int client, int group) ->
          change(clients, client, "leave G" + group, now -> now.leave(group));
      case Recover(int client) ->
          clients.ask(
              client,
              "recover",
              () -> {
                controllers.get(client).controller().initController();
                return Err.OK.name();
              });
      case Disconnect(int client) -> connectionsOf(clients, client).disconnect();
      case OfServers ofServers -> {
        Optional<String> problem = servers.perform(ofServers);
        return problem.isEmpty() && ofServers instanceof ExpectAgreement
            ? shardThatIsNotServed(cluster)
            : problem;
      }
    }
    return DONE;
  }

  private static Optional<String> shardThatIsNotServed(ShardCluster cluster)
      throws InterruptedException {
    RecordedStore clerk = cluster.makeClerk();
    for (int shard = 0; shard < ShardConfig.SHARDS; shard++) {
      String key = keyOf(shard);
      try {
        cluster
            .cluster()
            .run()
            .fork("reader of " + key, () -> clerk.get(key))
            .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
      } catch (TimeoutException _) {
        return Optional.of(
            "no group serves shard %d: a Get has been blocked for %d s"
                .formatted(shard, PATIENCE.toSeconds()));
      } catch (ExecutionException e) {
        throw new IllegalStateException(e);
      }
    }
    return DONE;
  }

  private static String keyOf(int shard) {
    return Stream.iterate(0, number -> number + 1)
        .map(number -> "key" + number)
        .filter(key -> ShardConfig.shardOf(key) == shard)
        .findFirst()
        .orElseThrow();
  }

  private void change(
      ClientActions<RecordedStore> clients,
      int client,
      String what,
      UnaryOperator<ShardConfig> change) {
    clients.ask(
        client,
        what,
        () -> {
          ShardController controller = controllers.get(client).controller();
          controller.changeConfigTo(change.apply(ShardSteps.query(controller)));
          return Err.OK.name();
        });
  }
}
