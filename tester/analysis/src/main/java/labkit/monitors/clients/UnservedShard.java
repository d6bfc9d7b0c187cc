package labkit.monitors.clients;

import java.util.Optional;
import labkit.events.ServerId;
import labkit.events.ViolationKind;
import labkit.monitors.clients.ShardFacts.Done;
import labkit.monitors.facts.Evidence;
import labkit.timeline.ShardStep;

/** Explains why clients get no answer for the keys of a shard. */
final class UnservedShard {

  private UnservedShard() {}

  /** What was done wrong, as far as the store of the configurations tells it. */
  static Evidence diagnose(ShardFacts shard, int asked, StoredConfigs configs) {
    return ofControllers(shard, configs).orElseGet(() -> whoRefuses(shard, asked));
  }

  /**
   * The same with what the headline does not say, if clients have asked a server in vain for long.
   */
  static Evidence of(ShardFacts shard, int server, StoredConfigs configs) {
    int asked = ServerId.groupOf(server);
    Optional<ShardStep> last = shard.lastMove().map(Done::step);
    boolean isOfOtherOwner = last.flatMap(move -> MoveFaults.otherOwner(shard, move)).isPresent();
    Optional<Evidence> fault = ofControllers(shard, configs);
    Evidence refusal = whoRefuses(shard, asked);
    // The headline about a missing install already names the group that refuses the shard.
    boolean addsRefusal =
        fault.filter(it -> it.kind() != ViolationKind.INSTALL_NEVER_REQUESTED).isPresent();
    return fault
        .orElse(refusal)
        .because(
            "%sno client has had a reply for the shard's keys for 10 s%s",
            addsRefusal ? refusal.headline() + "; " : "",
            isOfOtherOwner ? "; " + MoveFaults.OLD_CONFIGURATION : "")
        .at(shard.lastMove().map(move -> move.at().server()).orElse(server));
  }

  /** The same if nobody knows how the shard has moved. */
  static Evidence ofAnswers(int number, int server) {
    return Evidence.of(ViolationKind.SHARD_UNSERVED, number)
        .because(
            "no client has had a reply for the shard's keys for 10 s; the last"
                + " ErrWrongGroup came from group %d",
            ServerId.groupOf(server))
        .at(server);
  }

  private static Optional<Evidence> ofControllers(ShardFacts shard, StoredConfigs configs) {
    Optional<ShardStep> last = shard.lastMove().map(Done::step);
    return last.flatMap(move -> MoveFaults.otherOwner(shard, move))
        .or(() -> shard.firstFreeze().flatMap(freeze -> ofFrozen(freeze, shard, configs)))
        .or(() ->
            last.filter(move -> configs.isUnfinished(move.num()))
                .map(move -> unfinished(move.num())))
        .or(() ->
            configs
                .published()
                .filter(config -> last.filter(move -> !hasMoved(move, config)).isPresent())
                .map(config -> published(config.num(), shard.number)));
  }

  /** Why a shard stays frozen: later changes may have frozen it again. */
  private static Optional<Evidence> ofFrozen(Done first, ShardFacts shard, StoredConfigs configs) {
    ShardStep freeze = first.step();
    int num = freeze.num();
    if (!configs.isPublished(num)) {
      return configs.isUnfinished(num) ? Optional.of(unfinished(num)) : Optional.empty();
    }
    boolean isLeftOut =
        shard.installs.stream().noneMatch(install -> install.step().num() >= num)
            && configs.publishedNanos(num) > first.at().nanos();
    return Optional.of(
        isLeftOut
            ? Evidence.of(ViolationKind.INSTALL_NEVER_REQUESTED, freeze.shard(), freeze.group())
            : published(num, freeze.shard()));
  }

  private static Evidence unfinished(int num) {
    return Evidence.of(ViolationKind.CHANGE_NEVER_COMPLETED, num);
  }

  private static Evidence published(int num, int shard) {
    return Evidence.of(ViolationKind.PUBLISHED_BEFORE_MOVE, num, shard);
  }

  private static boolean hasMoved(ShardStep last, StoredConfigs.Config config) {
    int due = config.groupOf(last.shard());
    return due == StoredConfigs.Config.UNKNOWN
        || (last.kind() == ShardStep.Kind.INSTALL && due == last.group());
  }

  /** Which group is asked, and which has the shard. */
  private static Evidence whoRefuses(ShardFacts shard, int asked) {
    Optional<ShardStep> last = shard.lastMove().map(Done::step);
    int number = shard.number;
    if (last.isEmpty()) {
      return Evidence.of(ViolationKind.UNMOVED_SHARD_REFUSED, asked, number);
    }
    int group = last.get().group();
    if (last.get().kind() == ShardStep.Kind.FREEZE) {
      return Evidence.of(ViolationKind.SHARD_STAYS_FROZEN, number, group);
    }
    if (group == asked && shard.isRefusedByIdle) {
      // What was in its log before is committed only with a new operation (5.4.2 of the paper).
      return Evidence.of(ViolationKind.SHARD_REFUSED_OUTSIDE_LOG, group, number);
    }
    return group == asked
        ? Evidence.of(ViolationKind.INSTALLED_SHARD_REFUSED, group, number)
        : Evidence.of(ViolationKind.CLERKS_ASK_WRONG_GROUP, asked, number, group);
  }
}
