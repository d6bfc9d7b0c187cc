package kvraft.rpc;

/** A request for a key's value and version. */
public record GetArgs(String key) {}
