package shardkv.rpc;

/** The reply to {@link InstallArgs} or {@link DeleteArgs}. */
public record MoveReply(Outcome outcome) {}
