package shardkv.rpc;

/** A group's reply to one step of a shard move. */
public enum Outcome {
  /** The step is complete, as a result of either this request or an earlier one. */
  OK,
  /**
   * For freeze only: this change has already installed the shard at its new group and deleted it
   * here, so the controller can skip the shard.
   */
  Moved,
  /**
   * The request is stale: the group has already seen a newer configuration for this shard, so the
   * controller should abandon its change.
   */
  Old,
  /** This server is not the leader, so try another server in the group. */
  ErrWrongLeader
}
