package shardkv;

import kvsrv.VersionedStore;
import labrpc.Servers;

/** Creates clerks for the sharded service. The tester passes {@code Clerk::new}. */
@FunctionalInterface
public interface ShardClerks {

  /**
   * Creates a clerk.
   *
   * @param controller provides the current configuration; used only by this clerk
   * @param servers looks up the servers of any group
   */
  VersionedStore make(ShardController controller, Servers servers);
}
