package shardkv.rpc;

/**
 * Asks a group to start serving a shard.
 *
 * @param num the number of the configuration that moves the shard
 */
public record InstallArgs(int shard, int num, ShardData data) {}
