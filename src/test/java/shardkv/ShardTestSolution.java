package shardkv;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import kvsrv.KvHandlers;
import kvsrv.VersionedStore;
import labkit.cluster.CheckFailedError;
import labkit.cluster.Cluster.Net;
import labkit.cluster.ServerFactory.Replica;
import labkit.cluster.clients.PutCounts;
import labkit.cluster.clients.PutLoop;
import labkit.cluster.clients.ShardClients;
import labkit.cluster.environment.ClientPace;
import labkit.processes.remote.ServerPrograms;
import labrpc.Servers;
import labrpc.Service;
import shardkv.ShardTestCluster.StoreServers;

/** The solution that Lab 5's tests run, and the setup that most of them share. */
abstract class ShardTestSolution {

  static final int NO_SNAPSHOTS = -1;
  static final int SECOND = 2;

  /** How long a call may take once the groups that it needs are healthy, as stated in lab5.md. */
  static final int PATIENCE_SECONDS = 20;

  private static final int VALUE = 20;

  /** The Put rate in a simulation, where clients run for up to a minute and shards rarely move. */
  private static final int PUTS_IN_A_SECOND = 25;

  /** The configuration store under test. */
  KvHandlers.Factory store() {
    return kvsrv.KvServer::new;
  }

  /** Creates the configuration store's clerks, which are also under test. */
  Function<Servers, VersionedStore> storeClerk() {
    return servers -> new kvsrv.Clerk(servers.named(ShardTestCluster.nameOf(0, 0)));
  }

  /** The server under test. */
  ShardService.Factory server() {
    return ShardServer::new;
  }

  /** The controller under test. */
  ShardController.Factory controller() {
    return Controller::new;
  }

  /** The clerk under test. */
  ShardClerks clerk() {
    return Clerk::new;
  }

  /** Also called in the process that runs the clients. */
  ShardClients clients() {
    return ShardClients.of(storeClerk(), controller(), clerk());
  }

  /**
   * Describes the configuration store's servers. Its factory is called on every start and restart.
   */
  StoreServers startStore() {
    KvHandlers.Factory factory = ServerPrograms.servers(KvHandlers.Factory.class, store(), 1);
    return new StoreServers(
        1, (_, _, _) -> new Replica(List.of(Service.of("KvServer", factory.make())), () -> {}));
  }

  ShardTestCluster open(Net net, int maxRaftState, String title) {
    ShardTestCluster cluster =
        new ShardTestCluster(startStore(), server(), clients(), net, maxRaftState);
    cluster.cluster().begin(title);
    return cluster;
  }

  ShardTestSteps setUp(Net net, String title) {
    return new ShardTestSteps(open(net, NO_SNAPSHOTS, title));
  }

  /** The same, with a value stored at every key. */
  ShardTestSteps withKeys(Net net, String title) {
    ShardTestSteps steps = setUp(net, title);
    steps.putAll(VALUE);
    return steps;
  }

  static void end(ShardTestSteps steps) {
    steps.cluster().cluster().end();
  }

  static void check(boolean holds, String otherwise, Object... args) {
    if (!holds) {
      CheckFailedError.fatal(otherwise, args);
    }
  }

  static boolean isDoneWithin(CompletableFuture<?> future, int seconds) throws Exception {
    try {
      future.get(seconds, TimeUnit.SECONDS);
      return true;
    } catch (TimeoutException _) {
      return false;
    }
  }

  static CompletableFuture<PutCounts> runClients(
      ShardTestSteps steps, int clients, Duration time, List<String> keys) {
    ShardTestCluster cluster = steps.cluster();
    PutLoop loop =
        new PutLoop(
            () -> new ClientPace(clients, PUTS_IN_A_SECOND),
            keys,
            cluster.cluster().run().random());
    return cluster.cluster().run().fork("clients", () -> cluster.runClients(clients, time, loop));
  }
}
