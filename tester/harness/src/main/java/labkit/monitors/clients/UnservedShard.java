package labkit.monitors.clients;

import java.util.Optional;
import labkit.events.ServerId;
import labkit.events.ViolationKind;
import labkit.messages.ShardStep;
import labkit.monitors.clients.ShardFacts.StepRecord;
import labkit.monitors.facts.Evidence;

/**
 * Explains why clients get no results for the keys in a Lab 5 shard. A controller moves a shard by
 * freezing it at the old group and installing it at the new group, and then publishes the new
 * configuration to the clerks. A shard's last move is its latest confirmed freeze or install.
 */
final class UnservedShard {

  private UnservedShard() {}

  /** Blames a controller if the stored configurations show its bug, or else the group or clerks. */
  static Evidence diagnose(ShardFacts shard, StoredConfigs configs) {
    return blameController(shard, configs).orElseGet(() -> blameGroup(shard));
  }

  /** Like {@link #diagnose}, for a 10 s outage. {@code server} sent the last ErrWrongGroup. */
  static Evidence diagnoseLongOutage(ShardFacts shard, int server, StoredConfigs configs) {
    Evidence cause = diagnose(shard, configs);
    Evidence groupFault = blameGroup(shard);
    // The headline about a missing install already names the group that refuses the shard.
    boolean addsGroupFault =
        cause.kind != groupFault.kind && cause.kind != ViolationKind.INSTALL_NEVER_REQUESTED;
    return cause
        .because(
            "%sno request for the shard has been served for 10 s",
            addsGroupFault ? groupFault.headline + "; " : "")
        .involving(shard.lastMove().map(move -> move.at().server()).orElse(server));
  }

  /** Gives no cause, because the solution moves shards with custom RPCs whose steps are unknown. */
  static Evidence describeLongOutage(int shardNumber, int server) {
    return Evidence.of(ViolationKind.SHARD_UNSERVED, shardNumber)
        .because(
            "no request for the shard has been served for 10 s; the last"
                + " ErrWrongGroup came from group %d",
            ServerId.groupOf(server))
        .involving(server);
  }

  private static Optional<Evidence> blameController(ShardFacts shard, StoredConfigs configs) {
    Optional<ShardStep> lastStep = shard.lastMove().map(StepRecord::step);
    return shard
        .firstFreeze()
        .flatMap(freeze -> whyStillFrozen(freeze, shard, configs))
        .or(() ->
            lastStep
                .filter(move -> configs.isChangeUnfinished(move.configNum()))
                .map(move -> Evidence.of(ViolationKind.CHANGE_NEVER_COMPLETED, move.configNum())))
        .or(() ->
            configs
                .newestIfPublished()
                .filter(it -> lastStep.isPresent() && !isWhereAssigned(lastStep.get(), it))
                .map(it ->
                    Evidence.of(ViolationKind.PUBLISHED_BEFORE_MOVE, it.num(), shard.number)));
  }

  /** Uses the first freeze since the last install; later changes may refreeze the shard. */
  private static Optional<Evidence> whyStillFrozen(
      StepRecord firstFreeze, ShardFacts shard, StoredConfigs configs) {
    ShardStep freeze = firstFreeze.step();
    int num = freeze.configNum();
    if (!configs.isPublished(num)) {
      return configs.isChangeUnfinished(num)
          ? Optional.of(Evidence.of(ViolationKind.CHANGE_NEVER_COMPLETED, num))
          : Optional.empty();
    }
    boolean isInstallMissing =
        shard.deliveredInstalls.stream().noneMatch(install -> install.step().configNum() >= num)
            && configs.lastPutNanos(num) > firstFreeze.at().nanos();
    return Optional.of(
        isInstallMissing
            ? Evidence.of(ViolationKind.INSTALL_NEVER_REQUESTED, freeze.shard(), freeze.group())
            : Evidence.of(ViolationKind.PUBLISHED_BEFORE_MOVE, num, freeze.shard()));
  }

  private static boolean isWhereAssigned(ShardStep lastStep, StoredConfigs.Config config) {
    int assigned = config.groupOf(lastStep.shard());
    return assigned == StoredConfigs.Config.UNKNOWN
        || (lastStep.kind() == ShardStep.Kind.INSTALL && assigned == lastStep.group());
  }

  private static Evidence blameGroup(ShardFacts shard) {
    Optional<ShardStep> lastStep = shard.lastMove().map(StepRecord::step);
    if (lastStep.isEmpty()) {
      return Evidence.of(ViolationKind.UNMOVED_SHARD_REFUSED, shard.refusingGroup, shard.number);
    }
    int group = lastStep.get().group();
    if (lastStep.get().kind() == ShardStep.Kind.FREEZE) {
      return Evidence.of(ViolationKind.SHARD_STAYS_FROZEN, shard.number, group);
    }
    if (group == shard.refusingGroup && shard.isRefusedBeforeFirstApply) {
      // The server has applied nothing since it started. Its old entries commit only along with a
      // new one (§5.4.2), so refusing requests without submitting them to Raft keeps it stuck.
      return Evidence.of(ViolationKind.SHARD_REFUSED_OUTSIDE_LOG, group, shard.number);
    }
    return group == shard.refusingGroup
        ? Evidence.of(ViolationKind.INSTALLED_SHARD_REFUSED, group, shard.number)
        : Evidence.of(
            ViolationKind.CLERKS_ASK_WRONG_GROUP, shard.refusingGroup, shard.number, group);
  }
}
