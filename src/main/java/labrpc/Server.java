package labrpc;

import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * A set of services that share one name on the network, such as a key/value server and its Raft
 * peer.
 *
 * <p>Threading: thread-safe.
 */
public final class Server {

  private static final ThreadFactory VIRTUAL_THREADS =
      Thread.ofVirtual().name("rpc-handler-", 0).factory();

  private final ThreadFactory handlerThreads;
  private final ConcurrentMap<String, Service> services = new ConcurrentHashMap<>();
  // Keyed by full name, such as "Raft.requestVote".
  private final ConcurrentMap<String, Handler> handlers = new ConcurrentHashMap<>();

  /** Creates a server with no services, whose handlers run on virtual threads. */
  public Server() {
    this(VIRTUAL_THREADS);
  }

  /**
   * Creates a server with no services.
   *
   * @param handlerThreads creates an unstarted thread for each call
   */
  public Server(ThreadFactory handlerThreads) {
    this.handlerThreads = handlerThreads;
  }

  /**
   * Adds a service.
   *
   * @return this server
   * @throws IllegalArgumentException if the server already has a service with that name
   */
  public Server addService(Service service) {
    if (services.putIfAbsent(service.name(), service) != null) {
      throw new IllegalArgumentException("a service named " + service.name() + " already exists");
    }
    for (Map.Entry<String, Handler> handler : service.handlers().entrySet()) {
      handlers.put(service.name() + "." + handler.getKey(), handler.getValue());
    }
    return this;
  }

  /**
   * Returns the named handler.
   *
   * @throws IllegalArgumentException if there is none; the message lists the available ones
   */
  Handler handler(String method) {
    Handler handler = handlers.get(method);
    if (handler == null) {
      throw new IllegalArgumentException(
          "no RPC handler \"" + method + "\": " + whyNoHandler(method));
    }
    return handler;
  }

  /** Runs a call on one of this server's threads. */
  void start(Runnable call) {
    handlerThreads.newThread(call).start();
  }

  private String whyNoHandler(String method) {
    int dot = method.indexOf('.');
    @Nullable Service service = dot < 0 ? null : services.get(method.substring(0, dot));
    if (service == null) {
      return "the server offers only "
          + String.join(", ", new TreeSet<>(services.keySet()))
          + "; use the form Service.handler, as in \"Raft.requestVote\"";
    }
    return service.whyNoHandler(method.substring(dot + 1));
  }
}
