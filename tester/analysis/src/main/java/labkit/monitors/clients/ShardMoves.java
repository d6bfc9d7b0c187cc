package labkit.monitors.clients;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import labkit.events.Event;
import labkit.events.ServerId;
import labkit.events.ViolationKind;
import labkit.monitors.clients.ShardFacts.Done;
import labkit.monitors.clients.ShardFacts.Moment;
import labkit.monitors.clients.ShardFacts.Stored;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.KvOperation;
import labkit.monitors.facts.Monitor;
import labkit.timeline.MessageFields;
import labkit.timeline.ShardStep;
import shardkv.ShardConfig;

/**
 * The shards of Lab 5: only one group serves a shard at a time, and no Put is lost when it moves.
 * It sees the requests to all groups.
 *
 * <p>Does not catch what differs from the model only in values, nor what the clerk returns: {@link
 * ShardAnswers} and the linearizability checker do. If the solution moves shards by messages of its
 * own, it judges only what groups answer to Gets and Puts.
 */
final class ShardMoves extends Monitor {

  private static final String WRONG_GROUP = "ErrWrongGroup";

  /** No test of the course leaves a shard without a controller for so long. */
  private static final long LONGEST_REFUSAL = 10_000_000_000L;

  /** A move takes less. */
  private static final long LONG_REFUSAL = 2_000_000_000L;

  private final Map<Integer, ShardFacts> shards = new HashMap<>();

  private final Map<Integer, Moment> restarts = new HashMap<>();
  private final Set<Integer> reported = new HashSet<>();

  /** The servers that have executed nothing since their start. */
  private final Set<Integer> idle = new HashSet<>();

  private final StoredConfigs configs;
  private final UnreadRequests unread;

  ShardMoves(StoredConfigs configs, UnreadRequests unread) {
    this.configs = configs;
    this.unread = unread;
  }

  @Override
  public void event(Event event) {
    switch (event) {
      case Event.Sent _ -> onRequest(this::sent);
      case Event.Delivered _ -> onRequest(this::delivered);
      case Event.Answered _ -> onRequest(this::answered);
      case Event.Started(int server) -> {
        restarts.put(ServerId.groupOf(server), now(server));
        idle.add(server);
      }
      case Event.Applied(int server, int _, Object _) -> idle.remove(server);
      default -> {}
    }
  }

  /** Why clients get no answer for a key since some time; empty if they do, or if nobody knows. */
  Optional<String> whyUnserved(String key) {
    return Optional.ofNullable(shards.get(ShardConfig.shardOf(key)))
        .filter(_ -> !unread.areThere())
        .filter(shard -> !key.isEmpty() && shard.refusedNanos != ShardFacts.NEVER)
        .filter(shard -> facts.nanos() - shard.refusedNanos > LONG_REFUSAL)
        .map(shard -> UnservedShard.diagnose(shard, shard.refusedBy, configs).headline());
  }

  /** The group that has the shard of a key, as far as its moves and its answers tell. */
  Optional<Integer> groupOf(String key) {
    return Optional.ofNullable(shards.get(ShardConfig.shardOf(key)))
        .flatMap(shard ->
            shard
                .lastMove()
                .map(last -> last.step().group())
                .or(() -> Optional.of(shard.servedBy).filter(group -> group > 0)));
  }

  /** Handles the current request if it is about a shard: a Get, a Put, or a step of a move. */
  private void onRequest(BiConsumer<ClientExchange, ShardFacts> handler) {
    facts
        .request()
        .filter(request -> request.group() > 0) // not the store of the configuration
        .ifPresent(request ->
            request
                .step
                .map(ShardStep::shard)
                .or(() -> request.operation.map(operation -> ShardConfig.shardOf(operation.key())))
                .ifPresent(number ->
                    handler.accept(request, shards.computeIfAbsent(number, ShardFacts::new))));
  }

  /** The last restart of a group's server. */
  private Optional<Moment> restart(int group) {
    return Optional.ofNullable(restarts.get(group));
  }

  private Moment now(int server) {
    return new Moment(server, facts.event(), facts.nanos());
  }

  private Done done(ClientExchange request, ShardStep step) {
    return new Done(step, request.sent, now(request.server), request.reply().size());
  }

  private void sent(ClientExchange request, ShardFacts shard) {
    request.step.ifPresent(step -> shard.isAsked(step, request.client));
    if (request.operation.isPresent() && !unread.areThere() && shard.isElsewhere(request.group())) {
      refuse(request, shard); // it may also get no answer at all
    }
  }

  private void delivered(ClientExchange request, ShardFacts shard) {
    request
        .step
        .filter(step -> step.kind() == ShardStep.Kind.INSTALL)
        .ifPresent(step -> {
          Done install = done(request, step);
          reportStep(shard, MoveFaults.ofInstall(shard, install));
          shard.installs.add(install);
        });
  }

  private void answered(ClientExchange request, ShardFacts shard) {
    request.step.ifPresent(step -> judgeStep(request, shard, done(request, step)));
    request.operation.ifPresent(operation -> judgeOperation(request, shard, operation));
  }

  /** Reports what was wrong with a shard first. What follows is a consequence. */
  private void report(ShardFacts shard, Evidence evidence) {
    if (reported.add(shard.number)) {
      wrong(evidence).inShard(shard.number);
    }
  }

  // ---- Steps of moves

  private void judgeStep(ClientExchange request, ShardFacts shard, Done done) {
    switch (ShardStep.outcome(request.replyFields())) {
      case "OK" -> {
        if (done.step().kind() == ShardStep.Kind.DELETE) {
          reportStep(shard, MoveFaults.ofDelete(shard, done));
        }
        shard.steps.add(done);
      }
      case "Moved" -> reportStep(shard, MoveFaults.ofMoved(shard, done, restart(request.group())));
      case "Old" -> checkOld(shard, done);
      default -> {}
    }
  }

  /** Steps are wrong only together with others: an unread request may have been one of these. */
  private void reportStep(ShardFacts shard, Optional<Evidence> fault) {
    fault.filter(_ -> !unread.areThere()).ifPresent(evidence -> report(shard, evidence));
  }

  /** A group obeys the newest change that it has seen, also if it is asked again. */
  private void checkOld(ShardFacts shard, Done refused) {
    ShardStep step = refused.step();
    if (shard.newestAsked.getOrDefault(step.group(), 0) == step.num() && !unread.areThere()) {
      ViolationKind kind =
          shard.isRepeated(refused)
              ? ViolationKind.RETRIED_STEP_REJECTED
              : ViolationKind.STEP_REJECTED;
      suspicious(Evidence.of(kind, step.group(), step.kind().label(), step.shard()))
          .inShard(shard.number)
          .because("it replies Old for configuration %d but has seen no newer one", step.num())
          .at(refused.at().server());
    }
  }

  // ---- Gets and Puts

  private void judgeOperation(ClientExchange request, ShardFacts shard, KvOperation operation) {
    if (request.error().equals(WRONG_GROUP)) {
      reportStep(shard, MoveFaults.ofWrongGroup(shard, request.group(), request.deliveredAt()));
      refuse(request, shard);
      return;
    }
    if (request.error().isEmpty() || request.isWrongLeader()) {
      return;
    }
    shard.refusedNanos = ShardFacts.NEVER;
    boolean isExecutedPut = operation.isPut() && request.isOk();
    if (isExecutedPut) {
      checkFrozen(request, shard, operation);
    }
    checkOneGroup(request, shard, operation);
    if (isExecutedPut) {
      checkLoss(request, shard, operation, Optional.empty(), operation.version());
      shard.newest.put(operation.key(), new Stored(operation, request.group(), facts.event()));
    } else if (!operation.isPut()) {
      MessageFields reply = request.replyFields();
      long version = request.isOk() ? reply.number("version") : 0;
      checkLoss(request, shard, operation, reply.text("value").or(() -> Optional.of("")), version);
    }
    shard.servedBy = request.group();
    shard.servedAt = facts.event();
    shard.servedSince = request.deliveredAt();
  }

  /** Nobody has to wait for long for a shard that moves. */
  private void refuse(ClientExchange request, ShardFacts shard) {
    shard.refusedBy = request.group();
    shard.isRefusedByIdle = idle.contains(request.server);
    if (shard.refusedNanos == ShardFacts.NEVER) {
      shard.refusedNanos = facts.nanos();
    } else if (facts.nanos() - shard.refusedNanos > LONGEST_REFUSAL && reported.add(shard.number)) {
      Evidence why =
          unread.areThere()
              ? UnservedShard.ofAnswers(shard.number, request.server)
              : UnservedShard.of(shard, request.server, configs);
      suspicious(why)
          .inShard(shard.number)
          .since(shard.refusedNanos)
          .lastsWhile(() -> shard.refusedNanos != ShardFacts.NEVER);
    }
  }

  /** A group that has given a shard away executes no Put until it gets the shard back. */
  private void checkFrozen(ClientExchange request, ShardFacts shard, KvOperation put) {
    Optional<Done> freeze = shard.freezeBefore(request.group(), request.deliveredAt());
    if (freeze.isPresent() && !unread.areThere()) {
      report(
          shard,
          now(request.server)
              .shows(ViolationKind.FROZEN_SHARD_WRITTEN, request.group(), shard.number)
              .because(
                  "it replied OK to %s, but shard %d was frozen for configuration %d",
                  put.shown(), shard.number, freeze.get().step().num()));
    }
  }

  /** A shard has another group only after the old one has frozen it. */
  private void checkOneGroup(ClientExchange request, ShardFacts shard, KvOperation operation) {
    int group = request.group();
    int before = shard.servedBy;
    if (before < 0 || before == group || request.deliveredAt() < shard.servedAt) {
      return;
    }
    boolean hasMoved =
        unread.areThere()
            ? unread.mayHaveMoved(group, shard.servedSince)
            : shard.steps.stream().anyMatch(done -> done.is(ShardStep.Kind.FREEZE, before));
    if (!hasMoved) {
      String how =
          unread.areThere()
              ? "group %d served %s, but no controller has contacted it since group %d served"
                  + " the shard"
              : "group %d served %s, but group %d never froze the shard";
      report(
          shard,
          now(request.server)
              .shows(ViolationKind.SHARD_SERVED_TWICE, before, group, shard.number)
              .because(how, group, operation.shown(), before));
    }
  }

  /**
   * An operation finds at least what was put before it. If not, finds what has lost the Put. A Put
   * that was executed tells the version that it has found, and not the value.
   */
  private void checkLoss(
      ClientExchange request,
      ShardFacts shard,
      KvOperation operation,
      Optional<String> value,
      long version) {
    Stored newest = shard.newest.get(operation.key());
    if (newest == null
        || newest.event() > request.deliveredAt()
        || version > newest.put().version()) {
      return;
    }
    int group = request.group();
    Evidence cause =
        new LostPut(shard, newest, request, now(request.server), value, version)
            .cause(restart(group).filter(at -> at.event() > newest.event()), unread);
    report(
        shard,
        cause.because(
            "%s at group %d found version %d, but group %d had executed %s%s",
            operation.shown(),
            group,
            version,
            newest.group(),
            newest.put().shown(),
            cause.details()));
  }
}
