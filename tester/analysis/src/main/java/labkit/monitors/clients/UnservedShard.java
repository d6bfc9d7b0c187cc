package labkit.monitors.clients;

import java.util.Optional;
import labkit.events.ServerId;
import labkit.monitors.clients.ShardFacts.Done;
import labkit.monitors.facts.Evidence;
import labkit.timeline.ShardStep;

/** Explains why clients get no answer for the keys of a shard. */
final class UnservedShard {

  /** A headline with these words says already who refuses the shard. */
  private static final String FROZEN = " has frozen";

  private UnservedShard() {}

  /** What was done wrong, as far as the store of the configurations tells it. */
  static String headline(ShardFacts shard, int asked, StoredConfigs configs) {
    return ofControllers(shard, configs).orElseGet(() -> whoRefuses(shard, asked));
  }

  /**
   * The same with what the headline does not say, if clients have asked a server in vain for long.
   */
  static Evidence of(ShardFacts shard, int server, StoredConfigs configs) {
    int asked = ServerId.groupOf(server);
    Optional<ShardStep> last = shard.lastMove().map(Done::step);
    boolean isOfOtherOwner = last.flatMap(move -> MoveFaults.otherOwner(shard, move)).isPresent();
    Optional<String> fault = ofControllers(shard, configs);
    String refusal = whoRefuses(shard, asked);
    return Evidence.of(fault.orElse(refusal))
        .because(
            "%s%sfor 10 s no client has got an answer for its keys",
            isOfOtherOwner ? MoveFaults.OLD_CONFIGURATION + " " : "",
            fault.filter(text -> !text.contains(FROZEN)).isPresent() ? refusal + "; " : "")
        .at(shard.lastMove().map(move -> move.at().server()).orElse(server));
  }

  /** The same if nobody knows how the shard has moved. */
  static Evidence ofAnswers(int number, int server) {
    return Evidence.of("no group that clients ask serves shard %d", number)
        .because(
            "for 10 s no client has got an answer for its keys; group %d said ErrWrongGroup last",
            ServerId.groupOf(server))
        .at(server);
  }

  private static Optional<String> ofControllers(ShardFacts shard, StoredConfigs configs) {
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
  private static Optional<String> ofFrozen(Done first, ShardFacts shard, StoredConfigs configs) {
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
            ? "no controller asks a group to install shard %d, which group %d%s"
                .formatted(freeze.shard(), freeze.group(), FROZEN)
            : published(num, freeze.shard()));
  }

  private static String unfinished(int num) {
    return "no controller completes configuration %d".formatted(num);
  }

  private static String published(int num, int shard) {
    return "a controller publishes configuration %d before shard %d has moved"
        .formatted(num, shard);
  }

  private static boolean hasMoved(ShardStep last, StoredConfigs.Config config) {
    int due = config.groupOf(last.shard());
    return due == StoredConfigs.Config.UNKNOWN
        || (last.kind() == ShardStep.Kind.INSTALL && due == last.group());
  }

  /** Which group is asked, and which has the shard. */
  private static String whoRefuses(ShardFacts shard, int asked) {
    Optional<ShardStep> last = shard.lastMove().map(Done::step);
    int number = shard.number;
    if (last.isEmpty()) {
      return "group %d refuses shard %d, which has never moved".formatted(asked, number);
    }
    int group = last.get().group();
    if (last.get().kind() == ShardStep.Kind.FREEZE) {
      return "no group serves shard %d, which group %d has frozen".formatted(number, group);
    }
    if (group == asked && shard.isRefusedByIdle) {
      // What was in its log before is committed only with a new operation (5.4.2 of the paper).
      return "group %d refuses shard %d outside the log: it has executed nothing since its restart"
          .formatted(group, number);
    }
    return group == asked
        ? "group %d has said OK to install shard %d, and does not serve it".formatted(group, number)
        : "clerks ask group %d for shard %d, which group %d has".formatted(asked, number, group);
  }
}
