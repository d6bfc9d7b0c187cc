package labkit.monitors.clients;

import java.util.Optional;
import labkit.events.ViolationKind;
import labkit.monitors.clients.ShardFacts.Done;
import labkit.monitors.clients.ShardFacts.Moment;
import labkit.monitors.facts.Evidence;
import labkit.timeline.ShardStep;

/**
 * Finds steps of a move that no correct controller asks for, or that no correct group answers so.
 */
final class MoveFaults {

  /** What a student should look at if the controller asks the wrong group. */
  static final String OLD_CONFIGURATION =
      "check whether the controller mistook a stale configuration for the current one";

  private MoveFaults() {}

  /**
   * A configuration gives each shard to one group, and there is one for each number. The data come
   * from the group that has the shard.
   */
  static Optional<Evidence> ofInstall(ShardFacts shard, Done install) {
    ShardStep step = install.step();
    return shard
        .lastMoveBefore(step.num())
        .flatMap(last -> otherOwner(shard, last))
        .map(headline ->
            headline
                .at(install.at().server())
                .since(install.at().nanos())
                .because(
                    "as a result, group %d receives stale data; %s",
                    step.group(), OLD_CONFIGURATION))
        .or(() -> ofTwoChanges(shard, install));
  }

  /** Whether a controller asks another group for the shard than the one that has it. */
  static Optional<Evidence> otherOwner(ShardFacts shard, ShardStep last) {
    return last.kind() != ShardStep.Kind.INSTALL
        ? Optional.empty()
        : shard
            .wrongOwner(last)
            .map(other ->
                Evidence.of(
                    ViolationKind.MOVED_FROM_WRONG_GROUP, last.shard(), other, last.group()));
  }

  private static Optional<Evidence> ofTwoChanges(ShardFacts shard, Done install) {
    ShardStep step = install.step();
    Moment at = install.at();
    return shard.installs.stream()
        .map(Done::step)
        .filter(other -> other.num() == step.num() && other.group() != step.group())
        .findFirst()
        .map(other ->
            at.shows(
                    ViolationKind.SHARD_ASSIGNED_TWICE,
                    step.num(),
                    step.shard(),
                    other.group(),
                    step.group())
                .because(
                    "two controllers started different changes with the same configuration number"));
  }

  /** A group deletes a shard only after another group has it. */
  static Optional<Evidence> ofDelete(ShardFacts shard, Done done) {
    ShardStep step = done.step();
    if (shard.steps.stream()
        .map(Done::step)
        .anyMatch(other -> other.kind() == ShardStep.Kind.INSTALL && other.num() >= step.num())) {
      return Optional.empty();
    }
    return Optional.of(
        done.at()
            .shows(ViolationKind.DELETED_BEFORE_INSTALL, step.group(), step.shard())
            .because("no group has confirmed an install for configuration %d", step.num()));
  }

  /** A group gives away each shard that it has installed. */
  static Optional<Evidence> ofMoved(ShardFacts shard, Done refused, Optional<Moment> restart) {
    ShardStep step = refused.step();
    Moment at = refused.at();
    return shard
        .lastStep(step.group())
        .filter(last -> last.step().kind() == ShardStep.Kind.INSTALL)
        .filter(last -> last.step().num() < step.num())
        .map(last -> {
          boolean isRestarted = restart.filter(it -> it.event() > last.at().event()).isPresent();
          return at.shows(
                  isRestarted
                      ? ViolationKind.OWNERSHIP_LOST_IN_RESTART
                      : ViolationKind.OWNERSHIP_FORGOTTEN,
                  step.group(),
                  step.shard())
              .because(
                  "it installed the shard for configuration %d but replies Moved for configuration %d",
                  last.step().num(), step.num());
        });
  }

  /** A group that a client asks at an event keeps a shard until a newer change takes it away. */
  static Optional<Evidence> ofWrongGroup(ShardFacts shard, int group, long askedEvent) {
    return shard
        .oldStepSinceInstall(group, askedEvent)
        .map(old ->
            old.at()
                .shows(
                    switch (old.step().kind()) {
                      case FREEZE -> ViolationKind.STALE_FREEZE;
                      case INSTALL -> ViolationKind.STALE_INSTALL;
                      case DELETE -> ViolationKind.STALE_DELETE;
                    },
                    group,
                    old.step().shard())
                .because(
                    "it had installed the shard for a later configuration, yet now replies"
                        + " ErrWrongGroup"));
  }
}
