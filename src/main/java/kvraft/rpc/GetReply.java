package kvraft.rpc;

/**
 * The reply to a Get.
 *
 * @param value the key's value; empty unless {@code err} is OK
 * @param version the number of times the key has been written; 0 unless {@code err} is OK
 * @param err OK or ErrNoKey; a server may also reply ErrWrongLeader
 */
public record GetReply(String value, long version, Err err) {}
