package kvsrv;

import kvraft.rpc.Err;
import kvraft.rpc.GetReply;
import labrpc.ClientEnd;

/**
 * The client-side library for the key/value server. {@link VersionedStore} specifies each method.
 */
public final class Clerk implements VersionedStore {

  private final ClientEnd server;

  /** See {@link ClerkFactory#make}. */
  public Clerk(ClientEnd server) {
    this.server = server;
  }

  @Override
  public GetReply get(String key) {
    // Your code here (2A). Send an RPC like this. The Optional is empty if no reply arrived.
    //   Optional<GetReply> reply = server.call("KvServer.get", new GetArgs(key), GetReply.class);
    return new GetReply("", 0, Err.ErrNoKey);
  }

  @Override
  public Err put(String key, String value, long version) {
    // Your code here (2A). When should this return ErrMaybe?
    return Err.ErrNoKey;
  }
}
