package labkit.monitors.clients;

import java.util.Optional;
import labkit.events.ViolationKind;
import labkit.monitors.clients.ShardFacts.Done;
import labkit.monitors.clients.ShardFacts.Moment;
import labkit.monitors.clients.ShardFacts.Stored;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;

/**
 * Explains why an operation does not find the newest Put of its key.
 *
 * @param request that of the operation, which was answered {@code at} that moment
 * @param value what it has found; empty if it was a Put
 */
record LostPut(
    ShardFacts shard,
    Stored newest,
    ClientExchange request,
    Moment at,
    Optional<String> value,
    long version) {

  /**
   * Finds what has lost the Put. The details, if there are any, say what a student should look at.
   *
   * @param restart the last restart of the group since the Put
   * @param unread may have moved the shard, too
   */
  Evidence cause(Optional<Moment> restart, UnreadRequests unread) {
    int number = shard.number;
    int group = request.group();
    String key = newest.put().key();
    if (!unread.areThere() && shard.freezeBefore(group, request.deliveredAt()).isPresent()) {
      return at.shows(ViolationKind.FROZEN_SHARD_READ, group, number);
    }
    Optional<Done> install = shard.installOf(key, value, version, newest.event());
    Optional<Evidence> ofInstall = install.flatMap(this::ofInstall);
    if (ofInstall.isPresent()) {
      return ofInstall.get();
    }
    Optional<String> repeated = unread.repeatedSince(group, newest.event(), key);
    if (repeated.isPresent()) {
      return at.shows(ViolationKind.SHARD_REVERTED_BY_DUPLICATE, group, number, repeated.get());
    }
    if (newest.group() != group && unread.areThere() && install.isEmpty()) {
      return at.shows(ViolationKind.SHARD_SERVED_WITHOUT_PUT, group, number, newest.group())
          .because(
              "; check whether the Put ran after the data was copied, or whether group %d"
                  + " still owns the shard",
              newest.group());
    }
    boolean isSameValue = value.filter(newest.put().value()::equals).isPresent();
    if (!isSameValue && newest.group() != group) {
      return inMove(install);
    }
    // The Put need not be lost: the group may find it again, as a leader does that has restarted.
    if (restart.isPresent()) {
      return restart
          .get()
          .shows(
              isSameValue
                  ? ViolationKind.SHARD_VERSIONS_RESET_BY_RESTART
                  : ViolationKind.SHARD_REVERTED_BY_RESTART,
              group,
              number);
    }
    return at.shows(
        isSameValue ? ViolationKind.SHARD_VERSIONS_RESET : ViolationKind.SHARD_REVERTED,
        group,
        number);
  }

  /** What is wrong with the install that has brought the old version; empty if nothing is. */
  private Optional<Evidence> ofInstall(Done install) {
    if (shard.isOld(install)) {
      return Optional.of(of(install, ViolationKind.STALE_INSTALL));
    }
    if (!shard.isRepeated(install)) {
      return Optional.empty();
    }
    return Optional.of(
        shard
            .emptyFreeze(install)
            .map(empty -> of(empty, ViolationKind.SHARD_HANDED_OVER_AFTER_DELETE))
            .orElse(of(install, ViolationKind.INSTALL_NOT_IDEMPOTENT)));
  }

  private Evidence of(Done done, ViolationKind kind) {
    return done.at().shows(kind, done.step().group(), shard.number);
  }

  private Evidence inMove(Optional<Done> install) {
    if (install.filter(arrival -> shard.isAfterFreeze(newest, arrival)).isPresent()) {
      return at.shows(ViolationKind.FROZEN_SHARD_WRITTEN, newest.group(), shard.number);
    }
    return install
        .map(Done::at)
        .orElse(at)
        .shows(ViolationKind.PUT_LOST_IN_MOVE, shard.number, newest.group(), request.group())
        .because(
            install.isPresent()
                ? "; the moved data lacked that Put, so check whether it ran after the freeze"
                : "");
  }
}
