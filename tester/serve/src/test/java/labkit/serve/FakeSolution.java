package labkit.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import kvraft.KvClerk;
import kvraft.KvService;
import kvraft.rpc.Err;
import kvraft.rpc.GetArgs;
import kvraft.rpc.GetReply;
import kvraft.rpc.PutArgs;
import kvraft.rpc.PutReply;
import labrpc.ClientEnd;
import raft.Persister;
import raft.RaftPeer;
import raft.RaftState;
import raft.StartResult;

/** A store without replication. Its clerk talks only to server 0, and misbehaves on some keys. */
final class FakeSolution {

  static final String HANGS = "hangs";
  static final String THROWS = "throws";
  static final String UNFINISHED = "unfinished";
  static final String MAYBE = "maybe";

  /** Another client overwrites version 1 of this key just before our Put arrives. */
  static final String CONTENDED = "contended";

  private FakeSolution() {}

  static final class Server implements KvService {

    final List<ClientEnd> peers;
    final Persister persister;
    private final Map<String, GetReply> values = new ConcurrentHashMap<>();

    Server(List<ClientEnd> peers, Persister persister) {
      this.peers = peers;
      this.persister = persister;
    }

    @Override
    public GetReply get(GetArgs args) {
      return values.getOrDefault(args.key(), new GetReply("", 0, Err.ErrNoKey));
    }

    @Override
    public PutReply put(PutArgs args) {
      GetReply found = get(new GetArgs(args.key()));
      if (found.version() != args.version()) {
        return new PutReply(found.err() == Err.OK ? Err.ErrVersion : Err.ErrNoKey);
      }
      persister.append(args.value().getBytes(UTF_8));
      values.put(args.key(), new GetReply(args.value(), args.version() + 1, Err.OK));
      return new PutReply(Err.OK);
    }

    @Override
    public RaftPeer raft() {
      return new Raft();
    }

    @Override
    public void kill() {}
  }

  static final class Raft implements RaftPeer {

    /** A service needs at least one handler. */
    public GetArgs echo(GetArgs args) {
      return args;
    }

    @Override
    public RaftState getState() {
      return new RaftState(7, true);
    }

    @Override
    public StartResult start(Object command) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void snapshot(int index, byte[] snapshot) {}

    @Override
    public int persistBytes() {
      return 0;
    }

    @Override
    public void kill() {}
  }

  record Clerk(List<ClientEnd> servers, Set<Thread> hanging) implements KvClerk {

    @Override
    public GetReply get(String key) {
      return switch (key) {
        case THROWS -> throw new IllegalStateException("a bug");
        case UNFINISHED -> new GetReply("", 0, Err.ErrWrongLeader);
        case HANGS -> retryForever();
        default -> call("KvServer.get", new GetArgs(key), GetReply.class).orElseThrow();
      };
    }

    private GetReply retryForever() {
      hanging.add(Thread.currentThread());
      while (true) {
        call("KvServer.get", new GetArgs(HANGS), GetReply.class);
        LockSupport.parkNanos(200_000_000);
      }
    }

    @Override
    public Err put(String key, String value, long version) {
      if (key.equals(CONTENDED) && version == 1) {
        call("KvServer.put", new PutArgs(key, "rival", version), PutReply.class);
      }
      return key.equals(MAYBE)
          ? Err.ErrMaybe
          : call("KvServer.put", new PutArgs(key, value, version), PutReply.class)
              .orElseThrow()
              .err();
    }

    private <R> Optional<R> call(String method, Object args, Class<R> replyType) {
      return servers.getFirst().call(method, args, replyType);
    }

    @Override
    public int leader() {
      return 0;
    }
  }
}
