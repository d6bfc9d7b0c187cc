package labrpc;

import java.util.Comparator;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import labrpc.hooks.FaultInjector;
import labrpc.hooks.NetworkObserver;
import labrpc.hooks.NetworkObserver.Treatment;
import org.jspecify.annotations.Nullable;

/**
 * A simulated network that can lose, delay and reorder messages, and disconnect servers.
 *
 * <p>The tester creates the network, adds servers, creates client endpoints ("ends") and connects
 * each one to a server. A new network is reliable, with {@link #longReordering} and {@link
 * #longDelays} turned off. A new endpoint is disabled. {@link ClientEnd#call} describes how each
 * setting affects a call.
 *
 * <p>Threading: thread-safe.
 */
public final class Network {

  private final NetworkFaults faults;
  private final TargetedFaults targetedFaults = new TargetedFaults(this);
  private final NetworkObserver observer;
  private final ConcurrentMap<String, NetworkEnd> ends = new ConcurrentHashMap<>();
  private final ConcurrentMap<String, ServerHost> hosts = new ConcurrentHashMap<>();
  private final CountDownLatch closed = new CountDownLatch(1);

  /** The calls that are waiting for a reply, by RPC number. */
  private final ConcurrentMap<Long, PendingCall> pendingCalls = new ConcurrentHashMap<>();

  private final AtomicInteger rpcs = new AtomicInteger();
  private final AtomicLong lastRpcNumber = new AtomicLong();
  private final AtomicLong bytes = new AtomicLong();

  private volatile boolean reliable = true;
  private volatile boolean longReordering;
  private volatile boolean longDelays;
  private volatile boolean duplicating;

  /**
   * Creates an empty network.
   *
   * @param random the source of all of this network's random choices
   */
  public Network(Random random) {
    this(random, NetworkObserver.NONE);
  }

  /**
   * Creates an empty network.
   *
   * @param random the source of all of this network's random choices
   * @param observer is notified of each call
   */
  public Network(Random random, NetworkObserver observer) {
    this(FaultInjector.of(random), observer);
  }

  /**
   * Creates an empty network.
   *
   * @param faults decides which messages are lost or delayed
   * @param observer is notified of each call
   */
  public Network(FaultInjector faults, NetworkObserver observer) {
    this.faults = new NetworkFaults(faults);
    this.observer = observer;
  }

  // ---- Endpoints and servers

  /**
   * Creates a client endpoint, which starts out disabled and unconnected.
   *
   * @throws IllegalArgumentException if the name is already in use
   */
  public ClientEnd makeEnd(String endName) {
    NetworkEnd end = new NetworkEnd(this, endName);
    if (ends.putIfAbsent(endName, end) != null) {
      throw new IllegalArgumentException("an endpoint named \"" + endName + "\" already exists");
    }
    return ClientEnd.over(end);
  }

  /** Deletes the named endpoint, if it exists. Its pending and future calls fail. */
  public void deleteEnd(String endName) {
    NetworkEnd end = ends.remove(endName);
    if (end != null) {
      end.delete();
      forEachPending(rpc -> rpc.end() == end, PendingCall::abandon);
    }
  }

  /**
   * Directs an endpoint's future calls to a server, which need not exist yet.
   *
   * @throws IllegalArgumentException if there is no such endpoint
   */
  public void connect(String endName, String serverName) {
    end(endName).connect(serverName);
  }

  /**
   * Enables or disables an endpoint. Disabling it immediately fails its pending calls, except those
   * whose replies are already delayed in the network.
   *
   * @throws IllegalArgumentException if there is no such endpoint
   */
  public void enable(String endName, boolean enabled) {
    NetworkEnd end = end(endName);
    end.enable(enabled);
    if (!enabled) {
      forEachPending(rpc -> rpc.end() == end, PendingCall::disconnect);
    }
  }

  /** Adds a server, deleting any existing server with the same name. */
  public void addServer(String serverName, Server server) {
    deleteHost(hosts.put(serverName, new ServerHost(serverName, server)));
  }

  /**
   * Deletes the named server, if it exists. The server receives no more requests and sends no more
   * replies, and calls that are waiting for it fail immediately. Replies that are already delayed
   * in the network still arrive. Handlers that are running are not interrupted.
   */
  public void deleteServer(String serverName) {
    deleteHost(hosts.remove(serverName));
  }

  // ---- Fault settings

  /**
   * Sets whether future calls are reliable, meaning that requests are not delayed and nothing is
   * lost.
   */
  public void reliable(boolean yes) {
    reportChange(Treatment.UNRELIABLE, !reliable, !yes);
    reliable = yes;
  }

  /** Whether the network is currently reliable. */
  public boolean isReliable() {
    return reliable;
  }

  /**
   * Sets whether replies are randomly delayed, which reorders them. A delayed reply arrives even if
   * its server is deleted or its endpoint is disabled.
   */
  public void longReordering(boolean yes) {
    reportChange(Treatment.LONG_REORDERING, longReordering, yes);
    longReordering = yes;
  }

  /** Sets whether a call to an unreachable server takes up to 7 s to fail, rather than 0.1 s. */
  public void longDelays(boolean yes) {
    reportChange(Treatment.LONG_DELAYS, longDelays, yes);
    longDelays = yes;
  }

  // ---- Statistics and shutdown

  /**
   * The number of RPCs that have reached this server since it was added; 0 if there is no such
   * server.
   */
  public int rpcCount(String serverName) {
    ServerHost host = hosts.get(serverName);
    return host == null ? 0 : host.rpcCount();
  }

  /** The number of RPCs sent on this network, including lost ones. */
  public int totalRpcs() {
    return rpcs.get();
  }

  /** The total size in bytes of all requests sent and all replies delivered. */
  public long totalBytes() {
    return bytes.get();
  }

  /**
   * Shuts down the network. Every pending and future {@link ClientEnd#call} throws {@link
   * NetworkClosedException}. Handlers that are running are not interrupted.
   */
  public void cleanup() {
    closed.countDown();
    forEachPending(_ -> true, PendingCall::abandon);
  }

  // ---- Faults that the course's tests do not use

  /** Sets whether 10% of requests are delivered twice. */
  public void duplicating(boolean yes) {
    reportChange(Treatment.DUPLICATING, duplicating, yes);
    duplicating = yes;
  }

  /**
   * Delivers an earlier request to a server, either late or as a duplicate, and discards the reply.
   *
   * @param endName the endpoint that sent the request
   * @param request the request as JSON
   */
  public void arrivesLate(String endName, String serverName, String method, byte[] request) {
    ServerHost host = host(serverName);
    if (host != null) {
      NetworkEnd detached = new NetworkEnd(this, endName);
      Handler handler = host.server().handler(method);
      PendingCall rpc = new PendingCall(0, this, detached, host, handler, request);
      host.server().start(rpc::runWithoutCaller);
    }
  }

  /** Aims faults at one endpoint or one RPC. */
  public TargetedFaults targetedFaults() {
    return targetedFaults;
  }

  // ---- Used by endpoints and calls

  NetworkFaults faults() {
    return faults;
  }

  NetworkObserver observer() {
    return observer;
  }

  boolean isLongReordering() {
    return longReordering;
  }

  boolean isDuplicating() {
    return duplicating;
  }

  boolean isClosed() {
    return closed.getCount() == 0;
  }

  void throwIfClosed() {
    if (isClosed()) {
      throw new NetworkClosedException();
    }
  }

  /** The named server, or null if it does not exist or the network is closed. */
  @Nullable ServerHost host(String serverName) {
    return isClosed() ? null : hosts.get(serverName);
  }

  /** Waits for as long as it takes a caller to discover that a server is unreachable. */
  void awaitUnreachableTimeout(boolean longDelayPossible) throws InterruptedException {
    int delayMs =
        longDelays && longDelayPossible
            ? faults.unreachableLongDelayMs()
            : faults.unreachableDelayMs();
    boolean _ = closed.await(delayMs, TimeUnit.MILLISECONDS);
  }

  /** Counts a request and returns its number. */
  long countRequest(int requestBytes) {
    bytes.addAndGet(requestBytes);
    rpcs.incrementAndGet();
    return lastRpcNumber.incrementAndGet();
  }

  /** Allocates a number for a duplicate request that the network itself created. */
  long nextDuplicateNumber() {
    return lastRpcNumber.incrementAndGet();
  }

  void countReply(int replyBytes) {
    bytes.addAndGet(replyBytes);
  }

  /** Records a pending call, so that it can be failed if its endpoint or server goes away. */
  void addPending(PendingCall rpc) {
    pendingCalls.put(rpc.number(), rpc);
  }

  void removePending(PendingCall rpc) {
    pendingCalls.remove(rpc.number());
  }

  /** The call with this number, or null if its caller is no longer waiting. */
  @Nullable PendingCall pending(long rpc) {
    return pendingCalls.get(rpc);
  }

  NetworkEnd end(String endName) {
    NetworkEnd end = ends.get(endName);
    if (end == null) {
      throw new IllegalArgumentException("there is no endpoint named \"" + endName + "\"");
    }
    return end;
  }

  private void reportChange(Treatment setting, boolean wasOn, boolean isOn) {
    if (isOn != wasOn) {
      observer.treats(setting, isOn);
    }
  }

  private void deleteHost(@Nullable ServerHost host) {
    if (host != null) {
      host.delete();
      forEachPending(rpc -> rpc.host() == host, PendingCall::disconnect);
    }
  }

  /** Applies an action to the matching pending calls, in the order in which they were made. */
  private void forEachPending(Predicate<PendingCall> filter, Consumer<PendingCall> action) {
    pendingCalls.values().stream()
        .filter(filter)
        .sorted(Comparator.comparingLong(PendingCall::number))
        .forEach(action);
  }
}
