package labkit.hints;

import static labkit.hints.Holdup.SECOND;
import static labkit.hints.Holdup.seconds;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import labkit.events.Assumption;
import labkit.events.ContractEvent.StartReturned;
import labkit.events.ThreadPosition;
import labkit.events.ViolationKind;
import labkit.hints.Operations.Attempt;
import labkit.hints.RaftProgress.Term;
import labkit.index.Lifetime.Submit;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.ServerFacts;

/** Finds the last stage that an unanswered request has reached in a server. */
record ServiceStages(
    RaftProgress raft, Operations operations, long nowNanos, List<ThreadPosition> threads) {

  /** A leader may refuse a few operations, as when it is about to step down. */
  private static final int MIN_REFUSALS = 5;

  /**
   * How far a request has got.
   *
   * @param mayAwaitRaft whether it could be waiting for Raft to commit or deliver its entry
   */
  record Unanswered(Holdup holdup, boolean mayAwaitRaft) {}

  /** A server in a minority may keep its clients waiting, so it is left out. */
  Optional<Unanswered> oldestUnanswered() {
    return raft.able(nowNanos).stream()
        .flatMap(server -> operations.server(server.id).unanswered().stream().limit(1))
        .filter(it -> raft.isOverdue(it.sinceNanos, nowNanos))
        .min(Comparator.comparingLong(it -> it.sinceNanos))
        .map(this::follow);
  }

  /** Even there, a leader that has stepped down knows that it cannot answer. */
  Optional<Holdup> abandonedInMinority() {
    return raft.facts().servers().stream()
        .filter(it -> it.isUp() && raft.facts().isCutOff(it.id))
        .filter(
            it -> Optional.ofNullable(raft.server(it.id).led).filter(led -> led.isOver).isPresent())
        .flatMap(server -> operations.server(server.id).unanswered().stream().limit(1))
        .filter(it -> raft.isOverdue(it.sinceNanos, nowNanos))
        .map(it -> follow(it).holdup())
        .filter(it ->
            it.evidence().kind == ViolationKind.NO_REPLY_AFTER_STEPPING_DOWN
                || it.evidence().kind == ViolationKind.NO_REPLY_AFTER_INDEX_REUSE)
        .findFirst();
  }

  private Unanswered follow(Attempt attempt) {
    ServerFacts server = raft.facts().server(attempt.server);
    Operations.Server service = operations.server(server.id);
    List<Submit> submits = operations.run.server(server.id).pendingSubmits();
    Optional<Submit> submit =
        submits.stream()
            .filter(it -> it.called().nanos() >= attempt.sinceNanos)
            .filter(it -> raft.isOverdue(it.called().nanos(), nowNanos))
            .findFirst();
    Request request =
        new Request(
            attempt, server, submit.isPresent() || attempt.origin == Operations.Origin.SUBMIT);
    if (submit.isEmpty()) {
      return service.areSubmitsVisible && submits.isEmpty() && logsEveryRequest()
          ? request.stuck(ViolationKind.NO_REPLY, "no submit() call is in progress")
          : fromOutside(request);
    }
    if (submit.get().start().isPresent()) {
      return afterStart(request, submit.get().start().get());
    }
    return service.untracedStartNanos >= submit.get().called().nanos()
        ? fromOutside(request)
        : request.stuck(
            ViolationKind.OPERATION_NOT_STARTED, "no call to start() has returned for it");
  }

  private Unanswered afterStart(Request request, StartReturned start) {
    if (start.index() < 0) {
      return request.stuck(
          ViolationKind.NO_REPLY_FROM_FOLLOWER, "start() said that it is not the leader");
    }
    Operations.Server service = operations.server(request.server.id);
    String started = "start() returned index %d in term %d".formatted(start.index(), start.term());
    int applied = request.server.lastApplied();
    int laterTerm = service.startTerms.getOrDefault(start.index(), start.term());
    if (laterTerm > start.term()) {
      return request.displaced(start.index(), started + ", and again in term " + laterTerm);
    }
    if (service.lastSnapshotIndex >= start.index()) {
      return request.stuck(ViolationKind.NO_REPLY_AFTER_SNAPSHOT, started);
    }
    if (raft.termLedBy(request.server.id).filter(it -> it.number == start.term()).isEmpty()) {
      return request.stuck(
          ViolationKind.NO_REPLY_AFTER_STEPPING_DOWN, started + ", and " + received(applied));
    }
    boolean isReaderBehind =
        0 <= service.lastExecuted && service.lastExecuted < Math.min(applied, start.index());
    if (applied < start.index()) {
      return request.waiting(started + ", but " + received(applied));
    }
    return isReaderBehind
        ? request.stuck(ViolationKind.ENTRY_NOT_EXECUTED, started + ", and " + received(applied))
        : request.stuck(
            ViolationKind.NO_REPLY_AFTER_APPLYING,
            started + (service.lastExecuted < 0 ? "" : ", and doOp() has returned for that entry"));
  }

  /** Without the calls between the layers, only Raft's messages show how far a request has got. */
  private Unanswered fromOutside(Request request) {
    int id = request.server.id;
    Operations.Server service = operations.server(id);
    Term led = raft.server(id).led;
    int applied = request.server.lastApplied();
    if (raft.facts().hasUnrecognizedRpcs()) {
      return request.waiting(received(applied));
    }
    if (raft.termLedBy(id).isEmpty()) {
      // A leader's last heartbeat may be a little older than the last request that it accepted.
      return led != null && led.lastSeenNanos > request.attempt.sinceNanos - SECOND
          ? request.stuck(
              service.lastSnapshotIndex > request.attempt.lastIndexBefore
                  ? ViolationKind.NO_REPLY_AFTER_SNAPSHOT
                  : ViolationKind.NO_REPLY_AFTER_STEPPING_DOWN,
              "it led term %d, and %s".formatted(led.number, received(applied)))
          : request.stuck(
              ViolationKind.NO_REPLY_FROM_FOLLOWER, "it has not been seen to lead since then");
    }
    if (!raft.seesAllEntries()) {
      return request.waiting(received(applied));
    }
    if (service.lastSentIndex <= request.attempt.lastIndexBefore) {
      Term term = raft.termLedBy(id).orElseThrow();
      return !logsEveryRequest()
              && 0 < term.lastIndex
              && request.server.leadership().termAt(term.lastIndex) < term.number
          ? request.beforeFirstEntry(term.number)
          : request.waiting("it is leader, but has sent no new entry since then");
    }
    String sent =
        "it has sent entries up to %d, and %s".formatted(service.lastSentIndex, received(applied));
    if (applied < service.lastSentIndex) {
      return request.waiting(sent);
    }
    return request.stuck(
        logsEveryRequest() ? ViolationKind.NO_REPLY_AFTER_APPLYING : ViolationKind.NO_REPLY, sent);
  }

  /** Otherwise, a request may need neither a submit() nor an entry. */
  private boolean logsEveryRequest() {
    return raft.facts().assumes(Assumption.LOGGED_READS);
  }

  private static String received(int index) {
    return index == 0
        ? "its service has received no entry"
        : "its service has received entries up to " + index;
  }

  /** A leader that answers WrongLeader again and again, and nothing else. */
  Optional<Holdup> refusals(ServerFacts leader) {
    Operations.Server service = operations.server(leader.id);
    Term term = raft.termLedBy(leader.id).orElseThrow();
    if (service.refusals < MIN_REFUSALS
        || service.refusingSinceNanos < term.sinceNanos
        || nowNanos - service.lastRefusalNanos > 3 * SECOND
        || !raft.facts().assumes(Assumption.FIXED_MEMBERSHIP)) {
      return Optional.empty();
    }
    return Optional.of(
        Holdup.inService(
            leader.id,
            Evidence.of(ViolationKind.LEADER_DENIES_LEADING, leader)
                .since(service.refusingSinceNanos)
                .because(
                    "that was its answer to the last %d attempts, all in term %d; %s",
                    service.refusals, term.number, received(leader.lastApplied()))));
  }

  private final class Request {
    final Attempt attempt;
    final ServerFacts server;
    final String name;

    Request(Attempt attempt, ServerFacts server, boolean isSubmit) {
      this.attempt = attempt;
      this.server = server;
      name = isSubmit ? "a submit() call" : "a client's request";
    }

    Unanswered stuck(ViolationKind kind, String lastStage) {
      return new Unanswered(holdup(kind, lastStage), /* mayAwaitRaft= */ false);
    }

    Unanswered displaced(int index, String lastStage) {
      Evidence evidence =
          Evidence.of(ViolationKind.NO_REPLY_AFTER_INDEX_REUSE, server, name, index);
      return new Unanswered(holdup(evidence, lastStage), /* mayAwaitRaft= */ false);
    }

    Unanswered waiting(String lastStage) {
      return new Unanswered(holdup(ViolationKind.NO_REPLY, lastStage), /* mayAwaitRaft= */ true);
    }

    /** A read that bypasses the log must wait for an entry of the leader's term (thesis, §6.4). */
    Unanswered beforeFirstEntry(int term) {
      Evidence evidence =
          Evidence.of(ViolationKind.NO_REPLY_BEFORE_FIRST_ENTRY, server, name, term);
      return new Unanswered(
          holdup(evidence, received(server.lastApplied())), /* mayAwaitRaft= */ true);
    }

    /** If the stage is unknown, the only place where the service waits is the next best thing. */
    private Holdup holdup(ViolationKind kind, String lastStage) {
      List<String> methods =
          threads.stream()
              .filter(it -> it.server() == server.id && it.isInService() && it.isEditable())
              .filter(ThreadPosition::isWaitingForResult)
              .map(ThreadPosition::innermostMethod)
              .distinct()
              .toList();
      return holdup(
          kind == ViolationKind.NO_REPLY && methods.size() == 1
              ? Evidence.of(ViolationKind.NO_REPLY_WHILE_WAITING, server, name, methods.getFirst())
              : Evidence.of(kind, server, name),
          lastStage);
    }

    private Holdup holdup(Evidence evidence, String lastStage) {
      return Holdup.inService(
          server.id,
          evidence
              .since(attempt.sinceNanos)
              .because(
                  "%s; the call has waited %s", lastStage, seconds(nowNanos - attempt.sinceNanos)));
    }
  }
}
