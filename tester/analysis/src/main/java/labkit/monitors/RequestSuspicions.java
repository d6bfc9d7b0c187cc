package labkit.monitors;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.Plurals;
import labkit.events.RecordValue;
import labkit.events.Response.Code;
import labkit.events.ViolationKind;
import labkit.monitors.facts.AnnouncedCommits;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/**
 * Heuristic checks for servers that ignore or reject clients. Each class's comment describes the
 * behavior that it reports, which a correct run rarely shows.
 */
final class RequestSuspicions {

  private RequestSuspicions() {}

  /** The server on which the test calls the state machine's submit(); empty for other calls. */
  private static Optional<Integer> submittedTo(Event.Called called) {
    return called.target().filter(_ -> called.request() instanceof RecordValue);
  }

  /**
   * A client is still waiting although its server has applied its whole log. Either the waiting
   * handler was not notified or the applier has died. Checked only if the kit can interpret the
   * solution's Raft messages.
   */
  static final class AnswersInTime extends Monitor {

    private static final long MAX_IDLE_NANOS = 1_000_000_000;
    private static final long MAX_IDLE_NANOS_WITH_PAUSES = 3_000_000_000L;

    private final Pace pace;

    /** By server, when it last sent a request or a reply, which a paused server cannot do. */
    private final Map<Integer, Long> lastActiveNanos = new HashMap<>();

    /** Keyed by a submit() call's operation number, or by an RPC's negated number. */
    private final Map<Long, Waiting> waiting = new HashMap<>();

    /** A request, and its server's state when it was sent. */
    private final class Waiting {
      final ServerFacts server;
      final String description;
      final int leaderTerm; // -1 if the server was not the leader
      final int lastIndex;
      final int lastApplied;
      long idleSinceNanos = facts.unpausedNanos();
      boolean mayBeInSnapshot;
      List<Object> state = List.of(); // what a report would claim
      long stateSinceNanos;

      Waiting(int serverId, String description) {
        server = facts.server(serverId);
        this.description = description;
        leaderTerm = server.isLeader() ? server.leadership().term : -1;
        lastIndex = server.log.lastIndex();
        lastApplied = server.lastApplied();
      }
    }

    AnswersInTime(Pace pace) {
      this.pace = pace;
    }

    @Override
    public void onEvent(Event event) {
      if (event instanceof Event.Sent || event instanceof Event.Answered) {
        lastActiveNanos.put(event.bufferId(), facts.unpausedNanos());
      }
      switch (event) {
        case Event.Called called ->
            submittedTo(called)
                .ifPresent(it ->
                    waiting.put((long) called.operation(), new Waiting(it, "a submit() call")));
        case Event.Returned returned -> waiting.remove((long) returned.operation());
        case Event.Sent sent when sent.from().kind() == Caller.Kind.CLIENT && sent.to() >= 0 ->
            waiting.put(-sent.rpc(), new Waiting(sent.to(), "a client's request"));
        case Event.Answered answered -> waiting.remove(-answered.rpc());
        case Event.Lost lost -> waiting.remove(-lost.rpc());
        case Event.Crashed(int server) ->
            waiting.values().removeIf(request -> request.server.id == server);
        case Event.SnapshotApplied(int server, int index) -> onSnapshotApplied(server, index);
        default -> {}
      }
      if (facts.isPeriodicCheckDue() && facts.areIndicesOneBased() && facts.canReadSuccess()) {
        waiting.forEach(this::reportIfOverdue);
      }
    }

    private void onSnapshotApplied(int server, int index) {
      for (Waiting request : waiting.values()) {
        request.mayBeInSnapshot |= request.server.id == server && index > request.lastIndex;
      }
    }

    /** Restarts the request's timer if it is reported or the server is busy. */
    private void reportIfOverdue(long key, Waiting request) {
      ServerFacts server = request.server;
      boolean isSteady = pace == Pace.STEADY;
      long maxIdleNanos = isSteady ? MAX_IDLE_NANOS : MAX_IDLE_NANOS_WITH_PAUSES;
      long silentNanos = facts.unpausedNanos() - lastActiveNanos.getOrDefault(server.id, 0L);
      boolean mayBePaused = !isSteady && silentNanos > MAX_IDLE_NANOS;
      ViolationKind kind = diagnose(server, request);
      List<Object> state = List.of(kind, server.lastApplied(), hasNothingToApply(server, request));
      if (!state.equals(request.state)) {
        request.state = state;
        request.stateSinceNanos = facts.nowNanos();
      }
      if (hasNothingToApply(server, request) && !mayBePaused) {
        if (facts.unpausedNanos() - request.idleSinceNanos <= maxIdleNanos) {
          return;
        }
        String advice =
            switch (kind) {
              case NO_REPLY_AFTER_SNAPSHOT ->
                  "submit() returns even if a snapshot covers its index";
              case NO_REPLY_AFTER_STEPPING_DOWN ->
                  "submit() returns WrongLeader once the term changes";
              default -> "the service executes the operation and wakes the waiting handler";
            };
        reportSuspicion(server, kind, request.description)
            .because(
                server.lastApplied() > request.lastApplied
                    ? "it has applied %s, and the request is still waiting at %.3f s; check that "
                        + advice
                    : "it has applied all that it can (%s), and the request is still waiting at %.3f s",
                Plurals.entries(server.lastApplied()),
                facts.nowNanos() / 1e9)
            .since(request.stateSinceNanos)
            .lastsWhile(() -> waiting.containsKey(key));
      }
      request.idleSinceNanos = facts.unpausedNanos();
    }

    /** A deposed leader keeps its uncommitted entries until its successor has some to send. */
    private static boolean hasNothingToApply(ServerFacts server, Waiting request) {
      AnnouncedCommits.Announcement successor = server.announcedCommits.newest();
      boolean isDeposed =
          0 <= request.leaderTerm && request.leaderTerm < successor.term() && !server.isLeader();
      // Until the successor has an entry from its own term, it can commit nothing more (§5.4.2).
      int lastCommittable =
          server.log.termAt(successor.lastIndex()) < successor.term()
              ? successor.leaderCommit()
              : successor.lastIndex();
      return server.log.lastIndex() <= server.lastApplied()
          || (isDeposed && lastCommittable <= server.lastApplied());
    }

    // An operation that a leader has started stays in its log for the rest of its term.
    private static ViolationKind diagnose(ServerFacts server, Waiting request) {
      if (request.leaderTerm < 0) {
        return ViolationKind.NO_REPLY_FROM_FOLLOWER;
      }
      if (request.mayBeInSnapshot) {
        return ViolationKind.NO_REPLY_AFTER_SNAPSHOT;
      }
      if (server.maxTermSent() > request.leaderTerm) {
        return ViolationKind.NO_REPLY_AFTER_STEPPING_DOWN;
      }
      if (server.log.lastIndex() == request.lastIndex) {
        return ViolationKind.OPERATION_NOT_APPENDED;
      }
      return server.lastApplied() > request.lastApplied
          ? ViolationKind.NO_REPLY_AFTER_APPLYING
          : ViolationKind.NO_REPLY_WITH_NOTHING_TO_APPLY;
    }
  }

  /**
   * A server keeps replying that it is not the leader, although it leads the same term throughout
   * and a majority follows it. Misses a new leader that has not sent anything yet.
   */
  static final class LeaderRefuses extends Monitor {

    private static final int REFUSALS_TO_REPORT = 5;

    /** Keyed by a submit() call's operation number, or by an RPC's negated number. */
    private final Map<Long, Request> requests = new HashMap<>();

    private final Map<ServerTerm, Refusals> refusals = new HashMap<>();
    private final Map<Integer, Integer> maxTermReceived = new HashMap<>();

    private record Request(int server, int term, int lastApplied) {}

    /** A leader's "wrong leader" replies in one term. */
    private final class Refusals {
      final long sinceNanos = facts.nowNanos();
      final Set<Integer> followers = new HashSet<>(); // that have accepted its entries since then
      int count;
      int afterApplyCount; // the leader applied an entry while the request was waiting
    }

    @Override
    public void onEvent(Event event) {
      switch (event) {
        case Event.Called called ->
            submittedTo(called).ifPresent(server -> onRequest(called.operation(), server));
        case Event.Returned returned ->
            onReply(
                returned.operation(),
                returned.response().equals(Code.WRONG_LEADER),
                "callers of submit()");
        case Event.Delivered(long rpc, int server) when facts.isClientStillWaiting() ->
            onRequest(-rpc, server);
        case Event.Crashed(int server) -> {
          refusals.keySet().removeIf(leader -> leader.server() == server);
          requests.values().removeIf(request -> request.server == server);
        }
        default -> {}
      }
    }

    @Override
    public void onClientReplySent(ClientExchange request) {
      onReply(-request.sent.rpc(), request.isWrongLeader(), "clients");
    }

    @Override
    public void onRequestDelivered(RaftExchange rpc, ServerFacts to) {
      maxTermReceived.merge(to.id, rpc.term, Math::max);
    }

    /** {@code sender} sent the request, and now receives the reply. */
    @Override
    public void onReplyReceived(RaftExchange rpc, ServerFacts sender) {
      maxTermReceived.merge(sender.id, rpc.replyTerm(), Math::max);
      Refusals known = refusals.get(new ServerTerm(sender.id, rpc.term));
      if (known != null && rpc.isAppend() && rpc.isAccepted()) {
        known.followers.add(rpc.to);
      }
    }

    private void onRequest(long key, int server) {
      if (server >= 0 && isCurrentLeader(facts.server(server))) {
        ServerFacts leader = facts.server(server);
        requests.put(key, new Request(server, leader.leadership().term, leader.lastApplied()));
      }
    }

    private boolean isCurrentLeader(ServerFacts server) {
      return server.isUp()
          && server.isLeader()
          && server.leadership().term >= maxTermReceived.getOrDefault(server.id, 0);
    }

    private void onReply(long key, boolean isRefused, String callerDescription) {
      Request request = requests.remove(key);
      if (request == null || !isRefused) {
        return;
      }
      ServerFacts leader = facts.server(request.server);
      if (!isCurrentLeader(leader) || leader.leadership().term != request.term) {
        return;
      }
      ServerTerm leaderTerm = new ServerTerm(leader.id, request.term);
      Refusals now = refusals.computeIfAbsent(leaderTerm, _ -> new Refusals());
      now.count++;
      now.afterApplyCount += leader.lastApplied() > request.lastApplied ? 1 : 0;
      if (now.count >= REFUSALS_TO_REPORT && now.followers.size() + 1 >= facts.majority()) {
        reportSuspicion(leader, ViolationKind.LEADER_DENIES_LEADING, callerDescription)
            .because(
                "this happened at least %1$d times in term %3$d, starting at %2$.3f s; in %4$d of these cases, it applied an entry while the request was waiting",
                now.count, now.sinceNanos / 1e9, request.term, now.afterApplyCount)
            .since(now.sinceNanos)
            .lastsWhile(() -> isCurrentLeader(leader) && leader.leadership().term == request.term);
        refusals.remove(leaderTerm);
      }
    }
  }
}
