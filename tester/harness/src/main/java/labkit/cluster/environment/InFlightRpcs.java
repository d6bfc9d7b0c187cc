package labkit.cluster.environment;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Maps each thread that is waiting for an RPC to the thread that is handling it, for real-time
 * deadlock detection.
 *
 * <p>Threading: any thread.
 */
public final class InFlightRpcs {

  private final Map<Long, Thread> callers = new ConcurrentHashMap<>();
  private final Map<Long, Thread> handlers = new ConcurrentHashMap<>();

  /** Must run on the caller's thread. */
  public void onCalled(long rpcNumber) {
    callers.put(rpcNumber, Thread.currentThread());
  }

  /** Must run on the handler's thread. */
  public void onHandlerStarted(long rpcNumber) {
    handlers.put(rpcNumber, Thread.currentThread());
  }

  public void onHandlerReturned(long rpcNumber) {
    handlers.remove(rpcNumber);
  }

  public void onCallEnded(long rpcNumber) {
    callers.remove(rpcNumber);
  }

  @Nullable Thread handlerFor(Thread caller) {
    return callers.entrySet().stream()
        .filter(call -> call.getValue() == caller)
        .flatMap(call -> Optional.ofNullable(handlers.get(call.getKey())).stream())
        .findFirst()
        .orElse(null);
  }
}
