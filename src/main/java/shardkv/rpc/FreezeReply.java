package shardkv.rpc;

/**
 * The reply to {@link FreezeArgs}.
 *
 * @param data the shard's contents, if the outcome is OK
 */
public record FreezeReply(Outcome outcome, ShardData data) {

  /** Creates a reply with no data. */
  public static FreezeReply of(Outcome outcome) {
    return new FreezeReply(outcome, ShardData.EMPTY);
  }
}
