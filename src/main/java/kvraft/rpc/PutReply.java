package kvraft.rpc;

/**
 * The reply to a Put.
 *
 * @param err OK, ErrNoKey, ErrVersion, or ErrWrongLeader
 */
public record PutReply(Err err) {}
