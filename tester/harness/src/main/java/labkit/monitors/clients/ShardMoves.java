package labkit.monitors.clients;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.events.Event;
import labkit.events.KvOperation;
import labkit.events.ServerId;
import labkit.events.ViolationKind;
import labkit.messages.MessageFields;
import labkit.messages.ShardStep;
import labkit.monitors.clients.ShardFacts.ConfirmedPut;
import labkit.monitors.clients.ShardFacts.Moment;
import labkit.monitors.clients.ShardFacts.StepRecord;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import shardkv.ShardConfig;

/**
 * In Lab 5, only one group serves a shard at a time, and no Put is lost when a shard moves. A move
 * has three steps: the old group freezes the shard, the new group installs it, and the old group
 * deletes it.
 *
 * <p>Wrong values and wrong clerk results are left to {@link ShardAnswers} and the linearizability
 * checker. If the solution moves shards with its own (custom) RPCs, only Gets and Puts are checked.
 */
final class ShardMoves extends Monitor {

  private static final String WRONG_GROUP = "ErrWrongGroup";
  private static final String NUMBERING =
      "\nhere, group N means the servers named server-N-*, whatever their ID in the configuration";

  /** No course test leaves a move unfinished for this long, so a longer outage is reported. */
  private static final long REPORT_OUTAGE_NANOS = 10_000_000_000L;

  /** An outage that lasts longer than this may explain a test's timeout. */
  private static final long MAX_MOVE_NANOS = 2_000_000_000L;

  private final Map<Integer, ShardFacts> shards = new HashMap<>();

  private final Map<Integer, Moment> lastRestartByGroup = new HashMap<>();

  /** By group, when it was last added. A new group may reuse the number of one that has left. */
  private final Map<Integer, Long> addedEventNumbers = new HashMap<>();

  private final Set<Integer> reportedShards = new HashSet<>();

  private final Set<Integer> startedServers = new HashSet<>();

  /** The servers that have applied nothing since they restarted. */
  private final Set<Integer> serversYetToApply = new HashSet<>();

  /** By server, when its service last received a snapshot from Raft. */
  private final Map<Integer, Long> lastRestoreEventNumbers = new HashMap<>();

  private final StoredConfigs configs;
  private final CustomShardRequests customRequests;

  ShardMoves(StoredConfigs configs, CustomShardRequests customRequests) {
    this.configs = configs;
    this.customRequests = customRequests;
  }

  @Override
  public void onEvent(Event event) {
    switch (event) {
      case Event.GroupAdded(int group, int _) -> {
        addedEventNumbers.put(group, facts.eventNumber());
        lastRestartByGroup.remove(group);
        startedServers.removeIf(server -> ServerId.groupOf(server) == group);
        serversYetToApply.retainAll(startedServers);
      }
      case Event.Started(int server) -> {
        if (!startedServers.add(server)) {
          lastRestartByGroup.put(ServerId.groupOf(server), now(server));
          serversYetToApply.add(server);
        }
      }
      case Event.SnapshotApplied(int server, int _) ->
          lastRestoreEventNumbers.put(server, facts.eventNumber());
      case Event.Applied(int server, int _, Object _) -> serversYetToApply.remove(server);
      default -> {}
    }
  }

  /** Explains a long outage of this key's shard, if there is one and the cause is known. */
  Optional<String> whyUnserved(String key) {
    ShardFacts shard = shardOf(key);
    return !key.isEmpty()
            && !customRequests.hasAny()
            && shard.refusedSinceNanos != ShardFacts.NOT_REFUSED
            && facts.nowNanos() - shard.refusedSinceNanos > MAX_MOVE_NANOS
        ? Optional.of(UnservedShard.diagnose(shard, configs).headline)
        : Optional.empty();
  }

  /** The group that appears to own this key's shard, or -1. */
  int groupOf(String key) {
    ShardFacts shard = shardOf(key);
    return shard.lastMove().map(last -> last.step().group()).orElse(shard.servingGroup);
  }

  private ShardFacts shardOf(String key) {
    return shard(ShardConfig.shardOf(key));
  }

  private ShardFacts shard(int number) {
    return shards.computeIfAbsent(number, ShardFacts::new);
  }

  private Optional<Moment> lastRestart(int group) {
    return Optional.ofNullable(lastRestartByGroup.get(group));
  }

  private Moment now(int server) {
    return new Moment(server, facts.eventNumber(), facts.nowNanos());
  }

  private StepRecord toStepRecord(ClientExchange request, ShardStep step) {
    return new StepRecord(step, request.sent, now(request.server), request.reply().size());
  }

  @Override
  public void onClientRequestSent(ClientExchange request) {
    if (request.group() <= 0) {
      return; // group 0 only stores configurations
    }
    if (request.shardStep != null) {
      shard(request.shardStep.shard()).onStepRequested(request.shardStep);
    } else if (request.operation != null && !customRequests.hasAny()) {
      ShardFacts shard = shardOf(request.operation.key());
      if (shard.isOwnedByOtherThan(request.group())) {
        onRefused(request, shard); // counts as refused now, because a reply may never come
      }
    }
  }

  @Override
  public void onClientRequestDelivered(ClientExchange request) {
    ShardStep step = request.shardStep;
    if (request.group() > 0 && step != null && step.kind() == ShardStep.Kind.INSTALL) {
      shard(step.shard()).deliveredInstalls.add(toStepRecord(request, step));
    }
  }

  @Override
  public void onClientReplySent(ClientExchange request) {
    ShardStep step = request.shardStep;
    if (request.group() > 0 && step != null) {
      checkStep(request, shard(step.shard()), toStepRecord(request, step));
    } else if (request.group() > 0 && request.operation != null) {
      checkOperation(request, shardOf(request.operation.key()), request.operation);
    }
  }

  /** Reports only a shard's first violation, because later ones are consequences. */
  private void report(ShardFacts shard, Evidence evidence) {
    if (reportedShards.add(shard.number)) {
      reportViolation(evidence)
          .inShard(shard.number)
          .because("%s%s", evidence.details(), configs.hasRenamedServers() ? NUMBERING : "");
    }
  }

  // ---- Migration steps

  private void checkStep(ClientExchange request, ShardFacts shard, StepRecord stepRecord) {
    switch (ShardStep.outcome(request.replyFields())) {
      case "OK" -> {
        if (stepRecord.step().kind() == ShardStep.Kind.DELETE) {
          reportStepViolation(shard, ShardMoveChecks.checkDelete(shard, stepRecord));
        } else if (stepRecord.step().kind() == ShardStep.Kind.INSTALL) {
          reportStepViolation(shard, ShardMoveChecks.checkInstall(shard, stepRecord));
        }
        shard.confirmedSteps.add(stepRecord);
      }
      case "Moved" -> // the group no longer has the shard
          reportStepViolation(
              shard,
              ShardMoveChecks.checkMovedReply(shard, stepRecord, lastRestart(request.group())));
      case "Old" -> { // the group has seen a newer configuration
        shard.rejectedRpcs.add(request.sent.rpc());
        checkOldReply(shard, stepRecord);
      }
      default -> {}
    }
  }

  /** Step checks need to see every step, so they are skipped once there are custom RPCs. */
  private void reportStepViolation(ShardFacts shard, Optional<Evidence> found) {
    found.filter(_ -> !customRequests.hasAny()).ifPresent(evidence -> report(shard, evidence));
  }

  /** A group must accept a step for the newest configuration that it has seen, even a retry. */
  private void checkOldReply(ShardFacts shard, StepRecord refused) {
    ShardStep step = refused.step();
    if (shard.newestRequestedNums.getOrDefault(step.group(), 0) == step.configNum()
        && !customRequests.hasAny()) {
      ViolationKind kind =
          shard.isRepeated(refused)
              ? ViolationKind.RETRIED_STEP_REJECTED
              : ViolationKind.STEP_REJECTED;
      reportSuspicion(kind, step.group(), step.kind().label(), step.shard())
          .inShard(shard.number)
          .because(
              "it replies Old for configuration %d but has seen no newer one", step.configNum())
          .involving(refused.at().server());
    }
  }

  // ---- Gets and Puts

  private void checkOperation(ClientExchange request, ShardFacts shard, KvOperation operation) {
    if (request.replyCode().equals(WRONG_GROUP)) {
      reportStepViolation(
          shard,
          ShardMoveChecks.checkWrongGroupReply(
              shard, request.group(), request.deliveryEventNumber()));
      onRefused(request, shard);
      return;
    }
    if (request.replyCode().isEmpty() || request.isWrongLeader()) {
      return;
    }
    shard.refusedSinceNanos = ShardFacts.NOT_REFUSED;
    boolean isExecutedPut = operation.isPut() && request.isOk();
    if (isExecutedPut) {
      checkFrozen(request, shard, operation);
    }
    checkOneGroup(request, shard, operation);
    if (isExecutedPut) {
      checkLostPut(request, shard, operation, Optional.empty(), operation.version());
      shard.latestPuts.put(
          operation.key(), new ConfirmedPut(operation, request.server, facts.eventNumber()));
    } else if (!operation.isPut()) {
      MessageFields reply = request.replyFields();
      long version = request.isOk() ? reply.number("version") : 0;
      checkLostPut(request, shard, operation, Optional.of(reply.text("value").orElse("")), version);
    }
    shard.servingGroup = request.group();
    shard.lastServedReplyEventNumber = facts.eventNumber();
    shard.lastServedRequestEventNumber = request.deliveryEventNumber();
  }

  /** Records that a group will not serve the shard, and reports an outage that lasts too long. */
  private void onRefused(ClientExchange request, ShardFacts shard) {
    shard.refusingGroup = request.group();
    shard.isRefusedBeforeFirstApply = serversYetToApply.contains(request.server);
    if (shard.refusedSinceNanos == ShardFacts.NOT_REFUSED) {
      shard.refusedSinceNanos = facts.nowNanos();
    } else if (facts.nowNanos() - shard.refusedSinceNanos > REPORT_OUTAGE_NANOS
        && reportedShards.add(shard.number)) {
      Evidence cause =
          customRequests.hasAny()
              ? UnservedShard.describeLongOutage(shard.number, request.server)
              : UnservedShard.diagnoseLongOutage(shard, request.server, configs);
      reportSuspicion(cause)
          .inShard(shard.number)
          .since(shard.refusedSinceNanos)
          .lastsWhile(() -> shard.refusedSinceNanos != ShardFacts.NOT_REFUSED);
    }
  }

  /** A group that has given a shard away does not serve it until it gets the shard back. */
  private void checkFrozen(ClientExchange request, ShardFacts shard, KvOperation operation) {
    Optional<StepRecord> freeze =
        shard.freezeBefore(request.group(), request.deliveryEventNumber());
    if (freeze.isEmpty() || customRequests.hasAny()) {
      return;
    }
    if (freeze.get().at().eventNumber() < addedEventNumbers.getOrDefault(request.group(), 0L)) {
      report(
          shard,
          now(request.server)
              .evidence(ViolationKind.SHARD_SERVED_BY_NEW_GROUP, request.group(), shard.number)
              .because("S%d served %s", request.server, operation));
      return;
    }
    ViolationKind kind = ViolationKind.FROZEN_SHARD_READ;
    if (operation.isPut()) {
      kind = ViolationKind.FROZEN_SHARD_WRITTEN;
    } else if (lastRestoreEventNumbers.getOrDefault(request.server, -1L)
        > freeze.get().at().eventNumber()) {
      kind = ViolationKind.SHARD_KEPT_AFTER_SNAPSHOT;
    }
    report(
        shard,
        now(request.server)
            .evidence(kind, request.group(), shard.number)
            .because(
                "S%d served %s, but the shard was frozen for configuration %d",
                request.server, operation, freeze.get().step().configNum()));
  }

  /** A new group may serve a shard only after the old one has frozen it. */
  private void checkOneGroup(ClientExchange request, ShardFacts shard, KvOperation operation) {
    int group = request.group();
    int previousGroup = shard.servingGroup;
    if (previousGroup < 0
        || previousGroup == group
        || request.deliveryEventNumber() < shard.lastServedReplyEventNumber) {
      return;
    }
    boolean hasMoved =
        customRequests.hasAny()
            ? customRequests.mayHaveMoved(group, shard.lastServedRequestEventNumber)
            : shard.confirmedSteps.stream()
                .anyMatch(stepRecord -> stepRecord.is(ShardStep.Kind.FREEZE, previousGroup));
    if (!hasMoved) {
      if (!operation.isPut()) {
        checkFrozen(request, shard, operation); // the better explanation, so it goes first
      }
      String detailsFormat =
          customRequests.hasAny()
              ? "group %1$d served %2$s after group %3$d had served the shard, and no controller contacted group %1$d in between"
              : "group %d served %s, but group %d never froze the shard";
      report(
          shard,
          now(request.server)
              .evidence(ViolationKind.SHARD_SERVED_TWICE, previousGroup, group, shard.number)
              .because(detailsFormat, group, operation, previousGroup));
    }
  }

  /**
   * An operation must see every Put that completed before it. A successful Put reveals only the
   * version that it found, not the value.
   */
  private void checkLostPut(
      ClientExchange request,
      ShardFacts shard,
      KvOperation operation,
      Optional<String> foundValue,
      long foundVersion) {
    ConfirmedPut newest = shard.latestPuts.get(operation.key());
    if (newest == null
        || newest.eventNumber() > request.deliveryEventNumber()
        || foundVersion > newest.put().version()) {
      return;
    }
    int group = request.group();
    Optional<Moment> restart =
        lastRestart(group).filter(at -> at.eventNumber() > newest.eventNumber());
    Evidence cause =
        new LostPut(shard, newest, request, now(request.server), foundValue, foundVersion)
            .diagnose(restart, customRequests);
    checkFrozen(request, shard, operation); // the better explanation, so it goes first
    cause.because(
        "%s at group %d found version %d, but group %d had already created version %d with %s%s",
        operation,
        group,
        foundVersion,
        newest.group(),
        newest.put().version() + 1,
        newest.put(),
        cause.details()); // the hint from diagnose(), if any
    report(shard, cause);
  }
}
