package shardkv;

import kvraft.rpc.Err;
import kvraft.rpc.GetReply;
import kvsrv.VersionedStore;
import labrpc.Servers;

/**
 * The client-side library for the sharded service. {@link VersionedStore} specifies each method,
 * and docs/lab5.md explains where to start.
 */
public final class Clerk implements VersionedStore {

  private final ShardController controller;
  private final Servers servers;

  // Your data here (5A).

  /** See {@link ShardClerks#make}. */
  public Clerk(ShardController controller, Servers servers) {
    this.controller = controller;
    this.servers = servers;
  }

  @Override
  public GetReply get(String key) {
    // Your code here (5A). Use the configuration to find the group that serves the key:
    //   ShardConfig config = controller.query();
    //   int group = config.groupOf(ShardConfig.shardOf(key));
    //   ClientEnd server = servers.named(config.serversOf(group).get(i));
    return new GetReply("", 0, Err.ErrNoKey);
  }

  @Override
  public Err put(String key, String value, long version) {
    // Your code here (5A). When should this return ErrMaybe?
    return Err.ErrNoKey;
  }
}
