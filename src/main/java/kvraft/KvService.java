package kvraft;

import java.util.List;
import kvraft.rpc.GetArgs;
import kvraft.rpc.GetReply;
import kvraft.rpc.PutArgs;
import kvraft.rpc.PutReply;
import labrpc.ClientEnd;
import raft.Persister;
import raft.RaftPeer;

/**
 * One replica of the key/value service, as seen by clerks and the tester (Lab 4B).
 *
 * <p>{@link #get} and {@link #put} are RPC handlers, called as {@code "KvServer.get"} and {@code
 * "KvServer.put"}. Each call runs on its own thread and may block until the operation commits.
 *
 * <p>The tests reach the service only through your clerk, so your clerk and server may also use
 * other messages.
 */
public interface KvService {

  /** Replies OK with the value and version, ErrNoKey, or ErrWrongLeader. */
  GetReply get(GetArgs args);

  /** Replies OK, ErrNoKey, ErrVersion, or ErrWrongLeader. */
  PutReply put(PutArgs args);

  /** The underlying Raft peer. The tester uses this to route Raft's RPCs to it. */
  RaftPeer raft();

  /** Stops this replica permanently. */
  void kill();

  /** Creates the replicas of a cluster. The tester passes {@code KvServer::new}. */
  @FunctionalInterface
  interface Factory {

    /**
     * Creates a replica and starts it.
     *
     * @param peers one RPC endpoint for each replica, including this one
     * @param me this replica's index in {@code peers}
     * @param persister holds whatever this replica persisted before it last crashed
     * @param maxRaftState take a snapshot when the persisted Raft state approaches this many bytes;
     *     -1 means never
     */
    KvService make(List<ClientEnd> peers, int me, Persister persister, int maxRaftState);
  }
}
