package labkit.cluster.environment;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Knows which thread handles the RPC that another thread waits for, in real time. (The simulator
 * has its own way to know.)
 *
 * <p>Threading: any thread.
 */
public final class OpenRpcs {

  private final Map<Long, Thread> callers = new ConcurrentHashMap<>();
  private final Map<Long, Thread> handlers = new ConcurrentHashMap<>();

  /** The calling thread begins a call. */
  public void called(long rpc) {
    callers.put(rpc, Thread.currentThread());
  }

  /** The calling thread begins to handle a call. */
  public void handled(long rpc) {
    handlers.put(rpc, Thread.currentThread());
  }

  /** The handler has returned. */
  public void answered(long rpc) {
    handlers.remove(rpc);
  }

  /** The caller no longer waits for the reply. */
  public void ended(long rpc) {
    callers.remove(rpc);
  }

  /** The thread that handles the call of {@code caller}; null if there is none. */
  @Nullable Thread handlerFor(Thread caller) {
    return callers.entrySet().stream()
        .filter(call -> call.getValue() == caller)
        .flatMap(call -> Optional.ofNullable(handlers.get(call.getKey())).stream())
        .findFirst()
        .orElse(null);
  }
}
