package labkit.monitors.clients;

import java.util.Optional;
import labkit.events.ViolationKind;
import labkit.monitors.clients.ShardFacts.ConfirmedPut;
import labkit.monitors.clients.ShardFacts.Moment;
import labkit.monitors.clients.ShardFacts.StepRecord;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;

/**
 * Explains why an operation did not see the latest Put to its key.
 *
 * @param request the operation's request, which was answered at the moment {@code at}
 * @param value the value that a Get found, or empty for a Put
 */
record LostPut(
    ShardFacts shard,
    ConfirmedPut newest,
    ClientExchange request,
    Moment at,
    Optional<String> value,
    long version) {

  /**
   * Finds what lost the Put. Any details tell the student where to look.
   *
   * @param restart the group's last restart since the Put
   */
  Evidence diagnose(Optional<Moment> restart, CustomShardRequests customRequests) {
    int number = shard.number;
    int group = request.group();
    String key = newest.put().key();
    if (!customRequests.hasAny()
        && shard.freezeBefore(group, request.deliveredEvent()).isPresent()) {
      return at.evidence(ViolationKind.FROZEN_SHARD_READ, group, number);
    }
    Optional<StepRecord> install = shard.installThatDelivered(key, value, version, newest.event());
    Optional<Evidence> installFault = install.flatMap(this::diagnoseInstall);
    if (installFault.isPresent()) {
      return installFault.get();
    }
    Optional<String> repeated = customRequests.repeatedSince(group, newest.event(), key);
    if (repeated.isPresent()) {
      return at.evidence(ViolationKind.SHARD_REVERTED_BY_DUPLICATE, group, number, repeated.get());
    }
    if (newest.group() != group && customRequests.hasAny() && install.isEmpty()) {
      return at.evidence(ViolationKind.SHARD_SERVED_WITHOUT_PUT, group, number, newest.group())
          .because(
              "; check whether the Put ran after the data was copied, or whether group %d"
                  + " still owns the shard",
              newest.group());
    }
    boolean isSameValue = value.filter(newest.put().value()::equals).isPresent();
    if (!isSameValue && newest.group() != group) {
      return lostInMove(install);
    }
    // The Put may only be temporarily missing, as when a restarted leader replays its log.
    if (restart.isPresent()) {
      return restart
          .get()
          .evidence(
              isSameValue
                  ? ViolationKind.SHARD_VERSIONS_RESET_BY_RESTART
                  : ViolationKind.SHARD_REVERTED_BY_RESTART,
              group,
              number);
    }
    return at.evidence(
        isSameValue ? ViolationKind.SHARD_VERSIONS_RESET : ViolationKind.SHARD_REVERTED,
        group,
        number);
  }

  /** What was wrong with the install that delivered the old version, if anything. */
  private Optional<Evidence> diagnoseInstall(StepRecord install) {
    if (shard.isStale(install)) {
      return Optional.of(evidenceOf(install, ViolationKind.STALE_INSTALL));
    }
    if (!shard.isRepeated(install)) {
      return Optional.empty();
    }
    return Optional.of(
        shard
            .shrunkenFreeze(install)
            .map(empty -> evidenceOf(empty, ViolationKind.SHARD_HANDED_OVER_AFTER_DELETE))
            .orElse(evidenceOf(install, ViolationKind.INSTALL_NOT_IDEMPOTENT)));
  }

  private Evidence evidenceOf(StepRecord done, ViolationKind kind) {
    return done.at().evidence(kind, done.step().group(), shard.number);
  }

  private Evidence lostInMove(Optional<StepRecord> install) {
    if (install.filter(arrival -> shard.isAfterFreeze(newest, arrival)).isPresent()) {
      return at.evidence(ViolationKind.FROZEN_SHARD_WRITTEN, newest.group(), shard.number);
    }
    return install
        .map(StepRecord::at)
        .orElse(at)
        .evidence(ViolationKind.PUT_LOST_IN_MOVE, shard.number, newest.group(), request.group())
        .because(
            install.isPresent()
                ? "; the moved data lacked that Put, so check whether it ran after the freeze"
                : "");
  }
}
