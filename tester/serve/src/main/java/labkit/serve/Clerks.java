package labkit.serve;

import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.IntSupplier;
import kvraft.KvClerk;
import kvraft.rpc.Err;
import kvraft.rpc.GetReply;
import labrpc.ClientEnd;
import labrpc.hooks.Transport;
import org.jspecify.annotations.Nullable;

/** A pool of the solution's clerks, each of which serves one request at a time. */
final class Clerks {

  private static final int NO_TERM = -1;

  private final KvClerk.Factory factory;
  private final List<Transport> servers;
  private final IntSupplier currentTerm;
  private final Deque<Pooled> idle = new ConcurrentLinkedDeque<>();

  Clerks(KvClerk.Factory factory, List<Transport> servers, IntSupplier currentTerm) {
    this.factory = factory;
    this.servers = List.copyOf(servers);
    this.currentTerm = currentTerm;
  }

  /** Takes a clerk out of the pool, without running any of the solution's code. */
  Pooled take() {
    Pooled clerk = idle.pollFirst();
    return clerk == null ? new Pooled() : clerk;
  }

  final class Pooled {

    private @Nullable KvClerk clerk;
    private volatile boolean isAbandoned;

    /** The term in which this clerk last had to find the leader. */
    private int termOfLeader = NO_TERM;

    GetReply get(String key) {
      return clerk().get(key);
    }

    /**
     * A clerk that asks the wrong server first must report a refused Put as {@code ErrMaybe}. So
     * after an election, a Get finds the leader before the Put is sent.
     */
    Err put(String key, String value, long version) {
      int term = currentTerm.getAsInt();
      if (term != termOfLeader) {
        clerk().get(key);
        termOfLeader = term;
      }
      return clerk().put(key, value, version);
    }

    private KvClerk clerk() {
      if (clerk == null) {
        clerk = factory.make(servers.stream().map(this::cancelable).map(ClientEnd::over).toList());
      }
      return clerk;
    }

    void returnToPool() {
      idle.addFirst(this);
    }

    /**
     * Ends the current operation. A clerk retries forever and need not heed interrupts, so we close
     * its network: its next call throws {@link labrpc.NetworkClosedException}.
     */
    void abandon() {
      isAbandoned = true;
    }

    private Transport cancelable(Transport server) {
      return new Transport() {
        @Override
        public byte @Nullable [] exchange(
            String method, String argsType, String replyType, byte[] request)
            throws InterruptedException {
          return server.exchange(method, argsType, replyType, request);
        }

        @Override
        public boolean isClosed() {
          return isAbandoned;
        }
      };
    }
  }
}
