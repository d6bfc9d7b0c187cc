package labkit.cluster.clients;

import java.util.function.Function;
import kvsrv.VersionedStore;
import labrpc.Servers;
import shardkv.ShardClerks;
import shardkv.ShardController;

/** Makes the clients of the sharded service. */
public interface ShardClients {

  /** Makes a controller. */
  ShardController controller(Servers connections);

  /** Makes a clerk that has a controller of its own. */
  VersionedStore clerk(Servers connections);

  /**
   * The clients of a solution.
   *
   * @param storeClerks makes clerks of the store that has the configuration
   */
  static ShardClients of(
      Function<Servers, VersionedStore> storeClerks,
      ShardController.Factory controllers,
      ShardClerks clerks) {
    return new ShardClients() {
      @Override
      public ShardController controller(Servers connections) {
        return controllers.make(storeClerks.apply(connections), connections);
      }

      @Override
      public VersionedStore clerk(Servers connections) {
        return clerks.make(controller(connections), connections);
      }
    };
  }
}
