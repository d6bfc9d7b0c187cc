package shardkv;

import kvsrv.VersionedStore;
import labrpc.Servers;

/**
 * Moves shards between groups, and keeps the configuration in a key/value store. A controller is a
 * client program that can fail at any moment, in which case another controller finishes its work.
 * Several controllers may run at once.
 *
 * <p>Threading: a controller is used by one thread at a time.
 */
public interface ShardController {

  /**
   * Stores the first configuration, which is number 1. This is called once per store. It must not
   * contact any group, because the servers may not be running yet.
   */
  void initConfig(ShardConfig first);

  /**
   * Finishes any change that another controller started but did not complete (5B). When this
   * returns, all shards have moved, and their old groups have deleted the data.
   */
  void initController();

  /** The current configuration. */
  ShardConfig query();

  /**
   * Moves every shard whose group differs in {@code next}, and makes {@code next} the current
   * configuration. If a group does not reply, this waits for it indefinitely.
   *
   * <p>If another controller got there first (5C), this returns without making the change. It does
   * not wait for that controller, which may have failed permanently.
   *
   * @param next a configuration whose number is one higher than the current one's
   */
  void changeConfigTo(ShardConfig next);

  /** Creates controllers. The tester passes {@code Controller::new}. */
  @FunctionalInterface
  interface Factory {

    /**
     * Creates a controller.
     *
     * @param store a Lab 2 clerk for the store that holds the configuration
     * @param servers looks up the servers of any group
     */
    ShardController make(VersionedStore store, Servers servers);
  }
}
