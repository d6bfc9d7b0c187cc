package labkit.monitors.clients;

import java.util.List;
import java.util.Optional;
import labkit.events.ViolationKind;
import labkit.messages.ShardStep;
import labkit.monitors.clients.ShardFacts.Moment;
import labkit.monitors.clients.ShardFacts.StepRecord;
import labkit.monitors.facts.Evidence;

/**
 * Checks the steps of a Lab 5 shard move: the old group freezes the shard, the new group installs
 * it, and the old group deletes it. Each method returns the violation that it finds, if any.
 */
final class ShardMoveChecks {

  private ShardMoveChecks() {}

  /**
   * A configuration gives a shard to one group, and the data must come from its last owner. A
   * repeated or stale install is confirmed without being executed, so it is not checked.
   */
  static Optional<Evidence> checkInstall(ShardFacts shard, StepRecord install) {
    return shard.isRepeated(install) || shard.isStale(install)
        ? Optional.empty()
        : checkSourceGroup(shard, install).or(() -> checkOneDestination(shard, install));
  }

  private static Optional<Evidence> checkSourceGroup(ShardFacts shard, StepRecord install) {
    List<Integer> sources = shard.freezesFor(install).map(it -> it.step().group()).toList();
    return shard
        .lastMoveBefore(install.step().configNum())
        .filter(last -> last.kind() == ShardStep.Kind.INSTALL)
        .map(ShardStep::group)
        .filter(owner -> !sources.isEmpty() && !sources.contains(owner))
        .map(owner ->
            install
                .at()
                .evidence(
                    ViolationKind.MOVED_FROM_WRONG_GROUP, shard.number, sources.getLast(), owner)
                .because("group %d has installed that copy", install.step().group()));
  }

  private static Optional<Evidence> checkOneDestination(ShardFacts shard, StepRecord install) {
    ShardStep step = install.step();
    int num = step.configNum();
    return shard
        .confirmed(ShardStep.Kind.INSTALL)
        .map(StepRecord::step)
        .filter(earlier -> earlier.configNum() == num && earlier.group() != step.group())
        .findFirst()
        .map(rival ->
            install
                .at()
                .evidence(
                    ViolationKind.SHARD_ASSIGNED_TWICE,
                    num,
                    shard.number,
                    rival.group(),
                    step.group())
                .because("both have installed it; did two controllers start different changes?"));
  }

  /** A group deletes a shard only after another group has it. It may ignore one that it serves. */
  static Optional<Evidence> checkDelete(ShardFacts shard, StepRecord delete) {
    ShardStep step = delete.step();
    if (shard
            .lastStep(step.group())
            .filter(it -> it.is(ShardStep.Kind.FREEZE, step.group()))
            .isEmpty()
        || shard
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
    StepRecord last = shard.lastStep(step.group()).orElse(null);
    if (last == null
        || last.step().kind() != ShardStep.Kind.INSTALL
        || last.step().configNum() >= step.configNum()) {
      return Optional.empty();
    }
    ViolationKind kind =
        lastRestart.isPresent() && lastRestart.get().eventNumber() > last.at().eventNumber()
            ? ViolationKind.OWNERSHIP_LOST_IN_RESTART
            : ViolationKind.OWNERSHIP_FORGOTTEN;
    return Optional.of(
        freeze
            .evidence(kind)
            .because(
                "it installed the shard for configuration %d but rejects a request for configuration %d with Moved",
                last.step().configNum(), step.configNum()));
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
              .inferred()
              .because(
                  "it owns the shard in a later configuration, but now gives clients ErrWrongGroup");
        });
  }
}
