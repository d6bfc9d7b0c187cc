package labkit.serve;

import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import kvraft.KvService;
import labrpc.Service;
import labrpc.hooks.Transport;
import org.jspecify.annotations.Nullable;

/** Calls this replica's RPC handlers. It is also the transport for its calls to itself. */
final class Handlers implements Transport {

  /**
   * A leader without a majority blocks every Get and Put for as long as the outage lasts, while
   * clerks keep retrying. Dropping the excess keeps its threads and its log bounded. Each service
   * has its own limit, so that Raft's RPCs still get through and end the outage.
   */
  private static final int MAX_CALLS_PER_SERVICE = 1024;

  private record Limited(Service service, Semaphore calls) {
    Limited(String name, Object receiver) {
      this(Service.of(name, receiver), new Semaphore(MAX_CALLS_PER_SERVICE));
    }
  }

  private final Consumer<Throwable> onCrash;

  /** Empty while the solution's constructor runs, although its threads may already make calls. */
  private volatile Map<String, Limited> services = Map.of();

  Handlers(Consumer<Throwable> onCrash) {
    this.onCrash = onCrash;
  }

  void connect(KvService server) {
    services =
        Map.of(
            "KvServer", new Limited("KvServer", server),
            "Raft", new Limited("Raft", server.raft()));
  }

  /** Runs a handler on the calling thread. Returns null if the request is dropped. */
  byte @Nullable [] call(String method, byte[] request) {
    if (services.isEmpty()) {
      return null;
    }
    int dot = method.indexOf('.');
    Limited target = services.get(method.substring(0, Math.max(dot, 0)));
    if (target == null) {
      onCrash.accept(
          new IllegalArgumentException(
              "cannot call " + method + ": the only services are KvServer and Raft"));
      return null;
    }
    if (!target.calls().tryAcquire()) {
      return null;
    }
    try {
      return target.service().handle(method.substring(dot + 1), request);
    } catch (Throwable e) {
      // A clerk interrupts a call that it has given up on, and a handler need not cope with that.
      if (!wasInterrupted(e)) {
        onCrash.accept(e);
      }
      return null;
    } finally {
      target.calls().release();
    }
  }

  private static boolean wasInterrupted(Throwable thrown) {
    return thrown instanceof InterruptedException
        || thrown.getCause() instanceof InterruptedException
        || Thread.currentThread().isInterrupted();
  }

  @Override
  public byte @Nullable [] exchange(
      String method, String argsType, String replyType, byte[] request) {
    return call(method, request);
  }

  @Override
  public boolean isClosed() {
    return false;
  }

  @Override
  public String toString() {
    return "to this replica";
  }
}
