package labkit.cluster.raft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import labkit.cluster.Cluster;
import labkit.cluster.environment.NetworkRecorder.Request;
import labkit.events.Caller;
import labkit.events.ServerId;
import labkit.script.Action;
import labkit.script.Action.DelayReply;
import labkit.script.Action.DelayRequest;
import labkit.script.Action.DeliverHeld;
import labkit.script.Action.Disturb;
import labkit.script.Action.ExpectCalled;
import labkit.script.Action.ExpectHeld;
import labkit.script.Action.HoldCopy;
import labkit.script.Action.HoldReply;
import labkit.script.Action.Latency;
import labkit.script.Action.LoseReply;
import labkit.script.Action.LoseRequest;
import labkit.script.Action.Party;
import labkit.script.Action.Repeat;
import labkit.script.Action.SetNetwork;
import labkit.script.Action.SkipIfUnreachable;
import labkit.script.Action.Wait;
import labkit.simulator.Simulation;
import labkit.timeline.RaftMessage;
import labrpc.RpcFault;
import org.jspecify.annotations.Nullable;

/**
 * Executes a script's timing and network actions. It decides the fate of individual requests, and
 * detects which servers request votes.
 *
 * <p>Threading: thread-safe.
 */
public final class NetworkActions {

  final MessageKinds messageKinds = new MessageKinds();

  private final Cluster cluster;
  private final HeldMessages held;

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
      RaftMessage message = MessageKinds.read(request);
      if (message.kind == RaftMessage.Kind.OTHER) {
        others.add(request.to());
        return others.size() > 1;
      }
      return message.isPreVote()
          || (message.isVote() && (!message.tellsTerm() || message.term > term));
    }
  }

  /** Who has called whom since the script's last action. */
  private final Set<ExpectCalled> calls = ConcurrentHashMap.newKeySet();

  private volatile Duration roundTrip = Duration.ZERO;

  /** If set, the requests of all other servers of its group are lost. */
  private volatile @Nullable Integer onlySender;

  public NetworkActions(Cluster cluster) {
    this.cluster = cluster;
    held = new HeldMessages(cluster);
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
      case Disturb disturb -> {
        messageKinds.refreshRole(disturb.from());
        add(disturb);
      }
      case ExpectHeld() -> {
        return firstWaitingHold().map(NetworkActions::notSent).or(held::whatIsMissing);
      }
      case DeliverHeld() -> held.deliver();
      case ExpectCalled call -> {
        return calls.contains(call) ? Optional.empty() : Optional.of("it has sent no such request");
      }
      case SkipIfUnreachable() -> {}
    }
    return Optional.empty();
  }

  /** Something happens to the next request that fits. */
  private synchronized void add(Disturb disturb) {
    waiting.add(disturb);
  }

  private synchronized Optional<Disturb> firstWaitingHold() {
    return waiting.stream().filter(NetworkActions::isHold).findFirst();
  }

  private static boolean isHold(Disturb rule) {
    return rule.how() instanceof HoldReply || rule.how() instanceof HoldCopy;
  }

  private static String notSent(Disturb rule) {
    return "%s%d has sent no %s to S%d"
        .formatted(
            rule.from().isClient() ? "C" : "S", rule.from().number(), rule.method(), rule.to());
  }

  /** Called before each action: {@link ExpectCalled} is about what follows it. */
  void forgetCalls() {
    calls.clear();
  }

  /** Ends everything that the script has done to the network, except partitions. */
  void stopDisturbing() {
    synchronized (this) {
      waiting.clear();
    }
    held.deliver();
    cluster.network().reliable(true);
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

  private void leaves(Request request) {
    messageKinds.observe(request);
    calls.add(new ExpectCalled(senderOf(request), request.to()));
    Candidate asked = candidate;
    if (asked != null && isOf(request, asked.server) && asked.asksForVote(request)) {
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

  private static Party senderOf(Request request) {
    return new Party(request.from().kind() != Caller.Kind.SERVER, request.from().number());
  }

  private boolean fits(Disturb rule, Request request) {
    return senderOf(request).equals(rule.from())
        && request.to() == rule.to()
        && (isHold(rule)
            ? messageKinds.isExactly(rule.method(), request)
            : messageKinds.matches(rule.method(), request));
  }

  private void disturb(Request request, Disturb rule) {
    switch (rule.how()) {
      case LoseRequest() -> fail(request, new RpcFault(RpcFault.Kind.LOSES_REQUEST));
      case LoseReply() -> fail(request, new RpcFault(RpcFault.Kind.LOSES_REPLY));
      case DelayReply(var time) -> fail(request, new RpcFault(RpcFault.Kind.HOLDS_REPLY, time));
      case DelayRequest(var time) -> {
        fail(request, new RpcFault(RpcFault.Kind.LOSES_REQUEST));
        held.deliverCopyAfter(time, request);
      }
      case Repeat(var after) -> held.deliverCopyAfter(after, request);
      case HoldReply() -> held.holdReply(request);
      case HoldCopy() -> held.holdCopy(request);
    }
  }

  private void fail(Request request, RpcFault fault) {
    cluster.network().fail(request.rpc(), fault);
  }
}
