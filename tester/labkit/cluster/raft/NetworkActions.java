package labkit.cluster.raft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import labkit.cluster.Cluster;
import labkit.cluster.environment.NetworkRecorder.Request;
import labkit.events.Caller;
import labkit.events.MessageJson;
import labkit.events.ServerId;
import labkit.script.Action;
import labkit.script.Action.DelayReply;
import labkit.script.Action.DelayRequest;
import labkit.script.Action.Disturb;
import labkit.script.Action.Latency;
import labkit.script.Action.LoseReply;
import labkit.script.Action.LoseRequest;
import labkit.script.Action.Repeat;
import labkit.script.Action.SetNetwork;
import labkit.script.Action.Wait;
import labkit.simulator.Simulation;
import labkit.timeline.RaftMessage;
import labrpc.RpcFault;
import org.jspecify.annotations.Nullable;

/**
 * Carries out what a script says of time and of the network: decides what becomes of single
 * requests, and notices who asks for votes.
 *
 * <p>Threading: any thread.
 */
public final class NetworkActions {

  private final Cluster cluster;

  /** Those that have not happened yet. Guarded by this. */
  private final List<Disturb> waiting = new ArrayList<>();

  private volatile @Nullable Candidate candidate;

  /**
   * A server that is to ask for votes in a newer term than this one.
   *
   * @param requests how often it has
   * @param others who has got requests from it that do not tell what they are
   */
  private record Candidate(int server, int term, AtomicInteger requests, Set<Integer> others) {

    /**
     * A server that does not lead sends the same to several others only to ask for votes. To one of
     * them it may also send an answer, or what a client wants.
     */
    boolean asksForVote(Request request) {
      RaftMessage message = message(request);
      if (message.kind == RaftMessage.Kind.OTHER) {
        others.add(request.to());
        return others.size() > 1;
      }
      return message.isPreVote()
          || (message.isVote() && (!message.tellsTerm() || message.term > term));
    }
  }

  /** Whether servers have sent requests, and whether one of them was known as a Raft's. */
  private volatile boolean haveSent;

  private volatile boolean areKnown;

  /** Whether a server has asked for votes without a new term. */
  private volatile boolean havePreVotes;

  /** The names of the requests that clients have sent, in small letters. */
  private final Set<String> ofClients = ConcurrentHashMap.newKeySet();

  private volatile Duration roundTrip = Duration.ZERO;

  /** If set, the requests of all other servers of its group are lost. */
  private volatile @Nullable Integer onlySender;

  public NetworkActions(Cluster cluster) {
    this.cluster = cluster;
    cluster.watchRequests(this::leaves);
  }

  Optional<String> perform(Action.OfNetwork action) throws InterruptedException {
    switch (action) {
      case Wait(var time) -> Thread.sleep(time);
      case Latency(var time) -> {
        Simulation.messagesTake(time);
        roundTrip = time.multipliedBy(2);
      }
      case SetNetwork(boolean isReliable) -> cluster.network().reliable(isReliable);
      case Disturb disturb -> add(disturb);
    }
    return Optional.empty();
  }

  /** Something happens to the next request that fits. */
  private synchronized void add(Disturb disturb) {
    waiting.add(disturb);
  }

  /** Whether something has not happened yet. */
  synchronized boolean isWaiting(Action disturb) {
    return disturb instanceof Disturb && waiting.contains(disturb);
  }

  /**
   * Counts from now on how many requests for votes a server sends. It may repeat those of its
   * current term, which do not count.
   */
  AtomicInteger countVoteRequestsOf(int server, int currentTerm) {
    Candidate next =
        new Candidate(server, currentTerm, new AtomicInteger(), ConcurrentHashMap.newKeySet());
    candidate = next;
    return next.requests;
  }

  /** Loses the requests of all servers of a group but one. */
  void loseAllBut(int server) {
    onlySender = server;
  }

  void loseNone() {
    onlySender = null;
  }

  /**
   * Whether the solution has other names for its requests, so that no script can name them: its
   * servers send some, and none tells what it is, or its clients send some, and none is a Put.
   */
  boolean isNameless(Disturb rule) {
    return rule.from().isClient()
        ? !ofClients.isEmpty() && !ofClients.contains(rule.method().toLowerCase(Locale.ROOT))
        : haveSent && !areKnown;
  }

  /** Whether servers ask for votes before they begin a term (thesis, 9.6). */
  boolean havePreVotes() {
    return havePreVotes;
  }

  private void leaves(Request request) {
    if (request.from().kind() == Caller.Kind.SERVER && !areKnown) {
      areKnown = message(request).kind != RaftMessage.Kind.OTHER;
      haveSent = true;
    }
    if (request.from().kind() == Caller.Kind.CLIENT) {
      ofClients.add(nameOf(request).toLowerCase(Locale.ROOT));
    }
    Candidate asked = candidate;
    if (asked != null && isOf(request, asked.server) && asked.asksForVote(request)) {
      havePreVotes |= !message(request).isVote();
      asked.requests.incrementAndGet();
    }
    Integer only = onlySender;
    if (only != null
        && request.from().kind() == Caller.Kind.SERVER
        && ServerId.groupOf(request.from().number()) == ServerId.groupOf(only)
        && !isOf(request, only)) {
      fail(request, new RpcFault(RpcFault.Kind.LOSES_REQUEST));
      return;
    }
    next(request).ifPresent(rule -> disturb(request, rule));
  }

  private static boolean isOf(Request request, int server) {
    return request.from().kind() == Caller.Kind.SERVER && request.from().number() == server;
  }

  /** How long a request and its reply take; zero if the script has not said it. */
  Duration roundTrip() {
    return roundTrip;
  }

  private static RaftMessage message(Request request) {
    return RaftMessage.of(request.method(), MessageJson.whole(request.bytes()));
  }

  private synchronized Optional<Disturb> next(Request request) {
    for (Iterator<Disturb> rules = waiting.iterator(); rules.hasNext(); ) {
      Disturb rule = rules.next();
      if (fits(rule, request)) {
        rules.remove();
        return Optional.of(rule);
      }
    }
    return Optional.empty();
  }

  private static String nameOf(Request request) {
    return request.method().substring(request.method().lastIndexOf('.') + 1);
  }

  private static boolean fits(Disturb rule, Request request) {
    Caller.Kind kind = rule.from().isClient() ? Caller.Kind.CLIENT : Caller.Kind.SERVER;
    return request.from().kind() == kind
        && request.from().number() == rule.from().number()
        && request.to() == rule.to()
        && (nameOf(request).equalsIgnoreCase(rule.method())
            || message(request).kind.paperName.equalsIgnoreCase(rule.method()));
  }

  private void disturb(Request request, Disturb rule) {
    switch (rule.how()) {
      case LoseRequest() -> fail(request, new RpcFault(RpcFault.Kind.LOSES_REQUEST));
      case LoseReply() -> fail(request, new RpcFault(RpcFault.Kind.LOSES_REPLY));
      case DelayReply(var time) -> fail(request, new RpcFault(RpcFault.Kind.HOLDS_REPLY, time));
      case DelayRequest(var time) -> {
        fail(request, new RpcFault(RpcFault.Kind.LOSES_REQUEST));
        arrivesAfter(time, request);
      }
      case Repeat(var after) -> arrivesAfter(after, request);
    }
  }

  private void arrivesAfter(Duration time, Request request) {
    Callable<Request> bring =
        () -> {
          Thread.sleep(time);
          cluster
              .network()
              .arrivesLate(request.endName(), request.server(), request.method(), request.bytes());
          return request;
        };
    var _ = cluster.run().fork("brings a late request", bring);
  }

  private void fail(Request request, RpcFault fault) {
    cluster.network().fail(request.rpc(), fault);
  }
}
