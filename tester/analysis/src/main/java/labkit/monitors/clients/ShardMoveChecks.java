package labkit.monitors.clients;

import java.util.Optional;
import labkit.events.ViolationKind;
import labkit.monitors.clients.ShardFacts.Moment;
import labkit.monitors.clients.ShardFacts.StepRecord;
import labkit.monitors.facts.Evidence;
import labkit.timeline.ShardStep;

/**
 * Checks the steps of a Lab 5 shard move: the old group freezes the shard, the new group installs
 * it, and the old group deletes it. Each method returns the violation that it finds, if any.
 */
final class ShardMoveChecks {

  static final String STALE_CONFIG_HINT =
      "check whether the controller mistook a stale configuration for the current one";

  private ShardMoveChecks() {}

  /** A configuration gives a shard to one group, and the data must come from its last owner. */
  static Optional<Evidence> checkInstall(ShardFacts shard, StepRecord install) {
    ShardStep step = install.step();
    return shard
        .lastMoveBefore(step.configNum())
        .flatMap(last -> checkSourceGroup(shard, last))
        .map(evidence ->
            evidence
                .involving(install.at().server())
                .since(install.at().nanos())
                .because(
                    "group %d therefore receives stale data; %s", step.group(), STALE_CONFIG_HINT))
        .or(() -> checkSingleAssignment(shard, install));
  }

  /** If the last move was an install, a controller must fetch the shard from that group. */
  static Optional<Evidence> checkSourceGroup(ShardFacts shard, ShardStep lastMove) {
    if (lastMove.kind() != ShardStep.Kind.INSTALL) {
      return Optional.empty();
    }
    return shard
        .wronglyPresumedOwner(lastMove)
        .map(presumed ->
            Evidence.of(
                ViolationKind.MOVED_FROM_WRONG_GROUP,
                lastMove.shard(),
                presumed,
                lastMove.group()));
  }

  private static Optional<Evidence> checkSingleAssignment(ShardFacts shard, StepRecord install) {
    ShardStep step = install.step();
    Moment at = install.at();
    return shard.deliveredInstalls.stream()
        .map(StepRecord::step)
        .filter(other -> other.configNum() == step.configNum() && other.group() != step.group())
        .findFirst()
        .map(other ->
            at.evidence(
                    ViolationKind.SHARD_ASSIGNED_TWICE,
                    step.configNum(),
                    step.shard(),
                    other.group(),
                    step.group())
                .because(
                    "two controllers started different changes with the same configuration number"));
  }

  /** A group deletes a shard only after another group has it. */
  static Optional<Evidence> checkDelete(ShardFacts shard, StepRecord delete) {
    ShardStep step = delete.step();
    if (shard
        .confirmed(ShardStep.Kind.INSTALL)
        .anyMatch(it -> it.step().configNum() >= step.configNum())) {
      return Optional.empty();
    }
    return Optional.of(
        delete
            .evidence(ViolationKind.DELETED_BEFORE_INSTALL)
            .because("no group has confirmed an install for configuration %d", step.configNum()));
  }

  /** A group that owns a shard must freeze it, not reply Moved ("its data has already left"). */
  static Optional<Evidence> checkMovedReply(
      ShardFacts shard, StepRecord freeze, Optional<Moment> lastRestart) {
    ShardStep step = freeze.step();
    return shard
        .lastStep(step.group())
        .filter(last -> last.step().kind() == ShardStep.Kind.INSTALL)
        .filter(last -> last.step().configNum() < step.configNum())
        .map(last -> {
          ViolationKind kind =
              lastRestart.filter(it -> it.eventNumber() > last.at().eventNumber()).isPresent()
                  ? ViolationKind.OWNERSHIP_LOST_IN_RESTART
                  : ViolationKind.OWNERSHIP_FORGOTTEN;
          return freeze
              .evidence(kind)
              .because(
                  "it installed the shard for configuration %d but rejects a request for configuration %d with Moved",
                  last.step().configNum(), step.configNum());
        });
  }

  /** A group keeps serving a shard until a newer configuration takes it away. */
  static Optional<Evidence> checkWrongGroupReply(
      ShardFacts shard, int group, long requestEventNumber) {
    return shard
        .staleStepSinceInstall(group, requestEventNumber)
        .map(stale -> {
          ViolationKind kind =
              switch (stale.step().kind()) {
                case FREEZE -> ViolationKind.STALE_FREEZE;
                case INSTALL -> ViolationKind.STALE_INSTALL;
                case DELETE -> ViolationKind.STALE_DELETE;
              };
          return stale
              .evidence(kind)
              .because(
                  "it owns the shard in a later configuration, but now gives clients ErrWrongGroup");
        });
  }
}
