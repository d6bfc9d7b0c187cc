package shardkv.rpc;

/**
 * Asks a group to delete a frozen shard that another group has installed.
 *
 * @param num the number of the configuration that moves the shard
 */
public record DeleteArgs(int shard, int num) {}
