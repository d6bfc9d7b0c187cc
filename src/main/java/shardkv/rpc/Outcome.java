package shardkv.rpc;

/** A group's reply to one step of a shard move. */
public enum Outcome {
  /** The step is complete, as a result of either this request or an earlier one. */
  OK,
  /** For freeze only: this configuration change has already moved the shard's data. */
  Moved,
  /** The request is stale: the group has already seen a newer configuration for this shard. */
  Old,
  /** This server is not the leader, so try another server in the group. */
  ErrWrongLeader
}
