package kvraft.rpc;

/**
 * A request to store a value, provided that the key is still at the given version.
 *
 * @param version the version that the key must have; 0 means that the key must not exist yet
 */
public record PutArgs(String key, String value, long version) {}
