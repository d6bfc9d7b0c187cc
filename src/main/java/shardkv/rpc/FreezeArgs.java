package shardkv.rpc;

/**
 * Asks a group to stop serving a shard and return its data.
 *
 * @param num the number of the configuration that moves the shard
 */
public record FreezeArgs(int shard, int num) {}
