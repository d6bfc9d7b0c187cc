package labkit.hints;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.RecordValue;
import labkit.events.Response.Code;
import labkit.index.Call;
import labkit.index.RunIndex;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.LogCommand;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/**
 * Follows each attempt at an operation through its {@link Stage}s. An attempt is a clerk's request,
 * or the test's own call of submit() or start().
 *
 * <p>Events do not say which request a submit() or a new entry belongs to, so they are paired in
 * order of arrival. That is good enough for averages. A claim about one stuck call rests only on
 * the index, which is exact.
 */
final class Operations extends Monitor {

  enum Origin {
    RPC,
    SUBMIT,
    START
  }

  /** The number is the RPC's, the operation's or the entry's. */
  private record Key(Origin origin, long number) {
    static Key of(ClientExchange request) {
      return new Key(Origin.RPC, request.sent.rpc());
    }
  }

  static final class Attempt {
    final int server;
    final Origin origin;
    final long sinceNanos;
    final int lastIndexBefore;
    final EnumMap<Stage, StageTimes.Mark> marks = new EnumMap<>(Stage.class);
    private int index;

    /** Its submit() call, once it has reached {@link Stage#SUBMITTED}. */
    private int submit;

    private Attempt(int server, Origin origin, long sinceNanos, int lastIndexBefore) {
      this.server = server;
      this.origin = origin;
      this.sinceNanos = sinceNanos;
      this.lastIndexBefore = lastIndexBefore;
    }
  }

  /** What a server has done since its start. */
  static final class Server {
    private final Map<Key, Attempt> attempts = new LinkedHashMap<>();

    boolean areSubmitsVisible;

    /** When start() last returned for a command that could not be traced to its submit(). */
    long untracedStartNanos = -1;

    /** By index, the latest term in which start() has returned it. */
    final Map<Integer, Integer> startTerms = new HashMap<>();

    int lastSentIndex;
    int lastSnapshotIndex;

    /** The last entry that doOp() has had; negative if its index is unknown. */
    int lastExecuted;

    /** Its WrongLeader answers to attempts that it got as leader, since its last other answer. */
    int refusals;

    long refusingSinceNanos;
    long lastRefusalNanos;

    /** Oldest first, without the test's calls of start(), which nobody waits for. */
    List<Attempt> unanswered() {
      return attempts.values().stream().filter(it -> it.origin != Origin.START).toList();
    }
  }

  /** Raft's tests may start many commands that are never applied. */
  private static final int MAX_OPEN_ENTRIES = 100;

  final RunIndex run;
  private final RaftProgress raft;
  private final StageTimes times;
  private final Map<Integer, Server> servers = new HashMap<>();

  private final Map<Integer, Attempt> lastAnsweredByClient = new HashMap<>();

  Operations(RaftProgress raft, RunIndex run, StageTimes times) {
    this.run = run;
    this.raft = raft;
    this.times = times;
  }

  Server server(int id) {
    return servers.computeIfAbsent(id, _ -> new Server());
  }

  // ---- Clients

  @Override
  public void onEvent(Event event) {
    switch (event) {
      case Event.Called called ->
          submittedTo(called)
              .ifPresent(id -> begin(id, new Key(Origin.SUBMIT, called.operation()), Stage.CALLED));
      case Event.Returned returned ->
          run.call(returned.operation()).ifPresent(it -> onReturned(it, returned));
      case Event.Lost _ ->
          facts.clientRequest().ifPresent(it -> server(it.server).attempts.remove(Key.of(it)));
      case Event.Crashed(int id) -> servers.remove(id);
      case Event.Accepted(int id, int index, int _)
          when server(id).attempts.size() < MAX_OPEN_ENTRIES ->
          begin(id, new Key(Origin.START, index), Stage.STARTED).index = index;
      case Event.SnapshotApplied(int id, int index) -> server(id).lastSnapshotIndex = index;
      case ContractEvent call -> onContractEvent(call, server(call.server()));
      default -> {}
    }
  }

  private static Optional<Integer> submittedTo(Event.Called called) {
    return called.target().filter(_ -> called.request() instanceof RecordValue);
  }

  private void onReturned(Call call, Event.Returned returned) {
    Key key = new Key(Origin.SUBMIT, returned.operation());
    Optional<Attempt> attempt =
        submittedTo(call.called)
            .map(id -> end(id, key, returned.response().equals(Code.WRONG_LEADER)))
            .orElseGet(
                () -> Optional.ofNullable(lastAnsweredByClient.remove(call.called.client())));
    attempt.ifPresent(it -> {
      it.marks.put(Stage.CALLED, new StageTimes.Mark(call.start.nanos(), List.of()));
      mark(it, Stage.RETURNED);
      times.add(it.server, it.marks);
    });
  }

  @Override
  public void onClientRequestSent(ClientExchange request) {
    times.onClientRequest(facts.event().position());
  }

  @Override
  public void onClientRequestDelivered(ClientExchange request) {
    if (request.isDeliveredWhileAwaited()) {
      begin(request.server, Key.of(request), Stage.ARRIVED);
    }
  }

  @Override
  public void onClientReplySent(ClientExchange request) {
    end(request.server, Key.of(request), request.isWrongLeader())
        .ifPresent(it -> {
          mark(it, Stage.REPLIED);
          lastAnsweredByClient.put(request.client, it);
        });
  }

  private Attempt begin(int id, Key key, Stage stage) {
    Attempt attempt = new Attempt(id, key.origin, facts.nowNanos(), server(id).lastSentIndex);
    mark(attempt, stage);
    server(id).attempts.put(key, attempt);
    return attempt;
  }

  /** Returns the attempt, unless it was refused. */
  private Optional<Attempt> end(int id, Key key, boolean isRefused) {
    Server server = server(id);
    Attempt attempt = server.attempts.remove(key);
    if (attempt == null) {
      return Optional.empty();
    }
    long ledSince = raft.termLedBy(id).map(it -> it.sinceNanos).orElse(Long.MAX_VALUE);
    if (!isRefused || server.refusingSinceNanos < ledSince) {
      server.refusals = 0;
    }
    if (isRefused && ledSince <= attempt.sinceNanos) {
      server.refusingSinceNanos =
          server.refusals++ == 0 ? facts.nowNanos() : server.refusingSinceNanos;
      server.lastRefusalNanos = facts.nowNanos();
    }
    return Optional.of(attempt).filter(_ -> !isRefused);
  }

  // ---- Rsm

  private void onContractEvent(ContractEvent event, Server server) {
    if (event instanceof ContractEvent.StartReturned start) {
      server.startTerms.put(start.index(), start.term());
    }
    switch (event) {
      case ContractEvent.SubmitCalled called -> {
        server.areSubmitsVisible = true;
        server.attempts.values().stream()
            .filter(it -> !it.marks.containsKey(Stage.SUBMITTED))
            .findFirst()
            .ifPresent(it -> {
              it.submit = called.call();
              mark(it, Stage.SUBMITTED);
            });
      }
      case ContractEvent.StartReturned start
          when !run.server(start.server()).isSubmitPending(start.call()) ->
          server.untracedStartNanos = facts.nowNanos();
      case ContractEvent.StartReturned start ->
          attemptOf(start, server)
              .ifPresent(it -> {
                it.index = Math.max(0, start.index());
                mark(it, Stage.STARTED);
              });
      case ContractEvent.Executed executed -> {
        server.lastExecuted = executed.index();
        markUpTo(executed.index(), server, Stage.EXECUTED);
      }
      case ContractEvent.OfSubmit returned ->
          attemptOf(returned, server).ifPresent(it -> mark(it, Stage.SUBMIT_RETURNED));
      case ContractEvent.SnapshotCalled _, ContractEvent.Restored _ -> {}
    }
  }

  private static Optional<Attempt> attemptOf(ContractEvent.OfSubmit step, Server server) {
    return server.attempts.values().stream()
        .filter(it -> it.marks.containsKey(Stage.SUBMITTED) && it.submit == step.call())
        .findFirst();
  }

  // ---- Raft

  @Override
  public void onRequestSent(RaftExchange rpc, ServerFacts from) {
    Server server = server(from.id);
    if (!rpc.isAppend() || rpc.lastCoveredIndex() < 0) {
      return;
    }
    int next = Math.max(server.lastSentIndex, rpc.prevLogIndex) + 1;
    for (Attempt attempt : server.attempts.values()) {
      if (attempt.index == 0 && next <= rpc.lastCoveredIndex()) {
        attempt.index = next++;
      }
    }
    server.lastSentIndex = Math.max(server.lastSentIndex, rpc.lastCoveredIndex());
    markUpTo(rpc.lastCoveredIndex(), server, Stage.SENT);
  }

  @Override
  public void onReplyReceived(RaftExchange rpc, ServerFacts sender) {
    markUpTo(sender.leadership().majorityIndex(), server(sender.id), Stage.REPLICATED);
  }

  @Override
  public void onApplied(ServerFacts applier, int index, LogCommand command) {
    Server server = server(applier.id);
    markUpTo(index, server, Stage.APPLIED);
    Optional.ofNullable(server.attempts.remove(new Key(Origin.START, index)))
        .ifPresent(it -> times.add(it.server, it.marks));
  }

  private void markUpTo(int index, Server server, Stage stage) {
    for (Attempt attempt : server.attempts.values()) {
      if (0 < attempt.index && attempt.index <= index) {
        mark(attempt, stage);
      }
    }
  }

  private void mark(Attempt attempt, Stage stage) {
    attempt.marks.computeIfAbsent(stage, _ -> times.markAt(facts.nowNanos()));
  }
}
