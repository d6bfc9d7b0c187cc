package shardkv;

import kvsrv.VersionedStore;
import labrpc.Servers;

/** Moves shards between groups. {@link ShardController} specifies each method. */
public final class Controller implements ShardController {

  private final VersionedStore store;
  private final Servers servers;

  // Your data here (5A).

  /** See {@link ShardController.Factory#make}. */
  public Controller(VersionedStore store, Servers servers) {
    this.store = store;
    this.servers = servers;
  }

  @Override
  public void initConfig(ShardConfig first) {
    // Your code here (5A): ShardConfig.toText turns a configuration into a string you can store.
  }

  @Override
  public void initController() {
    // Your code here (5B): finish any change that another controller left incomplete.
  }

  @Override
  public ShardConfig query() {
    // Your code here (5A).
    return ShardConfig.EMPTY;
  }

  @Override
  public void changeConfigTo(ShardConfig next) {
    // Your code here (5A): freeze, install and delete each shard that moves, then store the new
    // configuration.
    // (5B): if this controller fails partway, how can another one finish the change?
    // (5C): if several controllers try at once, which one may proceed?
  }
}
