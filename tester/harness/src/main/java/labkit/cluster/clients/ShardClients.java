package labkit.cluster.clients;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.util.function.Function;
import kvsrv.VersionedStore;
import labrpc.Servers;
import org.apiguardian.api.API;
import shardkv.ShardClerks;
import shardkv.ShardController;

/** Creates Lab 5's clients: controllers, which move shards, and clerks, which access keys. */
@API(status = MAINTAINED)
public interface ShardClients {

  ShardController controller(Servers connections);

  /** Creates a clerk with its own controller, from which it learns where the shards are. */
  VersionedStore clerk(Servers connections);

  /** Builds the clients from a solution's factories. */
  static ShardClients of(
      Function<Servers, VersionedStore> configStoreClerks,
      ShardController.Factory controllers,
      ShardClerks clerks) {
    return new ShardClients() {
      @Override
      public ShardController controller(Servers connections) {
        return controllers.make(configStoreClerks.apply(connections), connections);
      }

      @Override
      public VersionedStore clerk(Servers connections) {
        return clerks.make(controller(connections), connections);
      }
    };
  }
}
