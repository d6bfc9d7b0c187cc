package labrpc;

import java.time.Duration;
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
import labrpc.NetworkObserver.Treatment;
import org.jspecify.annotations.Nullable;

/**
 * A simulated network that can lose, delay and reorder messages and cut servers off.
 *
 * <p>The tester makes the network, adds servers, makes client ends and connects each to a server. A
 * new network is reliable, without long reordering and long delays; a new end is disabled. {@link
 * ClientEnd#call} tells what the controls do to a call.
 *
 * <p>Threading: every method may be called from any thread, at any time.
 */
public final class Network {

  private final NetworkFaults faults;
  private final NetworkObserver observer;
  private final ConcurrentMap<String, NetworkEnd> ends = new ConcurrentHashMap<>();
  private final ConcurrentMap<String, ServerHost> hosts = new ConcurrentHashMap<>();
  private final CountDownLatch closed = new CountDownLatch(1);

  /** The calls that wait for a server's reply, by their number. */
  private final ConcurrentMap<Long, PendingCall> waiting = new ConcurrentHashMap<>();

  /** The faults of single RPCs that have not left yet, by their number. */
  private final ConcurrentMap<Long, RpcFault> faultsOfRpcs = new ConcurrentHashMap<>();

  private final AtomicInteger rpcs = new AtomicInteger();
  private final AtomicLong numbers = new AtomicLong();
  private final AtomicLong bytes = new AtomicLong();

  private volatile boolean reliable = true;
  private volatile boolean longReordering;
  private volatile boolean longDelays;
  private volatile boolean duplicating;

  /**
   * Makes an empty network.
   *
   * @param random the source of every random choice of this network
   */
  public Network(Random random) {
    this(random, NetworkObserver.NONE);
  }

  /**
   * Makes an empty network.
   *
   * @param random the source of every random choice of this network
   * @param observer gets a report of each call
   */
  public Network(Random random, NetworkObserver observer) {
    this(FaultInjector.of(random), observer);
  }

  /**
   * Makes an empty network.
   *
   * @param faults decides which messages are lost or late
   * @param observer gets a report of each call
   */
  public Network(FaultInjector faults, NetworkObserver observer) {
    this.faults = new NetworkFaults(faults);
    this.observer = observer;
  }

  /**
   * Makes a client end, disabled and connected to nothing.
   *
   * @throws IllegalArgumentException if there is an end of that name
   */
  public ClientEnd makeEnd(String endName) {
    NetworkEnd end = new NetworkEnd(this, endName);
    if (ends.putIfAbsent(endName, end) != null) {
      throw new IllegalArgumentException("there is an end named \"" + endName + "\" already");
    }
    return ClientEnd.over(end);
  }

  /** Deletes an end, if there is one of that name: its calls fail from now on, pending ones too. */
  public void deleteEnd(String endName) {
    NetworkEnd end = ends.remove(endName);
    if (end != null) {
      end.delete();
      each(rpc -> rpc.end() == end, PendingCall::abandon);
    }
  }

  /**
   * Connects an end to a server, which need not exist yet: its next calls go there.
   *
   * @throws IllegalArgumentException if there is no end of that name
   */
  public void connect(String endName, String serverName) {
    end(endName).connect(serverName);
  }

  /**
   * Enables or disables an end. When it is disabled, its calls that wait for a reply fail at once.
   * Only a reply that the network holds back still arrives.
   *
   * @throws IllegalArgumentException if there is no end of that name
   */
  public void enable(String endName, boolean enabled) {
    NetworkEnd end = end(endName);
    end.enable(enabled);
    if (!enabled) {
      each(rpc -> rpc.end() == end, PendingCall::release);
    }
  }

  /** Adds a server under a name. A server that had the name is deleted. */
  public void addServer(String serverName, Server server) {
    cutOff(hosts.put(serverName, new ServerHost(serverName, server)));
  }

  /**
   * Deletes a server, if there is one of that name: no request reaches it any more, no reply leaves
   * it, and calls that wait for one fail at once. Replies that the network holds back still arrive.
   * Its running handlers are left alone.
   */
  public void deleteServer(String serverName) {
    cutOff(hosts.remove(serverName));
  }

  /** Whether requests arrive undelayed and no message is lost, for calls made from now on. */
  public void reliable(boolean yes) {
    tell(Treatment.UNRELIABLE, !reliable, !yes);
    reliable = yes;
  }

  /** Whether the network is reliable now. */
  public boolean isReliable() {
    return reliable;
  }

  /**
   * Whether replies are held back at random, so that they overtake each other. A reply that is held
   * back arrives even if its server is deleted or the end disabled.
   */
  public void longReordering(boolean yes) {
    tell(Treatment.LONG_REORDERING, longReordering, yes);
    longReordering = yes;
  }

  /** Whether a call to a server that cannot be reached takes up to 7 s instead of 0.1 s to fail. */
  public void longDelays(boolean yes) {
    tell(Treatment.LONG_DELAYS, longDelays, yes);
    longDelays = yes;
  }

  /** Whether one request in ten arrives twice; not in the course's tests. */
  public void duplicating(boolean yes) {
    tell(Treatment.DUPLICATING, duplicating, yes);
    duplicating = yes;
  }

  private void tell(Treatment treatment, boolean before, boolean now) {
    if (now != before) {
      observer.treats(treatment, now);
    }
  }

  /**
   * Whether all requests of an end are lost, as if it were disabled; not in the course's tests. To
   * cut one direction only, also call {@link #loseReplies} for the end that goes back.
   *
   * @throws IllegalArgumentException if there is no end of that name
   */
  public void loseRequests(String endName, boolean yes) {
    end(endName).loseRequests(yes);
  }

  /**
   * Whether all replies to an end are lost, while its requests still arrive. Not in the course's
   * tests.
   *
   * @throws IllegalArgumentException if there is no end of that name
   */
  public void loseReplies(String endName, boolean yes) {
    end(endName).loseReplies(yes);
  }

  /**
   * How long the replies to later requests of an end are held back. Unlike {@link #longReordering},
   * this holds back every reply. Not in the course's tests.
   *
   * @throws IllegalArgumentException if there is no end of that name
   */
  public void holdReplies(String endName, Duration howLong) {
    end(endName).holdReplies((int) howLong.toMillis());
  }

  /**
   * Decides what becomes of one RPC. To be called when {@link NetworkObserver#sent} reports it.
   *
   * @param rpc its number
   */
  public void fail(long rpc, RpcFault fault) {
    faultsOfRpcs.put(rpc, fault);
  }

  /** Whether the reply to this RPC has left its server and is being held back. */
  public boolean isReplyHeld(long rpc) {
    PendingCall call = waiting.get(rpc);
    return call != null && call.isReplyHeld();
  }

  /** Lets the reply to this RPC arrive without further delay, if its caller still waits for it. */
  public void deliverHeldReply(long rpc) {
    PendingCall call = waiting.get(rpc);
    if (call != null) {
      call.deliverHeldReply();
    }
  }

  /** The fault of an RPC that leaves now. */
  RpcFault takeFault(long rpc) {
    RpcFault fault = faultsOfRpcs.isEmpty() ? null : faultsOfRpcs.remove(rpc);
    return fault == null ? RpcFault.NONE : fault;
  }

  /**
   * Delivers an earlier request to a server, late or a second time; nobody gets the reply. Not in
   * the course's tests.
   *
   * @param endName the end that sent it
   * @param request its JSON
   */
  public void arrivesLate(String endName, String serverName, String method, byte[] request) {
    ServerHost host = host(serverName);
    if (host != null) {
      NetworkEnd nobody = new NetworkEnd(this, endName);
      Handler handler = host.server().handler(method);
      PendingCall rpc = new PendingCall(0, this, nobody, host, handler, request);
      host.server().start(rpc::runLate);
    }
  }

  /** How many RPCs reached this server since it was added; 0 if there is none of that name. */
  public int rpcCount(String serverName) {
    ServerHost host = hosts.get(serverName);
    return host == null ? 0 : host.rpcCount();
  }

  /** How many RPCs were sent on this network, lost ones included. */
  public int totalRpcs() {
    return rpcs.get();
  }

  /** How many bytes travelled: those of requests when sent and of replies when delivered. */
  public long totalBytes() {
    return bytes.get();
  }

  /**
   * Ends the network: from now on every {@link ClientEnd#call} throws {@link
   * NetworkClosedException}, also those that wait. Running handlers are left alone.
   */
  public void cleanup() {
    closed.countDown();
    each(_ -> true, PendingCall::abandon);
  }

  // What the ends and the calls need.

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

  /** The server of that name; null if there is none or the network is closed. */
  @Nullable ServerHost host(String serverName) {
    return isClosed() ? null : hosts.get(serverName);
  }

  /** Waits as long as it takes to find out that a server cannot be reached. */
  void waitInVain(boolean longDelayPossible) throws InterruptedException {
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
    return numbers.incrementAndGet();
  }

  /** A new number, for a copy of a request that the network itself has made. */
  long numberOfCopy() {
    return numbers.incrementAndGet();
  }

  void countReply(int replyBytes) {
    bytes.addAndGet(replyBytes);
  }

  /** Enters a call into the list of those that are released when their way is cut. */
  void startsWaiting(PendingCall rpc) {
    waiting.put(rpc.number(), rpc);
  }

  void stopsWaiting(PendingCall rpc) {
    waiting.remove(rpc.number());
  }

  private NetworkEnd end(String endName) {
    NetworkEnd end = ends.get(endName);
    if (end == null) {
      throw new IllegalArgumentException("there is no end named \"" + endName + "\"");
    }
    return end;
  }

  private void cutOff(@Nullable ServerHost host) {
    if (host != null) {
      host.delete();
      each(rpc -> rpc.host() == host, PendingCall::release);
    }
  }

  /** Does something to calls that wait, in the order in which they were made. */
  private void each(Predicate<PendingCall> which, Consumer<PendingCall> what) {
    waiting.values().stream()
        .filter(which)
        .sorted(Comparator.comparingLong(PendingCall::number))
        .forEach(what);
  }
}
