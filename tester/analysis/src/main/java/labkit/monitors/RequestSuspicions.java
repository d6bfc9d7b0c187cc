package labkit.monitors;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.events.Caller;
import labkit.events.Counted;
import labkit.events.Event;
import labkit.events.OperationText;
import labkit.events.ViolationKind;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/** Suspicions about servers that do not answer clients, or refuse them. */
final class RequestSuspicions {

  private RequestSuspicions() {}

  /** The server to which the test submits an operation; empty for other calls. */
  private static Optional<Integer> submittedTo(Event.Called called) {
    return OperationText.asSubmit(called.what()).map(OperationText.Submit::server);
  }

  /**
   * A suspicion: a client waits for a server whose service has received the whole log. The handler
   * that waits for the result was not notified, or the thread that received the log has failed.
   *
   * <p>Judges nothing if the log cannot be read.
   */
  static final class AnswersInTime extends Monitor {

    private static final long LONG_NANOS = 1_000_000_000;

    /** By the number of a submit, or by the negated number of an RPC. */
    private final Map<Long, Waiting> waiting = new HashMap<>();

    /**
     * A request, with what the server was when the request came, and the time since when it has
     * nothing left to apply.
     *
     * @param leadsTerm the term that it led; negative if it led none
     * @param last the index of its last entry
     */
    private record Waiting(
        int server, String what, int leadsTerm, int last, int applied, long sinceNanos) {
      Waiting from(long nanos) {
        return new Waiting(server, what, leadsTerm, last, applied, nanos);
      }
    }

    @Override
    public void event(Event event) {
      switch (event) {
        case Event.Called called ->
            submittedTo(called).ifPresent(server -> begins(called.operation(), server, "a submit"));
        case Event.Returned returned -> waiting.remove((long) returned.operation());
        case Event.Sent sent when sent.from().kind() == Caller.Kind.CLIENT && sent.to() >= 0 ->
            begins(-sent.rpc(), sent.to(), "a client's request");
        case Event.Answered answered -> waiting.remove(-answered.rpc());
        case Event.Lost lost -> waiting.remove(-lost.rpc());
        case Event.Crashed(int server) ->
            waiting.values().removeIf(request -> request.server == server);
        default -> {}
      }
      if (facts.hasTimePassed() && facts.areIndicesKnown && facts.areSuccessesTold) {
        waiting.replaceAll(this::look);
      }
    }

    private void begins(long number, int server, String what) {
      ServerFacts asked = facts.peer(server);
      int leadsTerm = asked.isLeader() ? asked.leads.term : -1;
      waiting.put(
          number,
          new Waiting(
              server, what, leadsTerm, asked.log.last(), asked.applied, facts.steadyNanos()));
    }

    /** Restarts the wait while the server still has entries to apply. */
    private Waiting look(long number, Waiting request) {
      ServerFacts server = facts.peer(request.server);
      if (server.log.last() <= server.applied) {
        if (facts.steadyNanos() - request.sinceNanos <= LONG_NANOS) {
          return request;
        }
        suspicious(server, kindOf(server, request), request.what)
            .because(
                server.applied > request.applied
                    ? "it has applied %s, the last one %d s ago; check that it executes the"
                        + " operation and wakes the waiting handler"
                    : "it finished applying its whole log (%s) %d s ago",
                Counted.entries(server.applied),
                LONG_NANOS / 1_000_000_000)
            .since(facts.nanosAt(request.sinceNanos))
            .lastsWhile(() -> waiting.containsKey(number));
      }
      return request.from(facts.steadyNanos());
    }

    // What a leader has started is in its log as long as its term lasts.
    private static ViolationKind kindOf(ServerFacts server, Waiting request) {
      if (request.leadsTerm < 0) {
        return ViolationKind.NO_REPLY_FROM_FOLLOWER;
      }
      if (server.termShown > request.leadsTerm) {
        return ViolationKind.NO_REPLY_AFTER_STEPPING_DOWN;
      }
      if (server.log.last() == request.last) {
        return ViolationKind.OPERATION_NOT_APPENDED;
      }
      return server.applied > request.applied
          ? ViolationKind.NO_REPLY_AFTER_APPLYING
          : ViolationKind.NO_REPLY_WITH_NOTHING_TO_APPLY;
    }
  }

  /**
   * A suspicion: a server answers again and again that it is not the leader, though it leads the
   * same term from the request to the answer, and a majority follows it.
   *
   * <p>Does not catch a new leader that has not sent anything yet.
   */
  static final class LeaderRefuses extends Monitor {

    private static final int SEVERAL = 5;

    /** By the number of a submit, or by the negated number of an RPC. */
    private final Map<Long, Asked> asked = new HashMap<>();

    /** By server: the refusals in its term. */
    private final Map<Integer, Refusals> refusals = new HashMap<>();

    /** By server: the highest term in any message that has reached it. */
    private final Map<Integer, Integer> heard = new HashMap<>();

    private record Asked(int server, int term, int applied) {}

    /**
     * The answers of a leader that it does not lead, in how many cases it had applied something
     * since the request came, and the servers that accept its entries.
     */
    private record Refusals(
        int term, int count, int applied, long sinceNanos, Set<Integer> followers) {
      Refusals and(boolean hasApplied) {
        return new Refusals(term, count + 1, applied + (hasApplied ? 1 : 0), sinceNanos, followers);
      }
    }

    @Override
    public void event(Event event) {
      switch (event) {
        case Event.Called called ->
            submittedTo(called).ifPresent(server -> begins(called.operation(), server));
        case Event.Returned returned ->
            ends(
                returned.operation(),
                returned.what().equals(OperationText.WRONG_LEADER),
                "callers of submit()");
        case Event.Delivered(long rpc, int server) ->
            facts
                .request()
                .filter(ClientExchange::isDeliveredInTime)
                .ifPresent(_ -> begins(-rpc, server));
        case Event.Answered answered ->
            facts.request().ifPresent(it -> ends(-answered.rpc(), it.isWrongLeader(), "clients"));
        case Event.Crashed(int server) -> {
          refusals.remove(server);
          asked.values().removeIf(request -> request.server == server);
        }
        default -> {}
      }
    }

    @Override
    public void delivered(RaftExchange rpc, ServerFacts to) {
      heard.merge(to.id, rpc.term, Math::max);
    }

    @Override
    public void arrived(RaftExchange rpc, ServerFacts at) {
      heard.merge(at.id, rpc.replyTerm(), Math::max);
      Refusals known = refusals.get(at.id);
      if (known != null && rpc.isAppend() && rpc.isTaken() && rpc.term == known.term) {
        known.followers.add(rpc.to);
      }
    }

    private void begins(long number, int server) {
      if (server >= 0 && leads(facts.peer(server))) {
        ServerFacts leader = facts.peer(server);
        asked.put(number, new Asked(server, leader.leads.term, leader.applied));
      }
    }

    private boolean leads(ServerFacts server) {
      return server.isUp
          && server.isLeader()
          && server.leads.term >= heard.getOrDefault(server.id, 0);
    }

    private void ends(long number, boolean isRefused, String whom) {
      Asked request = asked.remove(number);
      if (request == null || !isRefused) {
        return;
      }
      ServerFacts leader = facts.peer(request.server);
      if (!leads(leader) || leader.leads.term != request.term) {
        return;
      }
      Refusals before = refusals.get(leader.id);
      Refusals now =
          (before != null && before.term == request.term
                  ? before
                  : new Refusals(request.term, 0, 0, facts.nanos(), new HashSet<>()))
              .and(leader.applied > request.applied);
      refusals.put(leader.id, now);
      if (now.count >= SEVERAL && now.followers.size() + 1 >= facts.majority()) {
        suspicious(leader, ViolationKind.LEADER_DENIES_LEADING, whom)
            .because(
                "%d times since %.3f s, in term %d; in %d of these cases it had applied an"
                    + " entry since the request arrived",
                now.count, now.sinceNanos / 1e9, now.term, now.applied)
            .since(now.sinceNanos)
            .lastsWhile(() -> leads(leader) && leader.leads.term == now.term);
        refusals.remove(leader.id);
      }
    }
  }
}
