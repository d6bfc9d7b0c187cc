package kvsrv;

import kvraft.rpc.Err;
import kvraft.rpc.GetArgs;
import kvraft.rpc.GetReply;
import kvraft.rpc.PutArgs;
import kvraft.rpc.PutReply;

/**
 * The key/value server. {@link KvHandlers} specifies each method, and docs/lab2.md explains where
 * to start.
 */
public final class KvServer implements KvHandlers {

  // Your data here (2A). The handlers below run concurrently, each call on its own thread.

  @Override
  public GetReply get(GetArgs args) {
    // Your code here (2A).
    return new GetReply("", 0, Err.ErrNoKey);
  }

  @Override
  public PutReply put(PutArgs args) {
    // Your code here (2A).
    return new PutReply(Err.ErrNoKey);
  }
}
